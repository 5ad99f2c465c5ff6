package dev.regente.cli.demo;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.regente.sim.view.TraceFile;
import dev.regente.sim.view.TraceMerger;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.ObjLongConsumer;
import java.util.stream.Stream;

/**
 * Reads the traces of all nodes of a demonstration. The nodes run on one machine, so their clocks agree. Traces can be
 * long, so only the lines of the requested period are parsed as JSON.
 *
 * @param traces the trace files, which the nodes were given with {@code --trace}
 */
record NodeTraceReader(List<Path> traces) {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String HEAD = "{\"format\":";
    private static final int MAX_EVENTS = 20_000;

    /**
     * Returns the merged traces of the period around the first event that contains {@code text}. Blocks until that
     * period has ended. Returns empty if no trace contains the event.
     */
    Optional<TraceFile> mergeTracesAroundEvent(String text, long beforeMillis, long afterMillis)
            throws IOException, InterruptedException {
        long moment = findTimeOfFirstMatch(text);
        if (moment < 0) {
            return Optional.empty();
        }
        long end = moment + afterMillis;
        TimeUnit.MILLISECONDS.sleep(end - System.currentTimeMillis());
        List<List<TraceFile>> all = new ArrayList<>();
        for (Path trace : traces) {
            TraceSection section = new TraceSection(moment - beforeMillis, end);
            readTraceLines(trace, section);
            if (!section.processes.isEmpty()) {
                all.add(section.processes);
            }
        }
        return Optional.of(TraceMerger.mergeTraces(all));
    }

    /**
     * Returns the wall-clock time in milliseconds of the first line that contains {@code text}, or a negative value if
     * there is none.
     */
    private long findTimeOfFirstMatch(String text) throws IOException {
        long[] found = {-1};
        for (Path trace : traces) {
            readTraceLines(trace, (line, millis) -> {
                if (found[0] < 0 && line.contains(text)) {
                    found[0] = millis;
                }
            });
        }
        return found[0];
    }

    /**
     * Reads the trace of a node, including the older files that log rotation has left, oldest file first. Passes each
     * line to {@code reader}, together with the wall-clock time of that line.
     */
    private static void readTraceLines(Path trace, ObjLongConsumer<String> reader) throws IOException {
        List<Path> files = Stream.of(".2", ".1", "")
                .map(end -> trace.resolveSibling(trace.getFileName() + end))
                .filter(Files::exists)
                .toList();
        long began = 0;
        for (Path file : files) {
            // Files.newBufferedReader would throw at an incomplete character, which a killed node may leave at the end
            // of its trace.
            try (BufferedReader in =
                    new BufferedReader(new InputStreamReader(Files.newInputStream(file), StandardCharsets.UTF_8))) {
                for (String line = in.readLine(); line != null; line = in.readLine()) {
                    began = line.startsWith(HEAD) ? parseNumberAfter(line, "\"wallMillis\":") : began;
                    reader.accept(line, began + parseNumberAfter(line, "\"at\":") / 1_000_000);
                }
            }
        }
    }

    /** Parses the number that follows the given key in a line. Returns 0 if there is none. */
    private static long parseNumberAfter(String line, String name) {
        int from = line.indexOf(name) + name.length();
        int to = from;
        while (to < line.length() && Character.isDigit(line.charAt(to))) {
            to++;
        }
        return from < name.length() || from == to ? 0 : Long.parseLong(line, from, to, 10);
    }

    /**
     * Collects the events of a node's trace that fall into a period. Most events hold only state changes, so the node's
     * full state is reconstructed from earlier lines and attached to the first collected event.
     */
    private static final class TraceSection implements ObjLongConsumer<String> {
        final List<TraceFile> processes = new ArrayList<>();
        private final long fromMillis;
        private final long toMillis;
        private final List<String> linesSinceState = new ArrayList<>();
        private String head = "";
        private String role = "{}";
        private TraceFile current;
        private int events;

        TraceSection(long fromMillis, long toMillis) {
            this.fromMillis = fromMillis;
            this.toMillis = toMillis;
        }

        @Override
        public void accept(String line, long wallMillis) {
            if (line.startsWith(HEAD)) {
                if (!line.equals(head)) {
                    // A different header means that the node has restarted. All rotated files of one process begin with
                    // the same header.
                    head = line;
                    role = "{}";
                    linesSinceState.clear();
                    current = null;
                }
            } else if (wallMillis < fromMillis) {
                rememberEarlierLine(line);
            } else if (wallMillis <= toMillis && ++events <= MAX_EVENTS) {
                ObjectNode event = TraceFile.parseLine(line);
                if (event != null && event.has("kind")) {
                    add(event);
                }
            }
        }

        private void rememberEarlierLine(String line) {
            if (line.contains("\"state\":{")) {
                linesSinceState.clear();
            }
            linesSinceState.add(line);
            if (line.contains("\"role\":")) {
                role = line;
            }
        }

        private void add(ObjectNode event) {
            if (current == null) {
                current = new TraceFile(TraceFile.parseLine(head), new ArrayList<>(), new ArrayList<>());
                processes.add(current);
                addEarlierState(event);
            }
            current.events().add(event);
        }

        private void addEarlierState(ObjectNode first) {
            ObjectNode state = JSON.createObjectNode();
            for (String line : linesSinceState) {
                ObjectNode event = TraceFile.parseLine(line);
                if (event != null) {
                    applyStateChange(state, event);
                }
            }
            applyStateChange(state, first);
            first.remove("change");
            if (!state.isEmpty()) {
                first.set("state", state);
            }
            ObjectNode before = TraceFile.parseLine(role);
            if (before != null && !first.has("role")) {
                List.of("role", "term", "leader").stream()
                        .filter(before::has)
                        .forEach(field -> first.set(field, before.get(field)));
            }
        }

        private static void applyStateChange(ObjectNode state, ObjectNode event) {
            if (event.get("state") instanceof ObjectNode whole) {
                state.removeAll();
                state.setAll(whole);
            }
            event.path("change").properties().forEach(field -> {
                if (field.getValue().isNull()) {
                    state.remove(field.getKey());
                } else {
                    state.set(field.getKey(), field.getValue());
                }
            });
        }
    }
}
