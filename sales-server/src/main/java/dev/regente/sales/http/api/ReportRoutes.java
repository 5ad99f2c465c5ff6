package dev.regente.sales.http.api;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.regente.sales.database.SalesView;
import dev.regente.sales.database.ScannedRankings;
import dev.regente.sales.domain.Cpf;
import dev.regente.sales.domain.Period;
import dev.regente.sales.domain.Role;
import dev.regente.sales.http.exchange.ClientExchange;
import dev.regente.sales.http.exchange.Problem;
import dev.regente.sales.http.exchange.QueryParameters;
import dev.regente.sales.http.exchange.Reply;
import dev.regente.sales.http.exchange.ResponseJson;
import dev.regente.sales.http.routing.CoordinatorRouter;
import java.time.LocalDate;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;

/** The routes below {@code /api/reports/}, which give managers totals and rankings of sales. */
public record ReportRoutes(SalesGateway api, ScannedRankings rankings) {
    private static final String ACTION = "see reports";
    private static final int MAX_SPANS = 4000;
    private static final int MAX_LINES = 100;

    private static final Map<String, SalesView.Scope> FILTERS =
            Map.of("seller", SalesView.Scope.SELLER, "store", SalesView.Scope.STORE, "chain", SalesView.Scope.CHAIN);

    /**
     * What a report covers: a period, and either one seller, store or chain, or the whole business.
     *
     * @param of whether the report is about a seller, a store, a chain or the whole business ({@code NETWORK})
     * @param id the id of the seller, store or chain; empty for the whole business
     */
    private record Subject(SalesView.Scope of, String id, Period period) {
        /**
         * Parses the subject from the query. {@code filters} are the parameters that the report accepts in addition to
         * the period.
         */
        static Subject parse(ClientExchange exchange, String... filters) {
            QueryParameters query = QueryParameters.of(
                    exchange,
                    Stream.concat(Stream.of(filters), Stream.of("from", "to")).toArray(String[]::new));
            List<String> given = Stream.of(filters)
                    .filter(name -> query.find(name).isPresent())
                    .toList();
            if (given.size() > 1) {
                throw Problem.of(
                        400,
                        "two-filters",
                        "give at most one of the parameters seller, store and chain; without them"
                                + " the report covers all sales");
            }
            return given.isEmpty()
                    ? new Subject(SalesView.Scope.NETWORK, "", query.parsePeriod())
                    : new Subject(FILTERS.get(given.get(0)), query.requireText(given.get(0)), query.parsePeriod());
        }

        /**
         * Returns a copy of this subject whose id is the key under which the database stores its totals; for a seller,
         * that is the CPF without punctuation. Fails with status 404 if the seller, store or chain does not exist.
         */
        Subject resolveId(SalesView view) {
            requireName(view, of, id);
            return new Subject(of, toTotalsKey(of, id), period);
        }

        ScannedRankings.Query groupBy(ScannedRankings.GroupBy field) {
            return new ScannedRankings.Query(field, of, id, period);
        }
    }

    /** Creates the route of each report. The key is the last part of the report's path, such as {@code best-seller}. */
    public Map<String, CoordinatorRouter.ReplyRoute> createRoutesByName() {
        Map<String, CoordinatorRouter.ReplyRoute> calls = new LinkedHashMap<>();
        calls.put("seller", createTotalReport("cpf", SalesView.Scope.SELLER));
        calls.put("store", createTotalReport("store", SalesView.Scope.STORE));
        calls.put("chain", createTotalReport("chain", SalesView.Scope.CHAIN));
        calls.put("network", createReportWithTotal((view, all) -> ResponseJson.newObject()));
        calls.put("best-seller", this::reportBestSellers);
        calls.put("best-store", createReportWithTotal((view, all) -> toRankingJson(view.rankStores(all.period()))));
        calls.put("best-chain", createReportWithTotal((view, all) -> toRankingJson(view.rankChains(all.period()))));
        calls.put("by-day", exchange -> reportTotalsOverTime(exchange, "days", "date", false));
        calls.put("by-month", exchange -> reportTotalsOverTime(exchange, "months", "month", true));
        calls.put("payments", createBreakdownReport("payments", ScannedRankings.GroupBy.PAYMENT));
        calls.put("customers", createBreakdownReport("customers", ScannedRankings.GroupBy.CUSTOMER));
        return calls;
    }

    /**
     * Creates a report of the total of one seller, store or chain, whose id is in the query parameter
     * {@code parameter}.
     */
    private CoordinatorRouter.ReplyRoute createTotalReport(String parameter, SalesView.Scope of) {
        return exchange -> {
            QueryParameters query = QueryParameters.of(exchange, parameter, "from", "to");
            String id = query.requireText(parameter);
            Period period = query.parsePeriod();
            return runReport(exchange, view -> {
                ObjectNode answer = ResponseJson.newObject().put(parameter, id).put("name", requireName(view, of, id));
                return ResponseJson.addTotal(answer, period, view.sumSales(of, toTotalsKey(of, id), period));
            });
        };
    }

    /**
     * Creates the route of a report. Its response is the JSON that {@code details} returns, with the total of the
     * requested {@link Subject} added.
     */
    private CoordinatorRouter.ReplyRoute createReportWithTotal(BiFunction<SalesView, Subject, ObjectNode> details) {
        return exchange -> api.readAsManager(exchange, ACTION, withTotal(Subject.parse(exchange), details));
    }

    private static Function<SalesView, Reply> withTotal(
            Subject asked, BiFunction<SalesView, Subject, ObjectNode> details) {
        return view -> {
            Subject found = asked.resolveId(view);
            SalesView.Total total = view.sumSales(found.of(), found.id(), found.period());
            return Reply.ok(ResponseJson.addTotal(details.apply(view, found), found.period(), total));
        };
    }

    /**
     * Creates the route of a report that groups sales by payment method or by customer, and lists the 100 groups with
     * the highest totals. Sales that lack the field by which they are grouped are left out.
     */
    private CoordinatorRouter.ReplyRoute createBreakdownReport(String list, ScannedRankings.GroupBy by) {
        BiFunction<SalesView, Subject, ObjectNode> lines = (view, subject) -> ResponseJson.createObjectWithList(
                list,
                rankings.rank(view, subject.groupBy(by), MAX_LINES),
                each -> ResponseJson.addTotal(ResponseJson.newObject().put("name", each.name()), each.total()));
        return exchange -> api.scanAsManager(
                exchange, ACTION, withTotal(Subject.parse(exchange, "seller", "store", "chain"), lines));
    }

    /**
     * Responds with the total of each day or month, for one seller, store or chain, or for the whole business.
     *
     * @param list the name of the JSON array that contains the rows
     * @param span the name of the JSON field that contains a row's day or month
     */
    private CompletionStage<Reply> reportTotalsOverTime(
            ClientExchange exchange, String list, String span, boolean byMonth) {
        Subject subject = Subject.parse(exchange, "seller", "store", "chain");
        Period period = byMonth ? extendToWholeMonths(subject.period()) : subject.period();
        return runReport(exchange, view -> {
            List<SalesView.PeriodTotal> found =
                    view.sumByDayOrMonth(subject.of(), subject.resolveId(view).id(), period, byMonth);
            if (found.size() > MAX_SPANS) {
                throw Problem.of(
                        400,
                        "period-too-long",
                        "the report would have more than " + MAX_SPANS
                                + " rows; choose a shorter period, or the report by month");
            }
            long count = 0;
            long cents = 0;
            ObjectNode answer = ResponseJson.newObject();
            ArrayNode lines = answer.putArray(list);
            for (SalesView.PeriodTotal spanned : found) {
                count += spanned.total().count();
                cents += spanned.total().cents();
                lines.add(ResponseJson.addTotal(ResponseJson.newObject().put(span, spanned.span()), spanned.total()));
            }
            return ResponseJson.addTotal(answer, period, new SalesView.Total(count, cents));
        });
    }

    private static Period extendToWholeMonths(Period period) {
        LocalDate to = period.to();
        return new Period(period.from().withDayOfMonth(1), to.withDayOfMonth(to.lengthOfMonth()));
    }

    private CompletionStage<Reply> runReport(ClientExchange exchange, Function<SalesView, ObjectNode> query) {
        return api.readAsManager(exchange, ACTION, view -> Reply.ok(query.apply(view)));
    }

    /** Returns the key under which the totals of a seller, store or chain are stored. */
    private static String toTotalsKey(SalesView.Scope of, String id) {
        return of == SalesView.Scope.SELLER ? Cpf.parse(id).digits() : id;
    }

    /**
     * Returns the name of a seller, store or chain. Fails with status 404 if it does not exist, because a mistyped id
     * must not look like a total of zero.
     */
    private static String requireName(SalesView view, SalesView.Scope of, String id) {
        return switch (of) {
            case NETWORK -> "";
            case CHAIN ->
                view.findChain(id)
                        .orElseThrow(() -> Problem.of(404, "unknown-chain", "there is no chain with this id"))
                        .name();
            case STORE ->
                view.findStore(id)
                        .orElseThrow(() -> Problem.of(404, "unknown-store", "there is no store with this id"))
                        .name();
            case SELLER ->
                view.findUser(Cpf.parse(id))
                        .filter(user -> user.role() == Role.SELLER)
                        .orElseThrow(() -> Problem.of(404, "unknown-user", "there is no seller with this CPF"))
                        .name();
        };
    }

    /** Ranks the sellers. The running totals have their sums only for the whole business. */
    private CompletionStage<Reply> reportBestSellers(ClientExchange exchange) {
        Subject asked = Subject.parse(exchange, "store", "chain");
        return asked.of() == SalesView.Scope.NETWORK
                ? api.readAsManager(
                        exchange,
                        ACTION,
                        withTotal(asked, (view, all) -> toRankingJson(view.rankSellers(all.period()))))
                : api.scanAsManager(exchange, ACTION, withTotal(asked, this::rankSellersByScanning));
    }

    private ObjectNode rankSellersByScanning(SalesView view, Subject subject) {
        return toRankingJson(rankings.rank(view, subject.groupBy(ScannedRankings.GroupBy.SELLER), Integer.MAX_VALUE));
    }

    /** Converts a ranking to JSON, and adds its winners: the first row and all rows with the same total. */
    private static ObjectNode toRankingJson(List<SalesView.RankingRow> ranking) {
        List<SalesView.RankingRow> winners = ranking.stream()
                .filter(r -> r.total().cents() == ranking.get(0).total().cents())
                .toList();
        return ResponseJson.createObjectWithList("winners", winners, ResponseJson::fromRankingRow)
                .setAll(ResponseJson.createObjectWithList("ranking", ranking, ResponseJson::fromRankingRow));
    }
}
