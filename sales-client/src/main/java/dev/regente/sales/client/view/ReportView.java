package dev.regente.sales.client.view;

import com.fasterxml.jackson.databind.JsonNode;
import dev.regente.sales.client.model.NodeStatus;
import dev.regente.sales.client.model.ReportQuery;
import dev.regente.sales.file.text.SafeText;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Formats responses of the server as text for people. */
public record ReportView(Texts texts) {

    /** Formats a report: a count and total, or the winners (all of them in a tie) and the ranking. */
    public String report(ReportQuery.Kind kind, JsonNode answer) {
        if (kind.isRanking()) {
            return ranking(answer);
        }
        if (kind.isByPeriod()) {
            return lines(answer.path(answer.has("months") ? "months" : "days"), this::formatPeriod, "report.empty");
        }
        if (kind.isByName()) {
            return lines(answer.path(kind.word()), this::formatEntry, "report.empty");
        }
        long count = answer.path("count").asLong();
        if (count == 0) {
            return texts.text("report.empty");
        }
        String total = texts.text("report.total", count, money(answer, "total"));
        String name = safeText(answer, "name");
        return name.isEmpty() ? total : name + ": " + total;
    }

    private String ranking(JsonNode answer) {
        JsonNode winners = answer.path("winners");
        if (winners.isEmpty()) {
            return texts.text("report.empty");
        }
        List<String> lines = new ArrayList<>();
        lines.add(texts.text(winners.size() > 1 ? "report.tie" : "report.winner"));
        winners.forEach(winner -> lines.add("  * " + formatEntry(winner)));
        JsonNode ranking = answer.path("ranking");
        if (ranking.size() > winners.size()) {
            lines.add(texts.text("report.ranking"));
            for (int i = 0; i < ranking.size(); i++) {
                lines.add(String.format("%4d. %s", i + 1, formatEntry(ranking.get(i))));
            }
        }
        return String.join(System.lineSeparator(), lines);
    }

    private String formatEntry(JsonNode entry) {
        return formatEntry(safeText(entry, "name"), entry);
    }

    private String formatEntry(String name, JsonNode entry) {
        return texts.text(
                "report.ranked",
                name,
                money(entry, "total"),
                entry.path("count").asLong());
    }

    private String formatPeriod(JsonNode period) {
        String month = safeText(period, "month");
        return formatEntry(month.isEmpty() ? texts.day(safeText(period, "date")) : texts.month(month), period);
    }

    private static String safeText(JsonNode object, String field) {
        return SafeText.of(object.path(field).asText(""));
    }

    private String money(JsonNode object, String field) {
        return texts.money(object.path(field).asText());
    }

    /** Returns one line for each element or, if there is none, the message with this key. */
    private String lines(JsonNode all, Function<JsonNode, String> line, String noneKey) {
        return all.isEmpty() ? texts.text(noneKey) : lines(all.valueStream().map(line));
    }

    private static String lines(Stream<String> lines) {
        return lines.collect(Collectors.joining(System.lineSeparator())).stripTrailing();
    }

    /** Returns one line for each import. */
    public String imports(JsonNode answer) {
        return lines(answer.path("imports"), this::importLine, "imports.none");
    }

    private String importLine(JsonNode one) {
        return texts.text(
                "imports.line",
                safeText(one, "id"),
                safeText(one, "file"),
                texts.day(safeText(one, "at")).replaceFirst("T(..:..).*", " $1 UTC"),
                one.path("count").asLong(),
                money(one, "total"),
                one.path("voided").asBoolean() ? " " + texts.text("list.void") : "");
    }

    /** Returns one sale with all its details. */
    public String sale(JsonNode sale) {
        return Stream.of("product", "customer", "payment", "note")
                .filter(sale::hasNonNull)
                .map(field -> "  " + safeText(sale, field))
                .collect(Collectors.joining("", saleLine(sale), ""));
    }

    /** Returns one line for each sale of a page. */
    public String sales(JsonNode page) {
        String sales = lines(page.path("sales"), this::saleLine, "report.empty");
        return page.hasNonNull("next")
                ? sales + System.lineSeparator() + texts.text("list.more", safeText(page, "next"))
                : sales;
    }

    private String saleLine(JsonNode sale) {
        return String.format(
                "%s  %14s  %-20s  %s  %s%s",
                texts.day(safeText(sale, "date")),
                money(sale, "amount"),
                safeText(sale, "store"),
                safeText(sale, "seller"),
                safeText(sale, "id"),
                sale.path("voided").asBoolean() ? "  " + texts.text("list.void") : "");
    }

    /** Returns one line for each entry of the audit trail. */
    public String audit(JsonNode page) {
        return lines(page.path("audit").valueStream().map(ReportView::auditLine));
    }

    private static String auditLine(JsonNode line) {
        return String.format(
                "%s  %-18s %-38s %s  %s",
                safeText(line, "at"),
                safeText(line, "what"),
                safeText(line, "subject"),
                safeText(line, "by"),
                safeText(line, "reason"));
    }

    /** Returns one line for each node. */
    public String status(List<NodeStatus> views) {
        return lines(views.stream()
                .map(view -> view.answered()
                        ? formatNode(view)
                        : texts.text("status.silent", view.address(), view.trouble())));
    }

    private String formatNode(NodeStatus view) {
        JsonNode cluster = view.cluster();
        String self = SafeText.of(cluster.path("self").asText("?"));
        String leader = SafeText.of(cluster.path("leader").asText("null"));
        boolean leads = self.equals(leader);
        String role = leader.equals("null")
                ? texts.text("status.leaderless")
                : leads ? texts.text("status.leads") : texts.text("status.follows", leader);
        String serving = texts.text(cluster.path("serving").asBoolean() ? "status.serving" : "status.not-serving");
        return texts.text(
                        "status.node",
                        view.address(),
                        self,
                        role,
                        cluster.path("term").asLong() > 0
                                ? String.valueOf(cluster.path("term").asLong())
                                : texts.text("status.unknown"),
                        leads ? serving : "")
                + formatHealth(cluster, self);
    }

    /**
     * Formats a node's replication lag, certificate expiry and problems. Nodes of older releases omit some of these.
     */
    private String formatHealth(JsonNode cluster, String self) {
        StringBuilder text = new StringBuilder();
        for (JsonNode node : cluster.path("nodes")) {
            if (node.path("id").asText().equals(self) && node.has("lag")) {
                JsonNode lag = node.path("lag");
                text.append(lag.isNumber() ? texts.text("status.lag", lag.asText()) : texts.text("status.lag-unknown"));
            }
        }
        JsonNode end = cluster.path("certificateEnd");
        if (end.isTextual()) {
            text.append(
                    texts.text("status.certificate", SafeText.of(end.asText().split("T", 2)[0])));
        }
        for (String problem : List.of("noVote", "trouble")) {
            if (cluster.path(problem).isTextual()) {
                text.append(texts.text("status." + problem, safeText(cluster, problem)));
            }
        }
        return text.toString();
    }
}
