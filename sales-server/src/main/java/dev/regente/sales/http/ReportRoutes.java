package dev.regente.sales.http;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.regente.sales.database.SalesView;
import dev.regente.sales.domain.Cpf;
import dev.regente.sales.domain.Period;
import dev.regente.sales.domain.Role;
import java.time.LocalDate;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Function;

/** {@code GET /api/reports/...}: totals for managers. */
record ReportRoutes(Api api) {
    private static final int MAX_SPANS = 4000;
    private static final int MAX_LINES = 100;

    private static final Map<String, SalesView.Of> FILTERS =
            Map.of("seller", SalesView.Of.SELLER, "store", SalesView.Of.STORE, "chain", SalesView.Of.CHAIN);

    /** The seller, store or chain to which a report is limited, or the whole network. */
    private record Subject(SalesView.Of of, String id) {
        static Subject of(Query query) {
            List<String> filters = FILTERS.keySet().stream()
                    .filter(name -> query.optional(name).isPresent())
                    .toList();
            if (filters.size() > 1) {
                throw Problem.of(
                        400, "two-filters", "give one of seller, store and chain, or none for the whole network");
            }
            return filters.isEmpty()
                    ? new Subject(SalesView.Of.NETWORK, "")
                    : new Subject(FILTERS.get(filters.get(0)), query.text(filters.get(0)));
        }

        /** The key of its totals; throws 404 if there is no such subject. */
        String keyIn(SalesView view) {
            nameOf(view, of, id);
            return totalsKey(of, id);
        }
    }

    /** The routes by their names below {@code /api/reports/}. */
    Map<String, Routing.Call> byName() {
        Map<String, Routing.Call> calls = new LinkedHashMap<>();
        calls.put("seller", totalOf("cpf", SalesView.Of.SELLER));
        calls.put("store", totalOf("store", SalesView.Of.STORE));
        calls.put("chain", totalOf("chain", SalesView.Of.CHAIN));
        calls.put("network", this::network);
        calls.put("best-seller", this::bestSellers);
        calls.put("best-store", exchange -> ranking(exchange, SalesView::stores));
        calls.put("best-chain", exchange -> ranking(exchange, SalesView::chains));
        calls.put("by-day", exchange -> totalsOverTime(exchange, "days", "date", false));
        calls.put("by-month", exchange -> totalsOverTime(exchange, "months", "month", true));
        calls.put("payments", exchange -> breakdown(exchange, "payments", SalesView.By.PAYMENT));
        calls.put("customers", exchange -> breakdown(exchange, "customers", SalesView.By.CUSTOMER));
        return calls;
    }

    /** The total of the seller, store or chain that the parameter names. */
    private Routing.Call totalOf(String parameter, SalesView.Of of) {
        return exchange -> {
            Query query = Query.of(exchange, parameter, "from", "to");
            String id = query.text(parameter);
            Period period = query.period();
            return report(exchange, view -> {
                ObjectNode answer = Json.object().put(parameter, id).put("name", nameOf(view, of, id));
                return Json.total(answer, period, view.total(of, totalsKey(of, id), period));
            });
        };
    }

    private CompletionStage<Reply> network(Exchange exchange) {
        Period period = Query.of(exchange, "from", "to").period();
        return report(exchange, view -> Json.total(Json.object(), period, view.ofNetwork(period)));
    }

    /** The totals by payment method or by customer, of the sales that have one; the highest hundred. */
    private CompletionStage<Reply> breakdown(Exchange exchange, String list, SalesView.By by) {
        Query query = Query.of(exchange, "seller", "store", "chain", "from", "to");
        Subject subject = Subject.of(query);
        Period period = query.period();
        return report(exchange, view -> {
            String key = subject.keyIn(view);
            ObjectNode answer = Json.list(
                    list,
                    view.totalsBy(by, subject.of(), key, period, MAX_LINES),
                    each -> Json.total(Json.object().put("name", each.name()), each.total()));
            return Json.total(answer, period, view.total(subject.of(), key, period));
        });
    }

    /** The totals by day or month, of one seller, store or chain or of the whole network. */
    private CompletionStage<Reply> totalsOverTime(Exchange exchange, String list, String span, boolean byMonth) {
        Query query = Query.of(exchange, "seller", "store", "chain", "from", "to");
        Subject subject = Subject.of(query);
        Period period = byMonth ? wholeMonths(query.period()) : query.period();
        return report(exchange, view -> {
            List<SalesView.Spanned> found = view.spans(subject.of(), subject.keyIn(view), period, byMonth);
            if (found.size() > MAX_SPANS) {
                throw Problem.of(
                        400, "period-too-long", "more than " + MAX_SPANS + " lines: give a shorter period, or months");
            }
            long count = 0;
            long cents = 0;
            ObjectNode answer = Json.object();
            ArrayNode lines = answer.putArray(list);
            for (SalesView.Spanned spanned : found) {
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
        return api.readAsManager(exchange, "asks for totals", view -> Reply.ok(query.apply(view)));
    }

    /** The key under which the totals of a seller, store or chain are stored. */
    private static String totalsKey(SalesView.Of of, String id) {
        return of == SalesView.Of.SELLER ? Cpf.parse(id).digits() : id;
    }

    /** The name of a report's subject; throws 404 if there is none, as a mistyped id does not mean no sales. */
    private static String nameOf(SalesView view, SalesView.Of of, String id) {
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

    private CompletionStage<Reply> bestSellers(Exchange exchange) {
        Query query = Query.of(exchange, "store", "chain", "from", "to");
        Subject subject = Subject.of(query);
        Period period = query.period();
        return report(exchange, view -> {
            String key = subject.keyIn(view);
            return Json.total(
                    withWinners(view.sellers(subject.of(), key, period)),
                    period,
                    view.total(subject.of(), key, period));
        });
    }

    private CompletionStage<Reply> ranking(
            Exchange exchange, BiFunction<SalesView, Period, List<SalesView.Ranked>> of) {
        Period period = Query.of(exchange, "from", "to").period();
        return report(
                exchange, view -> Json.total(withWinners(of.apply(view, period)), period, view.ofNetwork(period)));
    }

    /** A ranking, with its winners: the first and all with the same total. */
    private static ObjectNode withWinners(List<SalesView.Ranked> ranking) {
        ObjectNode answer = Json.object();
        ArrayNode winners = answer.putArray("winners");
        ranking.stream()
                .filter(r -> r.total().cents() == ranking.get(0).total().cents())
                .forEach(r -> winners.add(Json.ranked(r)));
        ArrayNode all = answer.putArray("ranking");
        ranking.forEach(r -> all.add(Json.ranked(r)));
        return answer;
    }
}
