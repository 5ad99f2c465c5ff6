package dev.regente.sim.textbook;

import dev.regente.election.protocol.MessageLabel;
import dev.regente.sim.textbook.Round.Arrow;
import dev.regente.sim.textbook.Round.Status;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/**
 * Draws one round or lap of an election as a panel of an SVG figure. The nodes are placed on a circle, clockwise from the top,
 * and the messages between them are drawn as arrows.
 */
final class RoundPanel {
    static final int HEIGHT = 370;
    static final int LABEL_SIZE = 19;
    static final String LEADER_COLOUR = "#7a3000";

    private static final int LABEL_LINE = 21;
    /**
     * If a panel has at most this many arrows, every arrow gets a label. In a fuller panel only messages with content
     * are labelled, and the legend explains the other arrows.
     */
    private static final int FEW_ARROWS = 7;

    private static final int MANY_ARROWS = 24;
    /** The width of bold text relative to regular text. */
    private static final double BOLD = 1.15;

    /** Outweighs all other costs of a label's position. */
    private static final int RING_COST = 10_000;

    private static final int GRID = 10;

    /** How far from the middle of its arrow a label may be if no line connects the two. */
    private static final int MAX_UNCONNECTED_GAP = 45;

    private static final Point UP = new Point(0, -1);

    /** In radii of its node. */
    private static final double CROWN_HEIGHT = 0.72;

    private final SvgWriter drawing;
    private final Round round;
    private final List<Integer> nodes;
    private final Map<String, ArrowStyle> styles;
    private final double width;
    /** Whether the labels have only the content, as in a lap, whose heading names the type of the messages. */
    private final boolean hasShortLabels;

    private final boolean isRing;
    private final Point centre;
    private final double radius;
    private final double nodeRadius;
    private final List<Box> occupied = new ArrayList<>();

    private record Curve(Arrow arrow, Point from, Point bend, Point tip) {
        Point pointAt(double share) {
            return from.interpolate(bend, share).interpolate(bend.interpolate(tip, share), share);
        }
    }

    private record Placement(Box box, List<String> lines) {}

    private record Box(Point middle, double width, double height) {
        Point nearestPointTo(Point other) {
            return new Point(
                    Math.max(middle.x() - width / 2, Math.min(other.x(), middle.x() + width / 2)),
                    Math.max(middle.y() - height / 2, Math.min(other.y(), middle.y() + height / 2)));
        }

        boolean overlaps(Box other) {
            return Math.abs(middle.x() - other.middle.x()) * 2 < width + other.width
                    && Math.abs(middle.y() - other.middle.y()) * 2 < height + other.height;
        }
    }

    RoundPanel(
            SvgWriter drawing,
            Round round,
            List<Integer> nodes,
            Map<String, ArrowStyle> styles,
            double width,
            boolean hasShortLabels,
            boolean isRing) {
        this.isRing = isRing;
        this.hasShortLabels = hasShortLabels;
        this.drawing = drawing;
        this.round = round;
        this.nodes = nodes;
        this.styles = styles;
        this.width = width;
        centre = new Point(width / 2, HEIGHT / 2.0);
        radius = nodes.size() > 8 ? 148 : 132;
        nodeRadius = nodes.size() > 8 ? 19 : 22;
    }

    /** Draws the panel, and returns the arrows that got a label. */
    List<Arrow> draw() {
        if (isRing) {
            drawing.drawCircle(centre, radius, "none", "#c9cdd2", 1.2);
        }
        drawPartition();
        List<Curve> curves = new ArrayList<>();
        for (Arrow arrow : round.arrows()) {
            if (nodes.contains(arrow.from()) && nodes.contains(arrow.to())) {
                long earlier = curves.stream()
                        .filter(each -> each.arrow().from() == arrow.from()
                                && each.arrow().to() == arrow.to())
                        .count();
                curves.add(computeCurve(arrow, earlier));
            }
        }
        curves.forEach(this::drawArrow);
        for (int node : nodes) {
            drawing.beginGroup("data-node=\"" + node + "\"", "");
            drawNode(drawing, positionOf(node), nodeRadius, round.nodes().get(node), Integer.toString(node));
            drawing.endGroup();
            double size = 2 * nodeRadius + 4;
            double crown = round.nodes().get(node) == Status.LEADING ? CROWN_HEIGHT * nodeRadius : 0;
            occupied.add(new Box(positionOf(node).plusScaled(UP, crown / 2), size, size + crown));
            Integer leader = round.findShownLeader(node);
            if (leader != null) {
                drawLeaderTag(node, "→" + leader);
            }
        }
        List<Arrow> labelled = new ArrayList<>();
        // The arrows along the ring choose first, because those that skip a node also have the inside.
        List<Curve> inTurn = new ArrayList<>(curves);
        inTurn.sort(Comparator.comparing(curve -> hasShortLabels && !goesToSuccessor(curve.arrow())));
        for (Curve curve : inTurn) {
            Arrow arrow = curve.arrow();
            boolean repeats = !hasShortLabels
                    && labelled.stream()
                            .anyMatch(each ->
                                    each.from() == arrow.from() && each.label().equals(arrow.label()));
            boolean isWanted = hasShortLabels
                    || curves.size() <= FEW_ARROWS
                    || !arrow.label().content().isEmpty();
            if (isWanted && !repeats && drawLabel(curve, curves)) {
                labelled.add(arrow);
            }
        }
        return labelled;
    }

    /** Writes outside the circle, next to a node, whom that node follows. */
    private void drawLeaderTag(int node, String text) {
        Point out = centre.directionTo(positionOf(node));
        double tagWidth = BOLD * SvgWriter.estimateWidth(text, LABEL_SIZE);
        double gap = nodeRadius + (Math.abs(out.x()) * tagWidth + Math.abs(out.y()) * LABEL_LINE) / 2;
        Box box = new Box(positionOf(node).plusScaled(out, gap), tagWidth, LABEL_LINE);
        drawing.drawCentredText(box.middle(), text, LABEL_SIZE, LEADER_COLOUR);
        occupied.add(box);
    }

    private boolean goesToSuccessor(Arrow arrow) {
        return nodes.indexOf(arrow.to()) == (nodes.indexOf(arrow.from()) + 1) % nodes.size();
    }

    private Point positionOf(int node) {
        return centre.plusScaled(Point.unitVectorAtTurn((double) nodes.indexOf(node) / nodes.size()), radius);
    }

    /** Draws a dividing line from the centre between each pair of adjacent nodes that a partition separates. */
    private void drawPartition() {
        for (int i = 0; i < nodes.size(); i++) {
            List<Integer> pair = List.of(nodes.get(i), nodes.get((i + 1) % nodes.size()));
            if (round.sides().stream().noneMatch(side -> side.containsAll(pair))) {
                drawing.drawLine(
                        "M" + centre + "L"
                                + centre.plusScaled(Point.unitVectorAtTurn((i + 0.5) / nodes.size()), radius + 32),
                        "#c9cdd2",
                        7,
                        "");
            }
        }
    }

    /**
     * Computes the curve of an arrow. The curve follows the ring between neighbouring nodes, and bends away from the
     * nodes that it passes. If another arrow goes in the opposite direction, both keep to their left so that they do
     * not overlap.
     *
     * @param earlier the number of arrows in this panel that already go from the same sender to the same receiver
     */
    private Curve computeCurve(Arrow arrow, long earlier) {
        Point from = positionOf(arrow.from());
        Point to = positionOf(arrow.to());
        if (arrow.from() == arrow.to()) {
            Point inwards = from.directionTo(centre);
            Point edge = from.plusScaled(inwards, nodeRadius - 2);
            return new Curve(
                    arrow,
                    edge.plusScaled(inwards.rotatedLeft(), 12),
                    edge.plusScaled(inwards, 70),
                    edge.plusScaled(inwards.rotatedLeft(), -12));
        }
        Point middle = from.interpolate(to, 0.5);
        int apart = Math.abs(nodes.indexOf(arrow.from()) - nodes.indexOf(arrow.to()));
        int steps = Math.min(apart, nodes.size() - apart);
        double depth = radius - middle.distanceTo(centre);
        boolean isAnswered =
                round.arrows().stream().anyMatch(other -> other.from() == arrow.to() && other.to() == arrow.from());
        double aside = steps == 1 ? Math.min(2 * depth, 44) : 0;
        Point bend = middle.plusScaled(
                from.directionTo(to).rotatedLeft(), aside + (isAnswered ? 14 : 0) + 20 * Math.min(earlier, 4));
        if (steps > 1) {
            bend = bend.plusScaled(middle.directionTo(centre), 0.7 * Math.max(0, 72 - depth));
        }
        boolean endsAtCrown = round.nodes().get(arrow.to()) == Status.LEADING
                && to.directionTo(bend).y() < -0.85;
        return new Curve(
                arrow,
                from.plusScaled(from.directionTo(bend), nodeRadius + 1),
                bend,
                to.plusScaled(to.directionTo(bend), nodeRadius * (endsAtCrown ? 1 + CROWN_HEIGHT : 1) + 3));
    }

    private void drawArrow(Curve curve) {
        Arrow arrow = curve.arrow();
        drawing.beginGroup("class=\"message\"", arrow.from() + " → " + arrow.to() + " " + arrow.label());
        ArrowStyle style = styles.get(arrow.label().type());
        (round.arrows().size() > MANY_ARROWS ? style.withThinnerLine() : style)
                .draw(drawing, curve.from(), curve.bend(), curve.tip());
        if (arrow.lost()) {
            drawLostMessageMark(drawing, curve.pointAt(0.6));
            occupied.add(new Box(curve.pointAt(0.6), 16, 16));
        }
        drawing.endGroup();
    }

    static void drawLostMessageMark(SvgWriter drawing, Point at) {
        drawing.drawCross(at, 7.5, SvgWriter.PAPER, 7);
        drawing.drawCross(at, 6, SvgWriter.INK, 3);
    }

    static void drawNode(SvgWriter drawing, Point at, double radius, Status status, String label) {
        String fill =
                status == Status.LEADING ? LEADER_COLOUR : status == Status.FOLLOWING ? "#d3e1ee" : SvgWriter.PAPER;
        boolean isOut = status == Status.DOWN || status == Status.PASSIVE;
        drawing.drawCircle(at, radius, fill, isOut ? SvgWriter.FAINT : SvgWriter.INK, 2);
        if (status == Status.LEADING) {
            drawCrown(drawing, at.plusScaled(UP, radius + 2), radius);
        } else if (status == Status.DOWN) {
            drawing.drawCross(at, radius, "#c22e0b", 2.6);
        }
        if (!label.isEmpty()) {
            int size = (int) Math.min(radius, 3 * radius / label.length());
            if (status == Status.DOWN) {
                drawing.drawCircle(at, radius * 0.68, SvgWriter.PAPER, "none", 0);
            }
            drawing.drawCentredText(
                    at,
                    label,
                    size,
                    status == Status.LEADING ? SvgWriter.PAPER : status == Status.PASSIVE ? "#6b7480" : SvgWriter.INK);
        }
    }

    /** Draws the crown of {@code stage.js}, standing on {@code base}. */
    private static void drawCrown(SvgWriter drawing, Point base, double radius) {
        double[][] corners = {{-0.5, 0.82}, {-0.24, 0.45}, {0, 1}, {0.24, 0.45}, {0.5, 0.82}, {0.41, 0}, {-0.41, 0}};
        List<String> points = new ArrayList<>();
        for (double[] corner : corners) {
            points.add(base.plusScaled(new Point(1.1 * corner[0], -CROWN_HEIGHT * corner[1]), radius)
                    .toString());
        }
        drawing.fillShape("M" + String.join("L", points), "#e2a100");
    }

    /**
     * Draws the label of an arrow at a position where it hides no node, no other label, and no arrow.
     * It hides a part of the ring only if there is no other room. If there is no position at all, the label is omitted,
     * and only the caption below the panel names the message.
     *
     * @return whether the label was drawn
     */
    private boolean drawLabel(Curve curve, List<Curve> all) {
        Placement placement = placeLabel(curve, all, false);
        boolean hasLine = !curve.arrow().label().content().isEmpty();
        if (hasLine && (placement == null || hidesRing(placement.box()))) {
            placement = placeLabel(curve, all, true);
        }
        if (placement == null) {
            return false;
        }
        Box best = placement.box();
        List<String> bestLines = placement.lines();
        occupied.add(best);
        Point middle = curve.pointAt(0.5);
        if (hasLine || best.nearestPointTo(middle).distanceTo(middle) > MAX_UNCONNECTED_GAP) {
            // Connect the label to its arrow: with several messages in transit, position alone is ambiguous.
            drawing.drawLine(
                    "M" + curve.pointAt(0.45) + "L" + best.nearestPointTo(curve.pointAt(0.45)), SvgWriter.FAINT, 1, "");
        }
        double top = best.middle().y() - best.height() / 2;
        drawing.fillRectangle(best.middle().x() - best.width() / 2, top, best.width(), best.height(), SvgWriter.PAPER);
        for (int i = 0; i < bestLines.size(); i++) {
            drawing.drawCentredText(
                    new Point(best.middle().x(), top + LABEL_LINE * (i + 0.5)),
                    bestLines.get(i),
                    LABEL_SIZE,
                    styles.get(curve.arrow().label().type()).colour());
        }
        return true;
    }

    /** Returns the best free position for a label, beside its arrow or {@code anywhere} in the panel; null if none is free. */
    private Placement placeLabel(Curve curve, List<Curve> all, boolean anywhere) {
        MessageLabel label = curve.arrow().label();
        String text = hasShortLabels && !label.content().isEmpty() ? label.content() : label.toString();
        Placement best = null;
        double leastCost = Double.MAX_VALUE;
        double typeWidth = Math.min(240, SvgWriter.estimateWidth(label.type(), LABEL_SIZE));
        for (int lineWidth : new int[] {240, 180, 132, 100}) {
            // A line that is narrower than the message's type would break that word.
            double width = text.startsWith(label.type()) ? Math.max(lineWidth, typeWidth) : lineWidth;
            List<String> lines = SvgWriter.wrapText(text, LABEL_SIZE, width);
            double boxWidth = 6
                    + lines.stream()
                            .mapToDouble(line -> BOLD * SvgWriter.estimateWidth(line, LABEL_SIZE))
                            .max()
                            .orElse(0);
            List<Box> places = findLabelPositions(curve, boxWidth, LABEL_LINE * lines.size());
            if (anywhere) {
                places.addAll(listAllPositions(curve.pointAt(0.5), boxWidth, LABEL_LINE * lines.size()));
            }
            for (int i = 0; i < places.size() && i < leastCost; i++) {
                Box box = places.get(i);
                double cost = isFree(box) && !cutsArrow(box, all)
                        ? i + 2 * lines.size() + (hidesRing(box) ? RING_COST : 0)
                        : Double.MAX_VALUE;
                if (cost < leastCost) {
                    leastCost = cost;
                    best = new Placement(box, lines);
                }
            }
        }
        return best;
    }

    /** Returns the free positions of a grid over the panel that spare the ring, nearest first. */
    private List<Box> listAllPositions(Point near, double boxWidth, double boxHeight) {
        List<Box> places = new ArrayList<>();
        for (int x = 0; x < width; x += GRID) {
            for (int y = 0; y < HEIGHT; y += GRID) {
                Box box = new Box(new Point(x, y), boxWidth, boxHeight);
                if (!hidesRing(box) && isFree(box)) {
                    places.add(box);
                }
            }
        }
        places.sort(Comparator.comparingLong(
                box -> Math.round(box.nearestPointTo(near).distanceTo(near))));
        return places;
    }

    private boolean hidesRing(Box box) {
        Point farthestCorner = new Point(
                centre.x() + Math.abs(box.middle().x() - centre.x()) + box.width() / 2,
                centre.y() + Math.abs(box.middle().y() - centre.y()) + box.height() / 2);
        return isRing
                && box.nearestPointTo(centre).distanceTo(centre) < radius + 2
                && farthestCorner.distanceTo(centre) > radius - 2;
    }

    /** Returns candidate positions for a label beside an arrow, nearest first. */
    private List<Box> findLabelPositions(Curve curve, double width, double height) {
        Point left = curve.from().directionTo(curve.tip()).rotatedLeft();
        double clear = (Math.abs(left.x()) * width + Math.abs(left.y()) * height) / 2;
        List<Box> places = new ArrayList<>();
        if (hasShortLabels) {
            // Outside the ring, with a corner at the arrow, so that wide labels point away from each other.
            Point corner = curve.pointAt(0.5).plusScaled(left, 8);
            Point diagonal = new Point(
                    Math.signum(Math.rint(4 * left.x())) * width, Math.signum(Math.rint(4 * left.y())) * height);
            places.add(new Box(corner.plusScaled(diagonal, 0.5), width, height));
        }
        // The legend names the type too, so a label without content is not worth a place beyond other arrows.
        boolean hasContent = !curve.arrow().label().content().isEmpty();
        for (double gap : hasContent ? new double[] {8, 18, 30, 44, 64, 90, 120} : new double[] {8, 18, 30}) {
            for (double share : new double[] {0.5, 0.3, 0.7, 0.1, 0.9}) {
                places.add(new Box(curve.pointAt(share).plusScaled(left, clear + gap), width, height));
                places.add(new Box(curve.pointAt(share).plusScaled(left, -clear - gap), width, height));
            }
        }
        return places;
    }

    private boolean isFree(Box box) {
        return Math.abs(box.middle().x() - centre.x()) * 2 + box.width() <= width
                && Math.abs(box.middle().y() - centre.y()) * 2 + box.height() <= HEIGHT + 4
                && occupied.stream().noneMatch(box::overlaps);
    }

    private static boolean cutsArrow(Box box, List<Curve> curves) {
        for (Curve curve : curves) {
            for (int i = 0; i <= 32; i++) {
                if (box.overlaps(new Box(curve.pointAt(i / 32.0), 10, 10))) {
                    return true;
                }
            }
        }
        return false;
    }
}
