package dev.regente.sales.client.view;

import com.fasterxml.jackson.databind.JsonNode;
import dev.regente.sales.client.model.NodeStatus;
import dev.regente.sales.client.model.ReportQuery;
import dev.regente.sales.file.text.TextSanitizer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Formats the server's JSON responses as text for people: reports, lists of sales and imports, the audit trail, and the
 * status of the cluster.
 */
public record ReportView(LocalizedMessages texts) {

    /**
     * Formats a report. A ranking shows the winner (several in a tie), followed by the ranked list. A report by period,
     * payment method or customer shows one line for each. Any other report shows the number of sales and their total.
     */
    public String formatReport(ReportQuery.Kind kind, JsonNode answer) {
        if (kind.isRanking()) {
            return formatRanking(answer);
        }
        if (kind.isByPeriod()) {
            return joinLines(answer.path(answer.has("months") ? "months" : "days"), this::formatPeriod, "report.empty");
        }
        if (kind.isByPaymentOrCustomer()) {
            return joinLines(answer.path(kind.externalName()), this::formatEntry, "report.empty");
        }
        long count = answer.path("count").asLong();
        if (count == 0) {
            return texts.formatMessage("report.empty");
        }
        String total = texts.formatMessage("report.total", count, formatMoney(answer, "total"));
        String name = readSafeText(answer, "name");
        return name.isEmpty() ? total : name + ": " + total;
    }

    private String formatRanking(JsonNode answer) {
        JsonNode winners = answer.path("winners");
        if (winners.isEmpty()) {
            return texts.formatMessage("report.empty");
        }
        List<String> lines = new ArrayList<>();
        lines.add(texts.formatMessage(winners.size() > 1 ? "report.tie" : "report.winner"));
        winners.forEach(winner -> lines.add("  * " + formatEntry(winner)));
        JsonNode ranking = answer.path("ranking");
        if (ranking.size() > winners.size()) {
            lines.add(texts.formatMessage("report.ranking"));
            for (int i = 0; i < ranking.size(); i++) {
                lines.add(String.format("%4d. %s", i + 1, formatEntry(ranking.get(i))));
            }
        }
        return String.join(System.lineSeparator(), lines);
    }

    private String formatEntry(JsonNode entry) {
        return formatEntry(readSafeText(entry, "name"), entry);
    }

    private String formatEntry(String name, JsonNode entry) {
        return texts.formatMessage(
                "report.ranked",
                name,
                formatMoney(entry, "total"),
                entry.path("count").asLong());
    }

    private String formatPeriod(JsonNode period) {
        String month = readSafeText(period, "month");
        return formatEntry(
                month.isEmpty() ? texts.formatDate(readSafeText(period, "date")) : texts.formatMonth(month), period);
    }

    private static String readSafeText(JsonNode object, String field) {
        return TextSanitizer.sanitize(object.path(field).asText(""));
    }

    private String formatMoney(JsonNode object, String field) {
        return texts.formatMoney(object.path(field).asText());
    }

    /** Formats each element as one line. If there are no elements, returns the message with the key {@code noneKey}. */
    private String joinLines(JsonNode all, Function<JsonNode, String> line, String noneKey) {
        return all.isEmpty()
                ? texts.formatMessage(noneKey)
                : joinLines(all.valueStream().map(line));
    }

    private static String joinLines(Stream<String> lines) {
        return lines.collect(Collectors.joining(System.lineSeparator())).stripTrailing();
    }

    /** Formats the list of imports, with one line for each import. */
    public String formatImports(JsonNode answer) {
        return joinLines(answer.path("imports"), this::formatImportLine, "imports.none");
    }

    private String formatImportLine(JsonNode one) {
        return texts.formatMessage(
                "imports.line",
                readSafeText(one, "id"),
                readSafeText(one, "file"),
                texts.formatDate(readSafeText(one, "at")).replaceFirst("T(..:..).*", " $1 UTC"),
                one.path("count").asLong(),
                formatMoney(one, "total"),
                one.path("voided").asBoolean() ? " " + texts.formatMessage("list.void") : "");
    }

    /** Formats one sale with all its details. */
    public String formatSale(JsonNode sale) {
        return Stream.of("product", "customer", "payment", "note")
                .filter(sale::hasNonNull)
                .map(field -> "  " + readSafeText(sale, field))
                .collect(Collectors.joining("", formatSaleLine(sale), ""));
    }

    /** Formats a page of sales, with one line for each sale. */
    public String formatSales(JsonNode page) {
        String sales = joinLines(page.path("sales"), this::formatSaleLine, "report.empty");
        return page.hasNonNull("next")
                ? sales + System.lineSeparator() + texts.formatMessage("list.more", readSafeText(page, "next"))
                : sales;
    }

    private String formatSaleLine(JsonNode sale) {
        return String.format(
                "%s  %14s  %-20s  %s  %s%s",
                texts.formatDate(readSafeText(sale, "date")),
                formatMoney(sale, "amount"),
                readSafeText(sale, "store"),
                readSafeText(sale, "seller"),
                readSafeText(sale, "id"),
                sale.path("voided").asBoolean() ? "  " + texts.formatMessage("list.void") : "");
    }

    /** Formats the audit trail, with one line for each entry. */
    public String formatAuditTrail(JsonNode page) {
        return joinLines(page.path("audit").valueStream().map(ReportView::formatAuditLine));
    }

    private static String formatAuditLine(JsonNode line) {
        return String.format(
                "%s  %-18s %-38s %s  %s",
                readSafeText(line, "at"),
                readSafeText(line, "what"),
                readSafeText(line, "subject"),
                readSafeText(line, "by"),
                readSafeText(line, "reason"));
    }

    /** Formats the status of the cluster, with one line for each node. */
    public String formatStatus(List<NodeStatus> views) {
        return joinLines(views.stream()
                .map(view -> view.hasResponded()
                        ? formatNode(view)
                        : texts.formatMessage("status.silent", view.address(), view.trouble())));
    }

    private String formatNode(NodeStatus view) {
        JsonNode cluster = view.cluster();
        String self = TextSanitizer.sanitize(cluster.path("self").asText("?"));
        String leader = TextSanitizer.sanitize(cluster.path("leader").asText("null"));
        boolean leads = self.equals(leader);
        String role = leader.equals("null")
                ? texts.formatMessage("status.leaderless")
                : leads ? texts.formatMessage("status.leads") : texts.formatMessage("status.follows", leader);
        String serving =
                texts.formatMessage(cluster.path("serving").asBoolean() ? "status.serving" : "status.not-serving");
        return texts.formatMessage(
                        "status.node",
                        view.address(),
                        self,
                        role,
                        cluster.path("term").asLong() > 0
                                ? String.valueOf(cluster.path("term").asLong())
                                : texts.formatMessage("status.unknown"),
                        leads ? serving : "")
                + formatHealth(cluster, self);
    }

    /** Formats a node's replication lag, certificate expiry and problems. */
    private String formatHealth(JsonNode cluster, String self) {
        StringBuilder text = new StringBuilder();
        for (JsonNode node : cluster.path("nodes")) {
            if (node.path("id").asText().equals(self) && node.has("lag")) {
                JsonNode lag = node.path("lag");
                text.append(
                        lag.isNumber()
                                ? texts.formatMessage("status.lag", lag.asText())
                                : texts.formatMessage("status.lag-unknown"));
            }
        }
        JsonNode end = cluster.path("certificateEnd");
        if (end.isTextual()) {
            text.append(texts.formatMessage(
                    "status.certificate", TextSanitizer.sanitize(end.asText().split("T", 2)[0])));
        }
        if (cluster.path("hearsay").asBoolean()) {
            text.append(texts.formatMessage("status.hearsay"));
        }
        for (String problem : List.of("noVote", "trouble")) {
            if (cluster.path(problem).isTextual()) {
                text.append(texts.formatMessage("status." + problem, readSafeText(cluster, problem)));
            }
        }
        return text.toString();
    }
}
