package dev.regente.sim.textbook;

import dev.regente.sim.textbook.Round.Arrow;
import dev.regente.sim.textbook.Round.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Draws an election as an SVG figure in the style of textbooks. The figure has one panel with a caption for each round
 * of messages or each lap of a ring, followed by a legend and a summary of the result.
 */
public final class ElectionFigure {
    /** The maximum number of nodes that are legible on a circle. */
    public static final int MAX_NODES = 12;

    /** The maximum number of panels in one figure. The longest election of a ring of twelve has 36 rounds. */
    public static final int MAX_PANELS = 40;

    /** The maximum number of panels that are legible on one slide. */
    public static final int SLIDE_PANELS = 6;

    private static final double SLIDE_WIDTH = 1280;
    private static final double SLIDE_HEIGHT = 720;
    private static final double SMALLEST_LEGIBLE_TEXT = 9;
    private static final int MAX_COLUMNS = 6;
    private static final int MARGIN = 24;
    private static final int TEXT_SIZE = 20;
    private static final int LINE = 25;
    private static final int MAX_CAPTION_LINES = 26;

    /** A page scales a single round to its column, so a wider margin for labels would shrink the ring. */
    private static final int MAX_SINGLE_WIDTH = 560;

    private final ElectionRounds rounds;
    private final RoundCaptions captions;
    private final List<Integer> nodes;
    private final Map<String, ArrowStyle> styles;
    private final int narrowestPanel;

    /** The arrangement of the panels of a figure, which are laps or rounds. */
    private record Layout(List<Round> panels, boolean byLap, int columns, int panelWidth) {
        double width() {
            return columns * panelWidth + 2 * MARGIN;
        }
    }

    /** The SVG document of a single round, and the arrows that have a label in it. */
    record Slide(String svg, List<Arrow> labelled) {}

    /**
     * Prepares the figures of a run.
     *
     * @param chosen the nodes to draw; empty for all
     * @throws IllegalArgumentException if a chosen node does not exist, or too many nodes would be shown
     */
    public ElectionFigure(ElectionRounds rounds, RoundCaptions captions, List<Integer> chosen) {
        this.rounds = rounds;
        this.captions = captions;
        nodes = selectNodes(List.copyOf(rounds.start().nodes().keySet()), chosen);
        styles = ArrowStyle.assignToTypes(rounds.answer().sent().keySet());
        boolean hasLongLabels = rounds.all().stream()
                .flatMap(round -> round.arrows().stream())
                .anyMatch(arrow -> arrow.label().content().length() > 4);
        narrowestPanel = hasLongLabels ? 660 : 480;
    }

    /**
     * Returns the nodes that a figure shows: the {@code chosen} nodes, or all nodes if none is chosen. They keep their
     * order in {@code all}, which is the order of the ring.
     *
     * @throws IllegalArgumentException if a chosen node does not exist, or too many nodes would be shown
     */
    public static List<Integer> selectNodes(List<Integer> all, List<Integer> chosen) {
        for (int node : chosen) {
            if (!all.contains(node)) {
                throw new IllegalArgumentException("--nodes: there is no node " + node + "; the nodes are " + all);
            }
        }
        List<Integer> shown = all.stream()
                .filter(node -> chosen.isEmpty() || chosen.contains(node))
                .toList();
        if (shown.size() > MAX_NODES) {
            throw new IllegalArgumentException("a figure can show at most " + MAX_NODES + " nodes, not "
                    + shown.size() + "; select some, like --nodes " + shown.get(0) + "," + shown.get(1) + ","
                    + shown.get(2) + ", or use --steps to list the rounds of all nodes as text");
        }
        return shown;
    }

    /**
     * Returns an SVG document with one round and the legend. It has no caption, because the web page that shows it
     * displays the caption separately.
     */
    public String drawSingleRound(Round round) {
        return drawSlide(round).svg();
    }

    Slide drawSlide(Round round) {
        SvgWriter drawing = new SvgWriter();
        int width = Math.min(narrowestPanel, MAX_SINGLE_WIDTH);
        // Many long labels fit only without the type of their message, which the legend and the caption give.
        boolean isCrowded = width < narrowestPanel && round.arrows().size() > 2;
        List<Arrow> labelled = new RoundPanel(drawing, round, nodes, styles, width, isCrowded, rounds.isRing()).draw();
        double height = drawLegend(drawing, RoundPanel.HEIGHT + 24, width, 14);
        return new Slide(drawing.toSvg(width, height, "title", captions.formatHeading(round)), labelled);
    }

    /**
     * Draws the rounds from {@code first} to {@code last}, at most {@value #MAX_PANELS} of them, and returns the SVG
     * document.
     */
    public String drawRounds(int first, int last) {
        return draw(chooseLayout(rounds.selectRounds(first, last), false));
    }

    /** Like {@link #drawRounds}, with a panel for each of the {@link ElectionRounds#laps laps} of a ring. */
    public String drawLaps(int first, int last) {
        return draw(chooseLayout(rounds.selectLaps(first, last), true));
    }

    /** Returns whether the figure of these laps or rounds is still legible when it is scaled to fit a slide. */
    public boolean fitsSlide(List<Round> panels, boolean areLaps) {
        return computeSlideScale(chooseLayout(panels, areLaps)) * RoundPanel.LABEL_SIZE >= SMALLEST_LEGIBLE_TEXT;
    }

    /** Returns the arrangement in which the text is largest on a slide. Wider panels have shorter captions. */
    private Layout chooseLayout(List<Round> part, boolean byLap) {
        List<Round> panels =
                part.isEmpty() ? List.of(rounds.start()) : part.subList(0, Math.min(part.size(), MAX_PANELS));
        Layout best = null;
        double bestScale = 0;
        for (int columns = 1; columns <= Math.min(panels.size(), MAX_COLUMNS); columns++) {
            for (int wider = 0; wider <= 280; wider += 70) {
                Layout layout = new Layout(panels, byLap, columns, narrowestPanel + wider);
                double scale = computeSlideScale(layout);
                if (scale > bestScale) {
                    best = layout;
                    bestScale = scale;
                }
            }
        }
        return best;
    }

    private double computeSlideScale(Layout layout) {
        return Math.min(SLIDE_WIDTH / layout.width(), SLIDE_HEIGHT / drawPage(new SvgWriter(), layout, false));
    }

    private String draw(Layout layout) {
        SvgWriter drawing = new SvgWriter();
        double height = drawPage(drawing, layout, true);
        return drawing.toSvg(layout.width(), height, "title", captions.formatTitle(rounds.name()));
    }

    /** Draws a figure and returns its height, which does not depend on whether the pictures in the panels are drawn. */
    private double drawPage(SvgWriter drawing, Layout layout, boolean withPictures) {
        double width = layout.width();
        double y = MARGIN / 2.0;
        for (String line : SvgWriter.wrapText(captions.formatTitle(rounds.name()), 28, width - 2 * MARGIN - 20)) {
            y += 32;
            drawing.drawText(MARGIN, y - 8, line, 26, true);
        }
        for (int begin = 0; begin < layout.panels().size(); begin += layout.columns()) {
            y = drawRow(drawing, layout, begin, y + 4, withPictures);
        }
        drawSeparator(drawing, y + 4, width);
        y = drawLegend(drawing, y + 28, width, TEXT_SIZE) - 8;
        for (String total : describeTotals(layout)) {
            for (String line : SvgWriter.wrapText(total, TEXT_SIZE + 2, width - 2 * MARGIN)) {
                y += LINE + 3;
                drawing.drawText(MARGIN, y, line, TEXT_SIZE + 2, false);
            }
        }
        return y + MARGIN;
    }

    /** Draws the panels from {@code begin} on side by side, and returns the y coordinate of their bottom. */
    private double drawRow(SvgWriter drawing, Layout layout, int begin, double top, boolean withPictures) {
        drawSeparator(drawing, top, layout.width());
        int mostLines = 0;
        for (int column = 0;
                column < layout.columns() && begin + column < layout.panels().size();
                column++) {
            Round panel = layout.panels().get(begin + column);
            drawing.beginGroup(
                    "class=\"" + (layout.byLap() ? "lap" : "round") + "\" transform=\"translate("
                            + new Point(MARGIN + column * layout.panelWidth(), top + 8) + ")\"",
                    "");
            if (withPictures) {
                new RoundPanel(drawing, panel, nodes, styles, layout.panelWidth(), layout.byLap(), rounds.isRing())
                        .draw();
            }
            String heading = layout.byLap() ? captions.formatLapHeading(panel) : captions.formatHeading(panel);
            drawing.drawText(16, RoundPanel.HEIGHT + LINE - 6, heading, TEXT_SIZE, true);
            List<String> lines = wrapCaption(panel, layout);
            for (int i = 0; i < lines.size(); i++) {
                drawing.drawText(16, RoundPanel.HEIGHT + LINE * (i + 2) - 6, lines.get(i), TEXT_SIZE, false);
            }
            drawing.endGroup();
            mostLines = Math.max(mostLines, lines.size());
        }
        return top + RoundPanel.HEIGHT + LINE * (mostLines + 1) + 12;
    }

    private List<String> wrapCaption(Round panel, Layout layout) {
        List<String> lines = new ArrayList<>();
        for (String sentence : layout.byLap() ? captions.describeDrawnLap(panel) : captions.describeRound(panel)) {
            lines.addAll(SvgWriter.wrapText(sentence, TEXT_SIZE, layout.panelWidth() - 44));
        }
        if (lines.size() > MAX_CAPTION_LINES) {
            lines.subList(MAX_CAPTION_LINES - 1, lines.size()).clear();
            lines.add("…");
        }
        return lines;
    }

    private static void drawSeparator(SvgWriter drawing, double y, double width) {
        drawing.drawLine("M" + new Point(MARGIN, y) + "L" + new Point(width - MARGIN, y), "#c9cdd2", 1, "");
    }

    /** Draws the legend for arrows and nodes, and returns the y coordinate of its bottom. */
    private double drawLegend(SvgWriter drawing, double y, double width, int size) {
        Legend legend = new Legend(drawing, y, width, size);
        Point right = new Point(1, 0);
        styles.forEach((type, style) -> {
            Point at = legend.add(type, 56);
            style.draw(drawing, at.plusScaled(right, -28), at, at.plusScaled(right, 28));
        });
        if (rounds.all().stream().flatMap(round -> round.arrows().stream()).anyMatch(Arrow::lost)) {
            RoundPanel.drawLostMessageMark(drawing, legend.add(captions.localize("lost", "perdida"), 16));
        }
        RoundPanel.drawNode(
                drawing, legend.add(captions.localize("leader", "líder"), size + 6), size * 0.45, Status.LEADING, "");
        RoundPanel.drawNode(
                drawing,
                legend.add(captions.localize("knows the leader", "conhece o líder"), size),
                size * 0.5,
                Status.FOLLOWING,
                "");
        RoundPanel.drawNode(
                drawing, legend.add(captions.localize("crashed", "fora do ar"), size), size * 0.5, Status.DOWN, "");
        if (rounds.all().stream().anyMatch(round -> round.nodes().containsValue(Status.PASSIVE))) {
            RoundPanel.drawNode(
                    drawing, legend.add(captions.localize("passive", "passivo"), size), size * 0.5, Status.PASSIVE, "");
        }
        if (rounds.all().stream()
                .anyMatch(round -> nodes.stream().anyMatch(node -> round.findShownLeader(node) != null))) {
            Point at = legend.add(captions.localize("follows node n", "segue o nó n"), 1.7 * size);
            drawing.drawCentredText(at, "→n", size, RoundPanel.LEADER_COLOUR);
        }
        return legend.y + size;
    }

    /** Lays out the entries of the legend from left to right, and starts a new line when an entry does not fit. */
    private static final class Legend {
        private final SvgWriter drawing;
        private final double width;
        private final int size;
        private double x = MARGIN;
        private double y;

        Legend(SvgWriter drawing, double y, double width, int size) {
            this.drawing = drawing;
            this.y = y;
            this.width = width;
            this.size = size;
        }

        /** Adds an entry's text with space for its symbol on the left, and returns the centre of that space. */
        Point add(String text, double symbolWidth) {
            double needed = symbolWidth + 8 + SvgWriter.estimateWidth(text, size);
            if (x > MARGIN && x + needed > width - MARGIN) {
                x = MARGIN;
                y += size * 1.7;
            }
            Point symbol = new Point(x + symbolWidth / 2, y);
            drawing.drawText(x + symbolWidth + 8, y + size * 0.35, text, size, false);
            x += needed + size;
            return symbol;
        }
    }

    private List<String> describeTotals(Layout layout) {
        List<String> lines = new ArrayList<>();
        List<Round> shown = layout.panels();
        int all = (layout.byLap() ? rounds.laps() : rounds.all()).size();
        if (shown.size() < all) {
            lines.add(
                    (layout.byLap() ? captions.localize("Laps ", "Voltas ") : captions.localize("Rounds ", "Rodadas "))
                            + shown.get(0).number()
                            + captions.localize(" to ", " a ")
                            + shown.get(shown.size() - 1).number()
                            + captions.localize(" of ", " de ")
                            + (rounds.cutShort() ? captions.localize("more than ", "mais de ") : "")
                            + all
                            + captions.localize(
                                    ". The totals are those of the whole run.",
                                    ". Os totais são os da execução inteira."));
        }
        int size = rounds.start().nodes().size();
        if (nodes.size() < size) {
            lines.add(nodes.size()
                    + captions.localize(
                            " of " + size + " nodes are drawn.", " dos " + size + " nós aparecem na figura."));
        }
        if (layout.byLap()) {
            captions.describeMessagesOutsideLaps(rounds).ifPresent(lines::add);
        }
        lines.addAll(captions.describeResult(rounds.answer()));
        return lines;
    }
}
