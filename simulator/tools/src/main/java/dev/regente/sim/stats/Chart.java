package dev.regente.sim.stats;

import dev.regente.sim.run.RunFile;
import dev.regente.sim.textbook.SvgWriter;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.function.Function;
import java.util.stream.DoubleStream;

/**
 * An SVG chart of lines, and of points with confidence intervals. It is sized for an 84 mm column of a paper, where its
 * text is 8 pt. Series can be told apart without colour. Rendering needs no fonts and no display.
 */
public final class Chart {
    private static final int WIDTH = 480;
    private static final int PLOT_HEIGHT = 250;
    private static final int LINE_HEIGHT = 20;
    private static final int PADDING = 8;
    /** The length in pixels of each sample line in the legend. */
    private static final int LEGEND_LINE_LENGTH = 36;
    /** The maximum width over which points of different series with the same x value are spread. */
    private static final double SPREAD = 32;

    // The palette of Okabe and Ito, which colour-blind readers can tell apart.
    private static final String[] COLOURS = {"#0072b2", "#d55e00", "#009e73", "#cc79a7", "#e69f00", "#56b4e9"};
    private static final String[] DASHES = {"none", "8 4", "2 3", "10 3 2 3", "5 2", "14 4 2 4 2 4"};
    private static final String[] MARKERS = {
        "m-4.5 0a4.5 4.5 0 1 0 9 0a4.5 4.5 0 1 0 -9 0z", // circle
        "m-4 -4h8v8h-8z", // square
        "m0 -6l6 6l-6 6l-6 -6z", // diamond
        "m0 -5l5 9h-10z", // triangle
        "m0 5l5 -9h-10z", // triangle on its tip
        "m-5 -1.5h3.5v-3.5h3v3.5h3.5v3h-3.5v3.5h-3v-3.5h-3.5z" // cross
    };
    /**
     * The maximum number of series. The first six differ in colour, marker and dash pattern. The next six reuse these
     * styles, but with hollow markers and thick lines.
     */
    private static final int MAX_SERIES = 2 * COLOURS.length;

    /** A data point whose confidence interval extends {@code halfWidth} above and below {@code middle}. */
    public record Point(double x, double y, double halfWidth, double middle) {
        /** Creates a point in the middle of its interval. */
        public Point(double x, double y, double halfWidth) {
            this(x, y, halfWidth, y);
        }

        /** Creates the point of an estimate, whose interval need not be symmetric. */
        static Point of(double x, ConfidenceInterval mean) {
            return new Point(x, mean.estimate(), mean.halfWidth(), (mean.low() + mean.high()) / 2);
        }

        /** Creates a point without an interval. */
        public Point(double x, double y) {
            this(x, y, 0);
        }
    }

    /**
     * A named set of points that are drawn in the same style.
     *
     * @param marked whether its points have markers and intervals
     * @param joined whether a line joins its points
     */
    private record Series(String name, List<Point> points, boolean marked, boolean joined) {}

    private final String title;
    private final String xLabel;
    private final String yLabel;
    private final List<Series> series = new ArrayList<>();
    private List<String> categories = List.of();
    private boolean logarithmicX;
    private boolean logarithmicY;
    private String programVersion = RunFile.currentProgramVersion();

    /**
     * Creates an empty chart.
     *
     * @param title the title; it may be empty, for example if the chart will get a caption in a paper
     * @param x the label of the x axis
     * @param y the label of the y axis
     */
    public Chart(String title, String x, String y) {
        this.title = title;
        this.xLabel = x;
        this.yLabel = y;
    }

    /** Sets which of the two axes use a logarithmic scale. */
    public Chart withLogarithmicAxes(boolean x, boolean y) {
        logarithmicX = x;
        logarithmicY = y;
        return this;
    }

    /** Makes the x axis categorical: the positions 1, 2, ... are labelled with the given names. */
    public Chart withCategories(List<String> names) {
        categories = List.copyOf(names);
        return this;
    }

    /**
     * Sets the Regente version that computed the data, which is stored in the SVG's description. It defaults to the
     * running version; null means unknown.
     */
    Chart withProgramVersion(String version) {
        programVersion = version;
        return this;
    }

    /** Adds a series that is drawn as a line, without markers. */
    public Chart addLine(String name, List<Point> points) {
        return add(new Series(name, points, false, true));
    }

    /** Adds a series that is drawn as markers with confidence intervals. */
    public Chart addPoints(String name, List<Point> points) {
        return add(new Series(name, points, true, false));
    }

    /** Adds a series that is drawn as markers with confidence intervals, joined by a line. */
    Chart addJoinedPoints(String name, List<Point> points) {
        return add(new Series(name, points, true, true));
    }

    private Chart add(Series more) {
        if (series.size() == MAX_SERIES) {
            throw new IllegalArgumentException(
                    "a chart has at most " + MAX_SERIES + " series; choose some with --where AXIS=VALUE");
        }
        series.add(more);
        return this;
    }

    /**
     * Returns the chart as SVG.
     *
     * @throws IllegalArgumentException if a logarithmic axis has numbers that are not above 0
     */
    public String toSvg() {
        SvgWriter svg = new SvgWriter();
        double top = title.isEmpty() ? PADDING : LINE_HEIGHT + PADDING;
        double bottom = top + PLOT_HEIGHT;
        ChartScale y = ChartScale.of(computeRange(this::listYValues), logarithmicY, bottom, top);
        double labels = y.ticks().stream()
                .mapToDouble(tick -> estimateWidth(NumberFormatting.formatPlain(tick)))
                .max()
                .orElse(0);
        double left = LINE_HEIGHT + PADDING + labels;
        double right = WIDTH - 2.0 * PADDING;
        ChartScale x = categories.isEmpty()
                ? ChartScale.of(
                        computeRange(point -> DoubleStream.of(point.x)),
                        logarithmicX,
                        left + SPREAD / 2,
                        right - SPREAD / 2)
                : new ChartScale(0.5, categories.size() + 0.5, false, List.of(), left, right);
        for (double tick : y.ticks()) {
            svg.drawLine("#ddd", left, y.toPixel(tick), right, y.toPixel(tick));
            svg.drawLabel("end", left - 5, y.toPixel(tick) + 5, 0, WIDTH, NumberFormatting.formatPlain(tick));
        }
        for (double tick : x.ticks()) {
            svg.drawLine("#000", x.toPixel(tick), bottom, x.toPixel(tick), bottom + 4);
            svg.drawLabel(
                    "middle", x.toPixel(tick), bottom + LINE_HEIGHT, 0, WIDTH, NumberFormatting.formatPlain(tick));
        }
        svg.drawLine("#000", left, top, left, bottom);
        svg.drawLine("#000", left, bottom, right, bottom);
        double below =
                bottom + LINE_HEIGHT + (categories.isEmpty() ? 0 : drawCategoryLabels(x, bottom, svg)) + LINE_HEIGHT;
        svg.drawLabel("middle", (left + right) / 2, below, 0, right - left, xLabel);
        svg.drawLabel("middle", SvgWriter.LABEL_SIZE, (top + bottom) / 2, -90, PLOT_HEIGHT, yLabel);
        if (!title.isEmpty()) {
            svg.drawLabel("middle", WIDTH / 2.0, LINE_HEIGHT - 2, 0, WIDTH - PADDING, title);
        }
        double apart = computeSeriesOffset(x);
        for (int i = 0; i < series.size(); i++) {
            drawSeries(i, x, y, (i - (series.size() - 1) / 2.0) * apart, svg);
        }
        return svg.toSvg(
                WIDTH,
                drawLegend(below, svg) + PADDING,
                "desc",
                "Regente" + (programVersion == null ? "" : " " + programVersion));
    }

    private static double estimateWidth(String label) {
        return SvgWriter.estimateWidth(label, SvgWriter.LABEL_SIZE);
    }

    private DoubleSummaryStatistics computeRange(Function<Point, DoubleStream> numbers) {
        return series.stream()
                .flatMap(each -> each.points.stream())
                .flatMapToDouble(numbers)
                .summaryStatistics();
    }

    /**
     * Returns the y values that the axis must cover for a point: its own and the ends of its interval. On a logarithmic
     * axis, a lower end that is not positive is left out.
     */
    private DoubleStream listYValues(Point point) {
        double low = logarithmicY && point.middle <= point.halfWidth ? point.y : point.middle - point.halfWidth;
        return DoubleStream.of(point.y, low, point.middle + point.halfWidth);
    }

    /**
     * Returns the horizontal offset between points of different series with the same x value, so that none hides
     * another. Returns 0 on a numeric axis, where a shifted point would show another value.
     */
    private double computeSeriesOffset(ChartScale x) {
        if (categories.isEmpty() || !series.stream().allMatch(Series::marked)) {
            return 0;
        }
        return Math.min(SPREAD, 0.7 * (x.toPixel(1.5) - x.toPixel(0.5))) / series.size();
    }

    private void drawSeries(int seriesIndex, ChartScale x, ChartScale y, double shift, SvgWriter svg) {
        Series each = series.get(seriesIndex);
        StringBuilder joined = new StringBuilder("M");
        StringBuilder intervals = new StringBuilder();
        StringBuilder markers = new StringBuilder();
        String last = "";
        for (Point point : each.points) {
            double across = x.toPixel(point.x) + shift;
            String place = SvgWriter.formatPoint(across, y.toPixel(point.y));
            // Skip repeated positions, because a large sample has many values that fall on the same pixel.
            if (!place.equals(last)) {
                joined.append(last.isEmpty() ? "" : "L").append(place);
                last = place;
            }
            if (each.marked) {
                double low = y.toPixel(point.middle - point.halfWidth);
                double high = y.toPixel(point.middle + point.halfWidth);
                intervals.append("M" + SvgWriter.formatPoint(across - 3, low) + "h6m-3 0L"
                        + SvgWriter.formatPoint(across, high) + "m-3 0h6");
                markers.append("M" + place + chooseMarker(seriesIndex));
            }
        }
        if (each.joined) {
            svg.drawPath(joined.toString(), formatLineStyle(seriesIndex));
        }
        if (each.marked) {
            svg.drawPath(intervals.toString(), "fill=\"none\" stroke=\"" + chooseColour(seriesIndex) + "\"");
            svg.drawPath(markers.toString(), formatMarkerStyle(seriesIndex));
        }
    }

    private static String chooseColour(int seriesIndex) {
        return COLOURS[seriesIndex % COLOURS.length];
    }

    private static String chooseMarker(int seriesIndex) {
        return MARKERS[seriesIndex % MARKERS.length];
    }

    private static String formatMarkerStyle(int seriesIndex) {
        String colour = chooseColour(seriesIndex);
        return "fill=\"" + (seriesIndex < MARKERS.length ? colour : "#fff") + "\" stroke=\"" + colour + "\"";
    }

    private static String formatLineStyle(int seriesIndex) {
        return "fill=\"none\" stroke=\"%s\" stroke-width=\"%s\" stroke-dasharray=\"%s\""
                .formatted(
                        chooseColour(seriesIndex),
                        seriesIndex < DASHES.length ? "1.6" : "3.2",
                        DASHES[seriesIndex % DASHES.length]);
    }

    /** Draws the category labels, rotated if they are long, and returns the extra height that they need. */
    private double drawCategoryLabels(ChartScale x, double bottom, SvgWriter svg) {
        double longest =
                categories.stream().mapToDouble(Chart::estimateWidth).max().orElse(0);
        boolean rotated = longest > x.toPixel(2) - x.toPixel(1) - PADDING;
        for (int i = 0; i < categories.size(); i++) {
            if (rotated) {
                svg.drawLabel("end", x.toPixel(i + 1) + 4, bottom + 14, -50, WIDTH, categories.get(i));
            } else {
                svg.drawLabel("middle", x.toPixel(i + 1), bottom + LINE_HEIGHT, 0, WIDTH, categories.get(i));
            }
        }
        return rotated ? 0.77 * longest : 0;
    }

    /**
     * Draws the legend, unless the chart has only one series. Returns the y coordinate of the bottom of the picture.
     */
    private double drawLegend(double below, SvgWriter svg) {
        if (series.size() == 1) {
            return below;
        }
        double longest = series.stream()
                .mapToDouble(each -> estimateWidth(each.name))
                .max()
                .orElse(0);
        int columns = (int) Math.max(1, (WIDTH - PADDING) / (LEGEND_LINE_LENGTH + longest + 3 * PADDING));
        int rows = (series.size() + columns - 1) / columns;
        for (int i = 0; i < series.size(); i++) {
            int column = i / rows;
            double left = PADDING + column * (double) (WIDTH - PADDING) / columns;
            double middle = below + PADDING + (i % rows + 1) * LINE_HEIGHT - 5;
            if (series.get(i).joined) {
                svg.drawPath("M" + SvgWriter.formatPoint(left, middle) + "h" + LEGEND_LINE_LENGTH, formatLineStyle(i));
            }
            if (series.get(i).marked) {
                svg.drawPath(
                        "M" + SvgWriter.formatPoint(left + LEGEND_LINE_LENGTH / 2.0, middle) + chooseMarker(i),
                        formatMarkerStyle(i));
            }
            double start = left + LEGEND_LINE_LENGTH + PADDING;
            svg.drawLabel("start", start, middle + 5, 0, WIDTH - PADDING - start, series.get(i).name);
        }
        return below + PADDING + rows * LINE_HEIGHT;
    }
}
