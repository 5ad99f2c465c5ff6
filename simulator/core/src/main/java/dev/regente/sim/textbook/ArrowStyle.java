package dev.regente.sim.textbook;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The colour, width and dash pattern of the arrows for one message type. Styles differ in more than colour, so that
 * they remain distinct in black-and-white print.
 */
record ArrowStyle(String colour, double width, String dashes) {
    private static final List<ArrowStyle> ALL = List.of(
            new ArrowStyle("#005a9c", 2, ""),
            new ArrowStyle("#00704a", 2.4, "8 5"),
            new ArrowStyle("#b34700", 4.6, ""),
            new ArrowStyle("#7b2d8e", 3, "2.5 4"),
            new ArrowStyle("#5c4a00", 2.4, "12 4 2.5 4"),
            new ArrowStyle("#a3123f", 4.6, "9 5"),
            new ArrowStyle("#333333", 1.4, "18 5"),
            new ArrowStyle("#006b75", 4.6, "3 4"));
    private static final Map<String, Integer> USUAL =
            Map.of("ELECTION", 0, "OK", 1, "ANSWER", 1, "COORDINATOR", 2, "ELECTED", 2);

    /** Assigns a style to each message type. The standard textbook messages get the same style in every figure. */
    static Map<String, ArrowStyle> assignToTypes(Collection<String> types) {
        Map<String, ArrowStyle> styles = new LinkedHashMap<>();
        List<ArrowStyle> free = new ArrayList<>(ALL);
        for (String type : types) {
            Integer usual = USUAL.get(type.toUpperCase(Locale.ROOT));
            styles.put(type, usual != null && free.remove(ALL.get(usual)) ? ALL.get(usual) : null);
        }
        for (String type : types) {
            if (free.isEmpty()) {
                free.addAll(ALL);
            }
            if (styles.get(type) == null) {
                styles.put(type, free.remove(0));
            }
        }
        return styles;
    }

    /** Returns a copy with a thinner line, for a panel with many arrows. */
    ArrowStyle withThinnerLine() {
        return new ArrowStyle(colour, width * 0.6, dashes);
    }

    /**
     * Draws a curved arrow from {@code from} to {@code tip}. {@code bend} is the control point of the quadratic Bézier
     * curve.
     */
    void draw(SvgWriter drawing, Point from, Point bend, Point tip) {
        Point back = tip.directionTo(bend);
        Point base = tip.plusScaled(back, 10 + width);
        drawing.drawLine("M" + from + "Q" + bend + " " + base.plusScaled(back, -1), colour, width, dashes);
        drawing.fillShape(
                "M" + tip + "L" + base.plusScaled(back.rotatedLeft(), 3.5 + width * 0.8) + "L"
                        + base.plusScaled(back.rotatedLeft(), -3.5 - width * 0.8),
                colour);
    }
}
