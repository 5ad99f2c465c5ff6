package dev.regente.kit;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Notice;
import dev.regente.election.protocol.ElectionNotice;
import dev.regente.sim.core.Occurrence;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/** Shows the resource of a failed {@link SimulatedApplication}, and the last writes and calls of each leader. */
final class ApplicationReport {
    private static final int MAX_LEADERS = 8;
    private static final int MAX_WRITES = 4;
    private static final int MAX_CHARACTERS = 600;
    private static final int MAX_DEPTH = 2;
    private static final String UNDER_WAY = "under way";

    private final Object resource;
    private final Map<NodeId, String> writerOfNode = new HashMap<>();
    private final Map<String, List<Write>> writesOfWriter = new LinkedHashMap<>();
    private final List<Write> unfinished = new ArrayList<>();
    private @Nullable List<String> lines;

    private static final class Write {
        final WriteNotice begun;
        String outcome = UNDER_WAY;

        Write(WriteNotice begun) {
            this.begun = begun;
        }

        @Override
        public String toString() {
            return shorten(begun.value()) + " (" + outcome + ")";
        }
    }

    ApplicationReport(Object resource) {
        this.resource = resource;
    }

    void record(Occurrence occurrence) {
        NodeId node = occurrence.node();
        if (occurrence.kind() == Occurrence.Kind.CRASHED) {
            unfinished.stream()
                    .filter(write -> write.begun.node() == node.number())
                    .toList()
                    .forEach(write -> finish(write, "lost in a crash"));
            writerOfNode.remove(node);
        }
        for (Notice notice : occurrence.notices()) {
            if (notice instanceof ElectionNotice.Elected elected) {
                writerOfNode.put(node, node + ", elected with token " + elected.token());
            } else if (notice instanceof WriteNotice it && it.stage().isBeginning()) {
                Write write = new Write(it);
                unfinished.add(write);
                writesOfWriter
                        .computeIfAbsent(
                                writerOfNode.getOrDefault(node, node + ", not elected"), any -> new ArrayList<>())
                        .add(write);
            } else if (notice instanceof WriteNotice it) {
                unfinished.stream()
                        .filter(write -> write.begun.isSameWrite(it))
                        .findFirst()
                        .ifPresent(write -> finish(write, it.stage().outcome));
            }
        }
    }

    private void finish(Write write, String outcome) {
        write.outcome = outcome;
        unfinished.remove(write);
    }

    /** Returns the report. The first call fixes it, so that it shows the moment of the first failure. */
    List<String> takeSnapshot() {
        if (lines == null) {
            lines = new ArrayList<>(List.of("the resource: " + describe(resource, MAX_DEPTH)));
            lines.add("the last writes and calls:" + (writesOfWriter.isEmpty() ? " none" : ""));
            for (String writer : last(List.copyOf(writesOfWriter.keySet()), MAX_LEADERS)) {
                lines.add("  " + writer + ": " + last(writesOfWriter.get(writer), MAX_WRITES));
            }
        }
        return lines;
    }

    private static <T> List<T> last(List<T> all, int count) {
        return all.subList(Math.max(0, all.size() - count), all.size());
    }

    /** Uses {@code toString()}, or the fields of an object that has none. */
    private static String describe(@Nullable Object value, int depth) {
        String listed = Arrays.deepToString(new Object[] {value});
        String text = listed.substring(1, listed.length() - 1);
        if (value == null || depth == 0 || !text.startsWith(value.getClass().getName() + "@")) {
            return shorten(text);
        }
        StringJoiner fields = new StringJoiner(", ", value.getClass().getSimpleName() + "[", "]");
        for (Field field : value.getClass().getDeclaredFields()) {
            try {
                if (!Modifier.isStatic(field.getModifiers()) && !field.isSynthetic() && field.trySetAccessible()) {
                    fields.add(field.getName() + "=" + describe(field.get(value), depth - 1));
                }
            } catch (IllegalAccessException e) {
                return text;
            }
        }
        return fields.toString();
    }

    private static String shorten(String text) {
        return text.length() <= MAX_CHARACTERS
                ? text
                : text.substring(0, MAX_CHARACTERS / 2) + " ... " + text.substring(text.length() - MAX_CHARACTERS / 2);
    }
}
