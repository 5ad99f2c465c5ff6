package dev.regente.sim.textbook;

import java.util.ArrayList;
import java.util.List;

/**
 * Builds an SVG document. It uses only plain shapes and attributes, so that presentation programs and LaTeX converters
 * can import the document unchanged.
 */
public final class SvgWriter {
    /** The font size of a label. */
    public static final int LABEL_SIZE = 16;

    static final String INK = "#1d232b";
    static final String PAPER = "#ffffff";
    static final String FAINT = "#9aa1a9";

    private final StringBuilder body = new StringBuilder();

    /** Creates an empty drawing. Lengths are in pixels. */
    public SvgWriter() {}

    /**
     * Opens an SVG group with the given attributes. {@code title} is its tooltip, or empty for none. {@link #endGroup}
     * closes the group.
     */
    void beginGroup(String attributes, String title) {
        body.append("<g " + attributes + ">" + (title.isEmpty() ? "" : "<title>" + escape(title) + "</title>") + "\n");
    }

    void endGroup() {
        body.append("</g>\n");
    }

    /** Draws a line along the given SVG path. {@code dashes} is the dash pattern, or empty for a solid line. */
    void drawLine(String path, String colour, double width, String dashes) {
        drawPath(path, "fill=\"none\"" + formatStroke(colour, width, dashes));
    }

    /** Draws a thin straight line. */
    public void drawLine(String colour, double fromX, double fromY, double toX, double toY) {
        drawPath("M" + formatPoint(fromX, fromY) + "L" + formatPoint(toX, toY), "stroke=\"" + colour + "\"");
    }

    /** Draws an SVG path with the given attributes. */
    public void drawPath(String path, String attributes) {
        body.append("<path d=\"" + path + "\" " + attributes + "/>\n");
    }

    void fillShape(String path, String fill) {
        drawPath(path + "Z", "fill=\"" + fill + "\"");
    }

    void drawCircle(Point centre, double radius, String fill, String colour, double width) {
        body.append("<circle cx=\"" + formatNumber(centre.x()) + "\" cy=\"" + formatNumber(centre.y()) + "\" r=\""
                + formatNumber(radius) + "\" fill=\"" + fill + "\"" + formatStroke(colour, width, "") + "/>\n");
    }

    void drawCross(Point centre, double reach, String colour, double width) {
        Point down = new Point(1, 1);
        Point up = new Point(1, -1);
        drawLine(
                "M" + centre.plusScaled(down, -reach) + "L" + centre.plusScaled(down, reach) + "M"
                        + centre.plusScaled(up, -reach) + "L" + centre.plusScaled(up, reach),
                colour,
                width,
                "");
    }

    void fillRectangle(double x, double y, double width, double height, String fill) {
        body.append("<rect x=\"" + formatNumber(x) + "\" y=\"" + formatNumber(y) + "\" width=\"" + formatNumber(width)
                + "\" height=\"" + formatNumber(height) + "\" fill=\"" + fill + "\"/>\n");
    }

    /** Writes a line of text whose baseline begins at ({@code x}, {@code y}). */
    void drawText(double x, double y, String text, int size, boolean bold) {
        drawText(x, y, text, size, " fill=\"" + INK + (bold ? "\" font-weight=\"bold\"" : "\""));
    }

    /** Writes a line of bold text centred on the given point. */
    void drawCentredText(Point centre, String text, int size, String colour) {
        drawText(
                centre.x(),
                centre.y() + size * 0.35,
                text,
                size,
                " fill=\"" + colour + "\" font-weight=\"bold\" text-anchor=\"middle\"");
    }

    /**
     * Writes a label of the size {@link #LABEL_SIZE}, compressed if it is wider than {@code maxWidth}.
     *
     * @param anchor which part of the text is placed at (x, y): start, middle or end
     * @param degrees the clockwise rotation
     */
    public void drawLabel(String anchor, double x, double y, int degrees, double maxWidth, String text) {
        String turn = degrees == 0 ? "" : " rotate(" + degrees + ")";
        String fit = estimateWidth(text, LABEL_SIZE) <= maxWidth
                ? ""
                : " lengthAdjust=\"spacingAndGlyphs\" textLength=\"" + formatNumber(maxWidth) + '"';
        drawText(
                0,
                0,
                text,
                LABEL_SIZE,
                " text-anchor=\"" + anchor + "\" transform=\"translate(" + formatPoint(x, y) + ")" + turn + '"' + fit);
    }

    private void drawText(double x, double y, String text, int size, String attributes) {
        body.append("<text x=\"" + formatNumber(x) + "\" y=\"" + formatNumber(y) + "\" font-size=\"" + size + "\""
                + attributes + ">" + escape(text) + "</text>\n");
    }

    /** Returns the complete SVG document, with a white background. It holds the text in the element {@code title} or {@code desc}. */
    public String toSvg(double width, double height, String element, String text) {
        String w = formatNumber(width);
        String h = formatNumber(height);
        return "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"" + w + "\" height=\"" + h + "\" viewBox=\"0 0 " + w
                + " " + h
                + "\" font-family=\"Arial, Helvetica, 'Liberation Sans', sans-serif\">\n<" + element + ">"
                + escape(text)
                + "</" + element + ">\n"
                + "<rect width=\"" + w + "\" height=\"" + h + "\" fill=\"" + PAPER + "\"/>\n" + body + "</svg>\n";
    }

    private static String formatStroke(String colour, double width, String dashes) {
        return " stroke=\"" + colour + "\" stroke-width=\"" + formatNumber(width) + "\""
                + (dashes.isEmpty() ? "" : " stroke-dasharray=\"" + dashes + "\"");
    }

    /** Estimates the width of a text in Arial, in pixels. The estimate tends to be too large rather than too small. */
    public static double estimateWidth(String text, int size) {
        double letters = 0;
        for (int i = 0; i < text.length(); i++) {
            char letter = text.charAt(i);
            if (" ,.:;[]()|ijlIft".indexOf(letter) >= 0) {
                letters += 0.32;
            } else if ("mwMW".indexOf(letter) >= 0 || letter >= 0x2000) {
                letters += 0.95;
            } else {
                letters += Character.isUpperCase(letter) ? 0.74 : 0.57;
            }
        }
        return letters * size;
    }

    /**
     * Breaks a text into lines of at most the given width. It breaks at spaces if possible, otherwise after commas, and
     * otherwise within a word.
     */
    static List<String> wrapText(String text, int size, double width) {
        List<String> lines = new ArrayList<>();
        String rest = text;
        while (estimateWidth(rest, size) > width) {
            int fits = 1;
            while (estimateWidth(rest.substring(0, fits + 1), size) <= width) {
                fits++;
            }
            int space = rest.lastIndexOf(' ', fits);
            int comma = rest.lastIndexOf(',', fits - 1);
            int end = space > 0 ? space : comma > 0 ? comma + 1 : fits;
            end += Character.isLowSurrogate(rest.charAt(end)) ? 1 : 0;
            lines.add(rest.substring(0, end));
            rest = rest.substring(end).strip();
        }
        lines.add(rest);
        return lines;
    }

    /** Formats a point for an SVG path. */
    public static String formatPoint(double x, double y) {
        return formatNumber(x) + " " + formatNumber(y);
    }

    /** Formats a coordinate with at most one decimal, with the same result on the JVM and in a browser. */
    private static String formatNumber(double pixels) {
        long tenths = Math.abs(Math.round(pixels * 10));
        return (pixels < 0 && tenths > 0 ? "-" : "") + tenths / 10 + (tenths % 10 == 0 ? "" : "." + tenths % 10);
    }

    private static String escape(String text) {
        StringBuilder out = new StringBuilder();
        for (int i = 0; i < text.length(); i++) {
            char letter = text.charAt(i);
            if (Character.isHighSurrogate(letter)
                    && i + 1 < text.length()
                    && Character.isLowSurrogate(text.charAt(i + 1))) {
                out.append(letter).append(text.charAt(++i));
            } else if (letter < ' ' || letter >= 0xFFFE || Character.isSurrogate(letter)) {
                out.append(' '); // these characters are not allowed in XML
            } else {
                out.append("&<>\"".indexOf(letter) >= 0 ? "&#" + (int) letter + ";" : String.valueOf(letter));
            }
        }
        return out.toString();
    }
}
