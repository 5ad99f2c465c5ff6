package dev.regente.sim.stats;

import java.math.BigDecimal;
import java.math.RoundingMode;

/** Writes the elements of an SVG picture. Lengths are in pixels, with one decimal. */
final class SvgBuilder {
    /** The font size in pixels. */
    static final int FONT_SIZE = 16;

    private static final String NARROW = " !'(),./:;I[]fijlrt|-";
    private static final String WIDE = "mwMW%@&";

    private final StringBuilder out = new StringBuilder();

    /** Returns the complete SVG document with all elements added so far. */
    String toDocument(int width, double height, String description) {
        return """
                <svg xmlns="http://www.w3.org/2000/svg" width="%1$d" height="%2$s" viewBox="0 0 %1$d %2$s" \
                font-family="Helvetica, Arial, sans-serif" font-size="%3$d">
                <desc>%4$s</desc>
                <rect width="100%%" height="100%%" fill="#fff"/>
                %5$s</svg>
                """.formatted(width, formatLength(height), FONT_SIZE, escape(description), out);
    }

    void addLine(String colour, double fromX, double fromY, double toX, double toY) {
        addPath("M" + formatPoint(fromX, fromY) + "L" + formatPoint(toX, toY), "stroke=\"" + colour + "\"");
    }

    /** Adds a {@code path} element with the given path data and attributes. */
    void addPath(String path, String attributes) {
        out.append("<path d=\"%s\" %s/>\n".formatted(path, attributes));
    }

    /**
     * Adds a {@code text} element.
     *
     * @param anchor which part of the text is placed at (x, y): start, middle or end
     * @param degrees the clockwise rotation
     * @param maxWidth the maximum width; longer text is compressed to fit
     */
    void addText(String anchor, double x, double y, int degrees, double maxWidth, String text) {
        String turn = degrees == 0 ? "" : " rotate(" + degrees + ")";
        String fit = estimateWidth(text) <= maxWidth
                ? ""
                : " lengthAdjust=\"spacingAndGlyphs\" textLength=\"" + formatLength(maxWidth) + '"';
        out.append("<text text-anchor=\"%s\" transform=\"translate(%s)%s\"%s>%s</text>\n"
                .formatted(anchor, formatPoint(x, y), turn, fit, escape(text)));
    }

    static String formatPoint(double x, double y) {
        return formatLength(x) + " " + formatLength(y);
    }

    static String formatLength(double pixels) {
        BigDecimal rounded = new BigDecimal(pixels).setScale(1, RoundingMode.HALF_EVEN);
        return rounded.signum() == 0 ? "0" : rounded.stripTrailingZeros().toPlainString();
    }

    /** Estimates the width of a text in pixels. The exact width depends on the viewer's font. */
    static double estimateWidth(String text) {
        return FONT_SIZE
                * text.chars()
                        .mapToDouble(letter -> NARROW.indexOf(letter) >= 0
                                ? 0.32
                                : WIDE.indexOf(letter) >= 0 ? 0.88 : Character.isUpperCase(letter) ? 0.7 : 0.56)
                        .sum();
    }

    private static String escape(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
    }
}
