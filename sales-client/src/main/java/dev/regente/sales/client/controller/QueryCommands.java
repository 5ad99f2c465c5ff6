package dev.regente.sales.client.controller;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.regente.sales.client.model.NodeStatus;
import dev.regente.sales.client.model.ReportQuery;
import dev.regente.sales.client.model.SalesException;
import dev.regente.sales.client.model.SalesQuery;
import dev.regente.sales.client.view.ReportView;
import dev.regente.sales.file.text.TextSanitizer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands that change nothing: reports, lists of sales, the audit trail, and the state of the cluster. */
public final class QueryCommands {
    private QueryCommands() {}

    /** The options that select sales by seller, store, chain and period. */
    static class SelectionOptions {
        @Option(
                names = "--cpf",
                paramLabel = "CPF",
                converter = OptionConverters.CpfConverter.class,
                description = "The seller.")
        private String cpf;

        @Option(names = "--store", paramLabel = "ID", description = "The store, as listed by 'stores'.")
        private String store;

        @Option(names = "--chain", paramLabel = "ID", description = "The chain, as listed by 'chains'.")
        private String chain;

        @Option(
                names = "--from",
                paramLabel = "DAY",
                converter = OptionConverters.DateConverter.class,
                description = "First day of the period, like 31/01/2023 or 2023-01-31.")
        private String from;

        @Option(
                names = "--to",
                paramLabel = "DAY",
                converter = OptionConverters.DateConverter.class,
                description = "Last day of the period, inclusive.")
        private String to;
    }

    /** The options that select sales for a list or an export: those of {@link SelectionOptions}, and also {@code --voided}. */
    static final class ListFilterOptions {
        @Mixin
        private SelectionOptions selection;

        @Option(
                names = "--voided",
                arity = "1",
                paramLabel = "true|false",
                description = "Select only voided sales (true), or only sales that are not voided (false).")
        private Boolean voided;

        SalesQuery toQuery(int limit, String after) {
            return new SalesQuery(
                    selection.from,
                    selection.to,
                    selection.cpf,
                    selection.store,
                    selection.chain,
                    voided,
                    limit,
                    after);
        }
    }

    @Command(name = "report", description = "Show totals and rankings.")
    public static final class Report extends SalesAction {
        @Parameters(
                paramLabel = "REPORT",
                description = {
                    "seller: the total of the seller in --cpf.",
                    "store: the total of the store in --store.",
                    "chain: the total of the chain in --chain.",
                    "network: the total of all chains.",
                    "best-seller, best-store, best-chain: who sold most.",
                    "by-day, by-month: a total for each day or month.",
                    "payments: a total for each payment method.",
                    "customers: the totals by customer."
                })
        private ReportQuery.Kind kind;

        @Mixin
        private SelectionOptions selection;

        @Override
        protected void run() throws SalesException {
            validateFilters();
            JsonNode answer = options()
                    .createLoggedInClient()
                    .fetchReport(new ReportQuery(
                            kind, selection.cpf, selection.store, selection.chain, selection.from, selection.to));
            print(answer, new ReportView(texts()).formatReport(kind, answer));
        }

        /**
         * Rejects filters that the chosen report would ignore, because users would wrongly assume that the totals are
         * filtered. Also rejects a report on one seller, store or chain if the option that names it is missing.
         */
        private void validateFilters() {
            List<String> given = new ArrayList<>();
            given.add(selection.cpf == null ? "" : "--cpf");
            given.add(selection.store == null ? "" : "--store");
            given.add(selection.chain == null ? "" : "--chain");
            given.removeIf(String::isEmpty);
            String needed = switch (kind) {
                case SELLER -> "--cpf";
                case STORE -> "--store";
                case CHAIN -> "--chain";
                default -> "";
            };
            if (!needed.isEmpty() && !given.remove(needed)) {
                throw usageError(kind.externalName() + " needs " + needed);
            }
            boolean takesOne = kind.isByPeriod()
                    || kind.isByPaymentOrCustomer()
                    || (kind == ReportQuery.Kind.BEST_SELLER && selection.cpf == null);
            if (given.size() > (takesOne ? 1 : 0)) {
                throw usageError(kind.externalName() + " does not take " + String.join(" with ", given));
            }
        }
    }

    /** Lists sales page by page: all sales for managers, and only their own for sellers. */
    @Command(name = "list", description = "List sales, the latest first.")
    public static final class ListSales extends SalesAction {
        @Mixin
        private ListFilterOptions filter;

        @Option(names = "--limit", paramLabel = "N", description = "How many entries to show, 1 to 500 (default: 50).")
        private int limit = 50;

        @Option(
                names = "--after",
                paramLabel = "PLACE",
                description = "Show the next page. Use the value printed at the end of the previous page.")
        private String after;

        @Override
        protected void run() throws SalesException {
            JsonNode page = options().createLoggedInClient().fetchSales(filter.toQuery(limit, after));
            print(page, new ReportView(texts()).formatSales(page));
        }
    }

    /** Lists the entries of the audit trail, newest first. */
    @Command(name = "audit", description = "Show the audit trail (managers only).")
    public static final class Audit extends SalesAction {
        @Option(names = "--limit", paramLabel = "N", description = "How many entries to show, 1 to 500 (default: 50).")
        private int limit = 50;

        @Override
        protected void run() throws SalesException {
            JsonNode page = options().createLoggedInClient().fetchAuditTrail(limit);
            print(page, new ReportView(texts()).formatAuditTrail(page));
        }
    }

    /** Shows each node's state, including the node that it regards as the coordinator. This command needs no login. */
    @Command(name = "status", description = "Show the state of each node, and which one coordinates.")
    public static final class Status extends SalesAction {
        @Option(
                names = "--check",
                description =
                        "Exit with 1 if no coordinator is serving, if a voter that answers gets nothing from it, or if the nodes differ in their currency or time zone; for scripts and monitors.")
        private boolean check;

        private final ArrayNode nodes = JsonNodeFactory.instance.arrayNode();

        @Override
        protected void run() throws SalesException {
            long beginNanos = System.nanoTime();
            List<NodeStatus> views = options().newClient().fetchStatus();
            if (views.stream().noneMatch(NodeStatus::hasResponded)) {
                String tried = views.stream()
                        .map(view -> view.address() + ": " + view.trouble())
                        .collect(Collectors.joining("; "));
                long waitedMillis =
                        Duration.ofNanos(System.nanoTime() - beginNanos).toMillis();
                throw SalesException.notDone(SalesException.Kind.NO_NODE, tried, waitedMillis + " ms");
            }
            for (NodeStatus view : views) {
                ObjectNode node =
                        nodes.addObject().put("address", view.address().toString());
                node.set("cluster", view.cluster());
                node.put("trouble", view.trouble());
            }
            String text = new ReportView(texts()).formatStatus(views);
            List<NodeStatus> answered =
                    views.stream().filter(NodeStatus::hasResponded).toList();
            List<SalesException> differences = Stream.of("currency", "zone")
                    .flatMap(setting -> findDifference(answered, setting).stream())
                    .toList();
            for (SalesException difference : check ? List.<SalesException>of() : differences) {
                text += System.lineSeparator() + texts().formatReason(difference);
            }
            Optional<SalesException> problem = check
                    ? findProblem(answered, views.size())
                            .or(() -> differences.stream().findFirst())
                    : Optional.empty();
            if (problem.isPresent()) {
                if (!options().isJsonOutput()) {
                    printLine(out(), text);
                }
                throw problem.get();
            }
            print(newJsonObject().set("nodes", nodes), text);
        }

        private static Optional<SalesException> findProblem(List<NodeStatus> answered, int asked) {
            Optional<NodeStatus> coordinator = answered.stream()
                    .filter(view -> view.cluster().path("serving").asBoolean())
                    .findFirst();
            if (coordinator.isEmpty()) {
                return Optional.of(SalesException.notDone(
                        SalesException.Kind.NO_COORDINATOR, String.valueOf(answered.size()), String.valueOf(asked)));
            }
            return answered.stream()
                    .filter(view -> isCutOffVoter(view.cluster()))
                    .findFirst()
                    .map(view -> SalesException.notDone(
                            SalesException.Kind.CUT_OFF, formatId(view), formatId(coordinator.get())));
        }

        private static Optional<SalesException> findDifference(List<NodeStatus> answered, String setting) {
            Map<String, String> byNode = new TreeMap<>();
            answered.forEach(view -> byNode.put(
                    formatId(view),
                    TextSanitizer.sanitize(view.cluster().path(setting).asText())));
            String values = byNode.entrySet().stream()
                    .map(node -> node.getKey() + "=" + node.getValue())
                    .collect(Collectors.joining(", "));
            return byNode.values().stream().distinct().count() > 1
                    ? Optional.of(SalesException.notDone(SalesException.Kind.SETTINGS_DIFFER, "--" + setting, values))
                    : Optional.empty();
        }

        private static String formatId(NodeStatus view) {
            return String.valueOf(view.cluster().path("self").asLong());
        }

        private static boolean isCutOffVoter(JsonNode cluster) {
            for (JsonNode node : cluster.path("nodes")) {
                if (node.path("id").equals(cluster.path("self"))
                        && !node.path("role").asText().equals("observer")) {
                    return cluster.path("hearsay").asBoolean() || !cluster.hasNonNull("leader");
                }
            }
            return false;
        }

        @Override
        void addJsonFields(ObjectNode problem) {
            if (!nodes.isEmpty()) {
                problem.set("nodes", nodes);
            }
        }
    }
}
