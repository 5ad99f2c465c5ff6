package dev.regente.sim.stats;

import dev.regente.sim.run.RunFile;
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
    private static final int LINE = 20;
    private static final int GAP = 8;
    /** The length of a series' line in the legend. */
    private static final int LEGEND_LINE_LENGTH = 36;
    /** The maximum width over which points of different series with the same x value are spread. */
    private static final double SPREAD = 32;

    // distinguishable for the colour-blind (Okabe and Ito)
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
    /** From the seventh series on, markers are hollow and lines thick. */
    private static final int MAX_SERIES = 2 * COLOURS.length;

    /** A point with half the width of its interval. */
    public record Point(double x, double y, double halfWidth) {
        /** Creates a point without an interval. */
        public Point(double x, double y) {
            this(x, y, 0);
        }
    }

    /**
     * A series.
     *
     * @param marked whether its points have markers and intervals
     * @param joined whether a line joins its points
     */
    private record Series(String name, List<Point> points, boolean marked, boolean joined) {}

    private final String title;
    private final String xLabel;
    private final String yLabel;
    private final List<Series> series = new ArrayList<>();
    private List<String> classes = List.of();
    private boolean logarithmicX;
    private boolean logarithmicY;
    private String program = RunFile.thisProgram();

    /** Creates an empty chart. Its title may be empty, because a figure of a paper has a caption. */
    public Chart(String title, String x, String y) {
        this.title = title;
        this.xLabel = x;
        this.yLabel = y;
    }

    /** Makes these axes logarithmic. */
    public Chart logarithmic(boolean x, boolean y) {
        logarithmicX = x;
        logarithmicY = y;
        return this;
    }

    /** Labels the numbers 1, 2, ... of the x axis with these names. */
    public Chart classes(List<String> names) {
        classes = List.copyOf(names);
        return this;
    }

    /** Names the version of the program that computed the numbers, if it is not this one; null if unknown. */
    Chart computedBy(String version) {
        program = version;
        return this;
    }

    /** Adds a line without points. */
    public Chart line(String name, List<Point> points) {
        return add(new Series(name, points, false, true));
    }

    /** Adds points with their intervals. */
    public Chart points(String name, List<Point> points) {
        return add(new Series(name, points, true, false));
    }

    /** Adds points with their intervals, joined by a line. */
    Chart joinedPoints(String name, List<Point> points) {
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
    public String svg() {
        Svg svg = new Svg();
        double top = title.isEmpty() ? GAP : LINE + GAP;
        double bottom = top + PLOT_HEIGHT;
        Scale y = Scale.of(range(this::yValues), logarithmicY, bottom, top);
        double labels = y.ticks().stream()
                .mapToDouble(tick -> Svg.width(Numbers.plain(tick)))
                .max()
                .orElse(0);
        double left = LINE + GAP + labels;
        double right = WIDTH - 2.0 * GAP;
        Scale x = classes.isEmpty()
                ? Scale.of(
                        range(point -> DoubleStream.of(point.x)), logarithmicX, left + SPREAD / 2, right - SPREAD / 2)
                : new Scale(0.5, classes.size() + 0.5, false, List.of(), left, right);
        for (double tick : y.ticks()) {
            svg.line("#ddd", left, y.place(tick), right, y.place(tick));
            svg.text("end", left - 5, y.place(tick) + 5, 0, WIDTH, Numbers.plain(tick));
        }
        for (double tick : x.ticks()) {
            svg.line("#000", x.place(tick), bottom, x.place(tick), bottom + 4);
            svg.text("middle", x.place(tick), bottom + LINE, 0, WIDTH, Numbers.plain(tick));
        }
        svg.line("#000", left, top, left, bottom);
        svg.line("#000", left, bottom, right, bottom);
        double below = bottom + LINE + (classes.isEmpty() ? 0 : drawCategoryLabels(x, bottom, svg)) + LINE;
        svg.text("middle", (left + right) / 2, below, 0, right - left, xLabel);
        svg.text("middle", Svg.LETTER, (top + bottom) / 2, -90, PLOT_HEIGHT, yLabel);
        if (!title.isEmpty()) {
            svg.text("middle", WIDTH / 2.0, LINE - 2, 0, WIDTH - GAP, title);
        }
        double apart = seriesOffset(x);
        for (int i = 0; i < series.size(); i++) {
            draw(i, x, y, (i - (series.size() - 1) / 2.0) * apart, svg);
        }
        return svg.picture(WIDTH, drawLegend(below, svg) + GAP, "Regente" + (program == null ? "" : " " + program));
    }

    private DoubleSummaryStatistics range(Function<Point, DoubleStream> numbers) {
        return series.stream()
                .flatMap(each -> each.points.stream())
                .flatMapToDouble(numbers)
                .summaryStatistics();
    }

    /**
     * Returns the y values that the axis must cover for a point: its own and the ends of its interval. On a logarithmic
     * axis, a lower end that is not positive is left out.
     */
    private DoubleStream yValues(Point point) {
        double low = logarithmicY && point.y <= point.halfWidth ? point.y : point.y - point.halfWidth;
        return DoubleStream.of(point.y, low, point.y + point.halfWidth);
    }

    /**
     * Returns the horizontal offset between points of different series with the same x value, so that none hides
     * another. Returns 0 if the chart has a plain line.
     */
    private double seriesOffset(Scale x) {
        if (!series.stream().allMatch(Series::marked)) {
            return 0;
        }
        double[] places = series.stream()
                .flatMap(each -> each.points.stream())
                .mapToDouble(point -> x.place(point.x))
                .sorted()
                .distinct()
                .toArray();
        double nearest = WIDTH;
        for (int i = 1; i < places.length; i++) {
            nearest = Math.min(nearest, places[i] - places[i - 1]);
        }
        return Math.min(SPREAD, 0.7 * nearest) / series.size();
    }

    private void draw(int number, Scale x, Scale y, double shift, Svg svg) {
        Series each = series.get(number);
        StringBuilder joined = new StringBuilder("M");
        StringBuilder intervals = new StringBuilder();
        StringBuilder markers = new StringBuilder();
        String last = "";
        for (Point point : each.points) {
            double across = x.place(point.x) + shift;
            String place = Svg.place(across, y.place(point.y));
            if (!place.equals(last)) { // long distributions have many numbers at one place
                joined.append(last.isEmpty() ? "" : "L").append(place);
                last = place;
            }
            if (each.marked) {
                double low = y.place(point.y - point.halfWidth);
                double high = y.place(point.y + point.halfWidth);
                intervals.append("M" + Svg.place(across - 3, low) + "h6m-3 0L" + Svg.place(across, high) + "m-3 0h6");
                markers.append("M" + place + marker(number));
            }
        }
        if (each.joined) {
            svg.path(joined.toString(), lineStyle(number));
        }
        if (each.marked) {
            svg.path(intervals.toString(), "fill=\"none\" stroke=\"" + colour(number) + "\"");
            svg.path(markers.toString(), markerStyle(number));
        }
    }

    private static String colour(int number) {
        return COLOURS[number % COLOURS.length];
    }

    private static String marker(int number) {
        return MARKERS[number % MARKERS.length];
    }

    private static String markerStyle(int number) {
        String colour = colour(number);
        return "fill=\"" + (number < MARKERS.length ? colour : "#fff") + "\" stroke=\"" + colour + "\"";
    }

    private static String lineStyle(int number) {
        return "fill=\"none\" stroke=\"%s\" stroke-width=\"%s\" stroke-dasharray=\"%s\""
                .formatted(colour(number), number < DASHES.length ? "1.6" : "3.2", DASHES[number % DASHES.length]);
    }

    /** Draws the category labels, rotated if they are long, and returns the extra height that they need. */
    private double drawCategoryLabels(Scale x, double bottom, Svg svg) {
        double longest = classes.stream().mapToDouble(Svg::width).max().orElse(0);
        boolean rotated = longest > x.place(2) - x.place(1) - GAP;
        for (int i = 0; i < classes.size(); i++) {
            if (rotated) {
                svg.text("end", x.place(i + 1) + 4, bottom + 14, -50, WIDTH, classes.get(i));
            } else {
                svg.text("middle", x.place(i + 1), bottom + LINE, 0, WIDTH, classes.get(i));
            }
        }
        return rotated ? 0.77 * longest : 0;
    }

    /** Writes the names of the series in columns, unless there is one series; returns the lower end of the picture. */
    private double drawLegend(double below, Svg svg) {
        if (series.size() == 1) {
            return below;
        }
        double longest =
                series.stream().mapToDouble(each -> Svg.width(each.name)).max().orElse(0);
        int columns = (int) Math.max(1, (WIDTH - GAP) / (LEGEND_LINE_LENGTH + longest + 3 * GAP));
        int rows = (series.size() + columns - 1) / columns;
        for (int i = 0; i < series.size(); i++) {
            int column = i / rows;
            double left = GAP + column * (double) (WIDTH - GAP) / columns;
            double middle = below + GAP + (i % rows + 1) * LINE - 5;
            if (series.get(i).joined) {
                svg.path("M" + Svg.place(left, middle) + "h" + LEGEND_LINE_LENGTH, lineStyle(i));
            }
            if (series.get(i).marked) {
                svg.path("M" + Svg.place(left + LEGEND_LINE_LENGTH / 2.0, middle) + marker(i), markerStyle(i));
            }
            double start = left + LEGEND_LINE_LENGTH + GAP;
            svg.text("start", start, middle + 5, 0, WIDTH - GAP - start, series.get(i).name);
        }
        return below + GAP + rows * LINE;
    }
}
