package dev.regente.sales.client.controller;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.regente.sales.client.model.EventStream;
import dev.regente.sales.client.model.NodeAddress;
import dev.regente.sales.client.model.SalesClient;
import dev.regente.sales.client.model.SalesException;
import dev.regente.sales.file.text.TextSanitizer;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Objects;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * The command {@code regente sales watch}, which shows elections as they happen, and also sales if the user is a
 * manager. The events come from one node; if that node fails, the command connects to another.
 */
@Command(
        name = "watch",
        header = "Show elections and sales as they happen.",
        description = "Show elections as they happen, and to a logged-in manager sales too, until Ctrl-C.")
public final class WatchCommand extends SalesAction {
    private static final DateTimeFormatter MOMENT = DateTimeFormatter.ofPattern("HH:mm:ss.SSS");

    @Option(names = "--explain", description = "Also show why election messages were refused or ignored.")
    private boolean explain;

    @Option(names = "--count", paramLabel = "N", description = "Exit after N lines (default: never).")
    private Long count;

    @Override
    protected void run() throws SalesException {
        SalesClient client = options().createClientWithOptionalSession();
        client.discoverNodes();
        boolean manager = client.session() != null && client.session().isManager();
        try (EventStream events = client.openEventStream(manager)) {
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
            String text = switch (name) {
                case "cluster" -> trackAndFormatCluster(data);
                case "election" -> formatElectionEvent(data);
                case "sale" -> formatSale(data);
                case "skipped" ->
                    texts().formatMessage("watch.skipped", data.path("sales").asLong());
                default -> "";
            };
            if (!text.isEmpty()) {
                print(from, name, data, text);
            }
            return count == null || lines < count;
        }

        private void print(NodeAddress from, String name, JsonNode data, String text) {
            lines++;
            if (options().isJsonOutput()) {
                ObjectNode line = newJsonObject();
                line.put("event", name).put("from", from.toString());
                line.set("data", data);
                printLine(out(), line.toString());
            } else {
                printLine(out(), text);
            }
        }

        /**
         * Remembers the cluster's state and formats it as one line. The state consists of the leader, the term, and
         * whether the leader serves requests. Returns an empty string if the state is the same as in the previous
         * event.
         */
        private String trackAndFormatCluster(JsonNode data) {
            String now = data.path("leader") + "/" + data.path("term") + "/" + data.path("serving");
            if (Objects.equals(now, state)) {
                return "";
            }
            state = now;
            String leader = data.hasNonNull("leader") ? data.path("leader").asText() : "-";
            return texts().formatMessage(
                            "watch.cluster",
                            data.path("self").asText(),
                            leader,
                            data.path("term").asText());
        }

        private String formatElectionEvent(JsonNode data) {
            String kind = TextSanitizer.sanitize(data.path("kind").asText(""));
            if (kind.equals("explain") && !explain) {
                return "";
            }
            String text = TextSanitizer.sanitize(data.path("text").asText(""));
            boolean leaderless = kind.equals("leader") && !data.hasNonNull("node");
            String told = texts().formatElectionEvent(
                            leaderless ? "leaderless" : kind,
                            data.path("node").asText("-"),
                            data.path("term").asText("-"));
            return formatLocalTime(data.path("at").asText()) + "  " + told + (text.isEmpty() ? "" : "  (" + text + ")");
        }

        private String formatSale(JsonNode data) {
            return texts().formatMessage(
                            data.path("voided").asBoolean() ? "watch.void" : "watch.sale",
                            texts().formatMoney(data.path("amount").asText()),
                            TextSanitizer.sanitize(data.path("store").asText("")),
                            TextSanitizer.sanitize(data.path("seller").asText("")),
                            TextSanitizer.sanitize(data.path("id").asText("")));
        }

        @Override
        public void onConnected(NodeAddress to) {
            printNotice("watch.connected", to);
        }

        @Override
        public void onDisconnected(NodeAddress from) {
            printNotice("watch.lost", from);
        }

        @Override
        public void onSalesRefused() {
            printNotice("watch.without-sales");
        }

        /** Prints a note for people on standard error, because programs read standard output. */
        private void printNotice(String key, Object... arguments) {
            printLine(err(), texts().formatMessage(key, arguments));
        }
    }

    private static String formatLocalTime(String iso) {
        try {
            return MOMENT.format(Instant.parse(iso).atZone(ZoneId.systemDefault()));
        } catch (DateTimeParseException e) {
            return TextSanitizer.sanitize(iso);
        }
    }
}
