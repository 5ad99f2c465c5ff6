package dev.regente.sales.client.controller;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.regente.sales.client.model.EventStream;
import dev.regente.sales.client.model.NodeAddress;
import dev.regente.sales.client.model.SalesClient;
import dev.regente.sales.client.model.SalesException;
import dev.regente.sales.file.text.SafeText;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Objects;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Shows elections as they happen, and sales too for managers. If the observed node fails, it continues with another
 * one.
 */
@Command(
        name = "watch",
        header = "Show elections and sales as they happen.",
        description = "Show elections as they happen, and to a logged-in manager sales too, until Ctrl-C.")
public final class WatchCommand extends SalesAction {
    private static final DateTimeFormatter MOMENT = DateTimeFormatter.ofPattern("HH:mm:ss.SSS");

    @Option(names = "--explain", description = "Show also why messages were refused or ignored.")
    private boolean explain;

    @Option(names = "--count", paramLabel = "N", description = "Exit after N lines (default: never).")
    private Long count;

    @Override
    protected void run() throws SalesException {
        SalesClient client = options().clientWithOptionalSession();
        client.discoverNodes();
        boolean manager = client.session() != null && client.session().manager();
        try (EventStream events = client.events(manager)) {
            events.listen(new EventPrinter());
        } catch (InterruptedException e) {
            throw SalesException.interrupted();
        }
    }

    /** Prints the events. */
    private final class EventPrinter implements EventStream.Listener {
        private String state = "";
        private long lines;

        @Override
        public boolean onEvent(NodeAddress from, String name, JsonNode data) {
            String text =
                    switch (name) {
                        case "cluster" -> cluster(data);
                        case "election" -> election(data);
                        case "sale" -> sale(data);
                        case "skipped" ->
                            texts().text("watch.skipped", data.path("sales").asLong());
                        default -> "";
                    };
            if (!text.isEmpty()) {
                print(from, name, data, text);
            }
            return count == null || lines < count;
        }

        private void print(NodeAddress from, String name, JsonNode data, String text) {
            lines++;
            if (options().json()) {
                ObjectNode line = object();
                line.put("event", name).put("from", from.toString());
                line.set("data", data);
                printLine(out(), line.toString());
            } else {
                printLine(out(), text);
            }
        }

        /** Formats the cluster's state; empty if only the replication lags of the nodes have changed. */
        private String cluster(JsonNode data) {
            String now = data.path("leader") + "/" + data.path("term") + "/" + data.path("serving");
            if (Objects.equals(now, state)) {
                return "";
            }
            state = now;
            String leader = data.hasNonNull("leader") ? data.path("leader").asText() : "-";
            return texts().text(
                            "watch.cluster",
                            data.path("self").asText(),
                            leader,
                            data.path("term").asText());
        }

        private String election(JsonNode data) {
            String kind = SafeText.of(data.path("kind").asText(""));
            if (kind.equals("explain") && !explain) {
                return "";
            }
            String text = SafeText.of(data.path("text").asText(""));
            boolean leaderless = kind.equals("leader") && !data.hasNonNull("node");
            String told = texts().electionEvent(
                            leaderless ? "leaderless" : kind,
                            data.path("node").asText("-"),
                            data.path("term").asText("-"));
            return localTime(data.path("at").asText()) + "  " + told + (text.isEmpty() ? "" : "  (" + text + ")");
        }

        private String sale(JsonNode data) {
            return texts().text(
                            data.path("voided").asBoolean() ? "watch.void" : "watch.sale",
                            texts().money(data.path("amount").asText()),
                            SafeText.of(data.path("store").asText("")),
                            SafeText.of(data.path("seller").asText("")),
                            SafeText.of(data.path("id").asText("")));
        }

        @Override
        public void onConnected(NodeAddress to) {
            note("watch.connected", to);
        }

        @Override
        public void onDisconnected(NodeAddress from) {
            note("watch.lost", from);
        }

        @Override
        public void onSalesRefused() {
            note("watch.without-sales");
        }

        /** Prints a note for people on standard error, because programs read standard output. */
        private void note(String key, Object... arguments) {
            printLine(err(), texts().text(key, arguments));
        }
    }

    private static String localTime(String iso) {
        try {
            return MOMENT.format(Instant.parse(iso).atZone(ZoneId.systemDefault()));
        } catch (DateTimeParseException e) {
            return SafeText.of(iso);
        }
    }
}
