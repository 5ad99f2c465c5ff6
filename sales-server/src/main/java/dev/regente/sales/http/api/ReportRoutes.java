package dev.regente.sales.http.api;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.regente.sales.database.SalesView;
import dev.regente.sales.domain.Cpf;
import dev.regente.sales.domain.Period;
import dev.regente.sales.domain.Role;
import dev.regente.sales.http.exchange.Exchange;
import dev.regente.sales.http.exchange.Json;
import dev.regente.sales.http.exchange.Problem;
import dev.regente.sales.http.exchange.QueryParameters;
import dev.regente.sales.http.exchange.Reply;
import dev.regente.sales.http.routing.CoordinatorRouter;
import java.time.LocalDate;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;

/** {@code GET /api/reports/...}: totals for managers. */
public record ReportRoutes(SalesGateway api) {
    private static final int MAX_SPANS = 4000;
    private static final int MAX_LINES = 100;

    private static final Map<String, SalesView.Scope> FILTERS =
            Map.of("seller", SalesView.Scope.SELLER, "store", SalesView.Scope.STORE, "chain", SalesView.Scope.CHAIN);

    /** The seller, store or chain to which a report is limited, or the whole network; and the period. */
    private record Subject(SalesView.Scope of, String id, Period period) {
        /**
         * Parses the subject from the query. {@code filters} are the parameters that the report accepts in addition to
         * the period.
         */
        static Subject of(Exchange exchange, String... filters) {
            QueryParameters query = QueryParameters.of(
                    exchange,
                    Stream.concat(Stream.of(filters), Stream.of("from", "to")).toArray(String[]::new));
            List<String> given = Stream.of(filters)
                    .filter(name -> query.optional(name).isPresent())
                    .toList();
            if (given.size() > 1) {
                throw Problem.of(
                        400,
                        "two-filters",
                        "give at most one of the parameters seller, store and chain; without them"
                                + " the report covers all sales");
            }
            return given.isEmpty()
                    ? new Subject(SalesView.Scope.NETWORK, "", query.period())
                    : new Subject(FILTERS.get(given.get(0)), query.text(given.get(0)), query.period());
        }

        /** This subject with the id under which its totals are stored; throws 404 if there is no such subject. */
        Subject foundIn(SalesView view) {
            nameOf(view, of, id);
            return new Subject(of, totalsKey(of, id), period);
        }
    }

    /** Returns the routes by their names below {@code /api/reports/}. */
    public Map<String, CoordinatorRouter.Call> byName() {
        Map<String, CoordinatorRouter.Call> calls = new LinkedHashMap<>();
        calls.put("seller", totalOf("cpf", SalesView.Scope.SELLER));
        calls.put("store", totalOf("store", SalesView.Scope.STORE));
        calls.put("chain", totalOf("chain", SalesView.Scope.CHAIN));
        calls.put("network", withTotal((view, all) -> Json.object()));
        calls.put("best-seller", withTotal(ReportRoutes::bestSellers, "store", "chain"));
        calls.put("best-store", withTotal((view, all) -> withWinners(view.stores(all.period()))));
        calls.put("best-chain", withTotal((view, all) -> withWinners(view.chains(all.period()))));
        calls.put("by-day", exchange -> totalsOverTime(exchange, "days", "date", false));
        calls.put("by-month", exchange -> totalsOverTime(exchange, "months", "month", true));
        calls.put("payments", breakdown("payments", SalesView.GroupBy.PAYMENT));
        calls.put("customers", breakdown("customers", SalesView.GroupBy.CUSTOMER));
        return calls;
    }

    /** Creates a report of the total of the seller, store or chain that the parameter names. */
    private CoordinatorRouter.Call totalOf(String parameter, SalesView.Scope of) {
        return exchange -> {
            QueryParameters query = QueryParameters.of(exchange, parameter, "from", "to");
            String id = query.text(parameter);
            Period period = query.period();
            return report(exchange, view -> {
                ObjectNode answer = Json.object().put(parameter, id).put("name", nameOf(view, of, id));
                return Json.total(answer, period, view.total(of, totalsKey(of, id), period));
            });
        };
    }

    /** Creates a report that consists of the given details and the total of its subject. */
    private CoordinatorRouter.Call withTotal(BiFunction<SalesView, Subject, ObjectNode> details, String... filters) {
        return exchange -> {
            Subject asked = Subject.of(exchange, filters);
            return report(exchange, view -> {
                Subject found = asked.foundIn(view);
                SalesView.Total total = view.total(found.of(), found.id(), found.period());
                return Json.total(details.apply(view, found), found.period(), total);
            });
        };
    }

    /**
     * Creates a report of the 100 highest totals by payment method or by customer. Sales without that field are left
     * out.
     */
    private CoordinatorRouter.Call breakdown(String list, SalesView.GroupBy by) {
        BiFunction<SalesView, Subject, ObjectNode> lines = (view, subject) -> Json.list(
                list,
                view.totalsBy(by, subject.of(), subject.id(), subject.period(), MAX_LINES),
                each -> Json.total(Json.object().put("name", each.name()), each.total()));
        return withTotal(lines, "seller", "store", "chain");
    }

    /** Returns the totals by day or month, of one seller, store or chain or of the whole network. */
    private CompletionStage<Reply> totalsOverTime(Exchange exchange, String list, String span, boolean byMonth) {
        Subject subject = Subject.of(exchange, "seller", "store", "chain");
        Period period = byMonth ? wholeMonths(subject.period()) : subject.period();
        return report(exchange, view -> {
            List<SalesView.PeriodTotal> found =
                    view.spans(subject.of(), subject.foundIn(view).id(), period, byMonth);
            if (found.size() > MAX_SPANS) {
                throw Problem.of(
                        400,
                        "period-too-long",
                        "the report would have more than " + MAX_SPANS
                                + " rows; choose a shorter period, or the report by month");
            }
            long count = 0;
            long cents = 0;
            ObjectNode answer = Json.object();
            ArrayNode lines = answer.putArray(list);
            for (SalesView.PeriodTotal spanned : found) {
                count += spanned.total().count();
                cents += spanned.total().cents();
                lines.add(Json.total(Json.object().put(span, spanned.span()), spanned.total()));
            }
            return Json.total(answer, period, new SalesView.Total(count, cents));
        });
    }

    private static Period wholeMonths(Period period) {
        LocalDate to = period.to();
        return new Period(period.from().withDayOfMonth(1), to.withDayOfMonth(to.lengthOfMonth()));
    }

    private CompletionStage<Reply> report(Exchange exchange, Function<SalesView, ObjectNode> query) {
        return api.readAsManager(exchange, "see reports", view -> Reply.ok(query.apply(view)));
    }

    /** Returns the key under which the totals of a seller, store or chain are stored. */
    private static String totalsKey(SalesView.Scope of, String id) {
        return of == SalesView.Scope.SELLER ? Cpf.parse(id).digits() : id;
    }

    /** Returns the name of a report's subject; throws 404 if there is none, as a mistyped id does not mean no sales. */
    private static String nameOf(SalesView view, SalesView.Scope of, String id) {
        return switch (of) {
            case NETWORK -> "";
            case CHAIN ->
                view.chain(id)
                        .orElseThrow(() -> Problem.of(404, "unknown-chain", "there is no chain with this id"))
                        .name();
            case STORE ->
                view.store(id)
                        .orElseThrow(() -> Problem.of(404, "unknown-store", "there is no store with this id"))
                        .name();
            case SELLER ->
                view.user(Cpf.parse(id))
                        .filter(user -> user.role() == Role.SELLER)
                        .orElseThrow(() -> Problem.of(404, "unknown-user", "there is no seller with this CPF"))
                        .name();
        };
    }

    private static ObjectNode bestSellers(SalesView view, Subject subject) {
        return withWinners(view.sellers(subject.of(), subject.id(), subject.period()));
    }

    /** Returns a ranking, with its winners: the first and all with the same total. */
    private static ObjectNode withWinners(List<SalesView.RankingRow> ranking) {
        List<SalesView.RankingRow> winners = ranking.stream()
                .filter(r -> r.total().cents() == ranking.get(0).total().cents())
                .toList();
        return Json.list("winners", winners, Json::ranked).setAll(Json.list("ranking", ranking, Json::ranked));
    }
}
