package dev.regente.sim.core;

import dev.regente.election.kernel.Event;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;

/** Writes a run as text: one aligned line per event, followed by a vertical bar and the event's effects. */
public final class Trace implements Checker {
    private static final int EFFECTS_COLUMN = 64;

    private final Consumer<String> sink;

    /** Creates a trace that passes the line of each event to {@code sink} as soon as the event has happened. */
    public Trace(Consumer<String> sink) {
        this.sink = sink;
    }

    @Override
    public void after(Occurrence o, World world) {
        sink.accept(line(o));
    }

    /** Formats one event as a line. */
    public static String line(Occurrence o) {
        StringBuilder line = new StringBuilder(160);
        line.append(" ".repeat(Math.max(0, 15 - seconds(o.atNanos()).length())));
        appendColumn(line, 16, seconds(o.atNanos()));
        appendColumn(line, 21, o.node() == null ? "" : o.node().toString());
        appendColumn(line, 31, o.part() == null ? "" : o.part());
        appendColumn(line, 41, formatConstant(o.kind()));
        line.append(describe(o));
        StringBuilder effects = new StringBuilder();
        for (Occurrence.Sent sent : o.sent()) {
            effects.append("  ->").append(sent.to()).append(' ').append(content(sent.type(), sent.message()));
            if (sent.fate() != Occurrence.Fate.ON_ITS_WAY) {
                effects.append(" (").append(formatConstant(sent.fate())).append(')');
            }
        }
        o.written()
                .forEach(write -> effects.append("  write ")
                        .append(write.store())
                        .append(" #")
                        .append(write.ticket()));
        o.notices().forEach(notice -> effects.append("  *").append(notice));
        o.explanations().forEach(why -> effects.append("  \"").append(why).append('"'));
        if (o.failure() != null) {
            effects.append("  !! ").append(o.failure());
        }
        if (effects.length() > 0) {
            line.append(" ".repeat(Math.max(0, EFFECTS_COLUMN - line.length())));
            line.append(" |").append(effects);
        }
        return line.toString().stripTrailing();
    }

    private static String describe(Occurrence o) {
        if (o.message() != null) {
            String dropped = o.detail().isEmpty() ? "" : " (" + o.detail() + ")";
            return o.from() + " " + content(o.messageType(), o.message()) + dropped;
        }
        return Event.describeSubject(o.event(), o.detail());
    }

    /**
     * Formats a message as its type name followed by its content. If the message's own text already begins with the
     * type name, the name is not added again.
     */
    public static String content(String type, Object message) {
        String text = message.toString();
        if (text.startsWith(type)) {
            return text;
        }
        return message instanceof Record ? type + text.substring(Math.max(0, text.indexOf('['))) : type + " " + text;
    }

    private static String formatConstant(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    static String seconds(long nanos) {
        return seconds(nanos, 9);
    }

    /** Formats nanoseconds as seconds with the given number of decimals, up to nine. */
    public static String seconds(long nanos, int decimals) {
        long unit = 1;
        for (int i = decimals; i < 9; i++) {
            unit *= 10;
        }
        long rounded = (nanos + unit / 2) / unit;
        long second = 1_000_000_000 / unit;
        return rounded / second + "." + Long.toString(second + rounded % second).substring(1);
    }

    /** Appends the text and a space, and then pads the line with spaces to the length {@code end}. */
    private static void appendColumn(StringBuilder line, int end, String text) {
        line.append(text).append(' ');
        while (line.length() < end) {
            line.append(' ');
        }
    }

    /** A sink for a trace that keeps only the most recent lines. */
    public static final class Tail implements Consumer<String> {
        private final int limit;
        private final Deque<String> lines = new ArrayDeque<>();

        /** Creates a sink that keeps at most {@code limit} lines. */
        public Tail(int limit) {
            this.limit = limit;
        }

        @Override
        public void accept(String line) {
            if (lines.size() == limit) {
                lines.removeFirst();
            }
            lines.addLast(line);
        }

        /** Returns the kept lines, oldest first. */
        public List<String> lines() {
            return List.copyOf(lines);
        }
    }
}
