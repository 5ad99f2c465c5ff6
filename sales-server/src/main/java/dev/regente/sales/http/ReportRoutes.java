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
import java.util.stream.Stream;

/** {@code GET /api/reports/...}: totals for managers. */
record ReportRoutes(Api api) {
    private static final int MAX_SPANS = 4000;
    private static final int MAX_LINES = 100;

    private static final Map<String, SalesView.Of> FILTERS =
            Map.of("seller", SalesView.Of.SELLER, "store", SalesView.Of.STORE, "chain", SalesView.Of.CHAIN);

    /** The seller, store or chain to which a report is limited, or the whole network; and the period. */
    private record Subject(SalesView.Of of, String id, Period period) {
        /** @param filters the parameters by which this report can be limited, besides the period */
        static Subject of(Exchange exchange, String... filters) {
            Query query = Query.of(
                    exchange,
                    Stream.concat(Stream.of(filters), Stream.of("from", "to")).toArray(String[]::new));
            List<String> given = Stream.of(filters)
                    .filter(name -> query.optional(name).isPresent())
                    .toList();
            if (given.size() > 1) {
                throw Problem.of(
                        400, "two-filters", "give one of seller, store and chain, or none for the whole network");
            }
            return given.isEmpty()
                    ? new Subject(SalesView.Of.NETWORK, "", query.period())
                    : new Subject(FILTERS.get(given.get(0)), query.text(given.get(0)), query.period());
        }

        /** This subject with the id under which its totals are stored; throws 404 if there is no such subject. */
        Subject foundIn(SalesView view) {
            nameOf(view, of, id);
            return new Subject(of, totalsKey(of, id), period);
        }
    }

    /** The routes by their names below {@code /api/reports/}. */
    Map<String, Routing.Call> byName() {
        Map<String, Routing.Call> calls = new LinkedHashMap<>();
        calls.put("seller", totalOf("cpf", SalesView.Of.SELLER));
        calls.put("store", totalOf("store", SalesView.Of.STORE));
        calls.put("chain", totalOf("chain", SalesView.Of.CHAIN));
        calls.put("network", withTotal((view, all) -> Json.object()));
        calls.put("best-seller", withTotal(ReportRoutes::bestSellers, "store", "chain"));
        calls.put("best-store", withTotal((view, all) -> withWinners(view.stores(all.period()))));
        calls.put("best-chain", withTotal((view, all) -> withWinners(view.chains(all.period()))));
        calls.put("by-day", exchange -> totalsOverTime(exchange, "days", "date", false));
        calls.put("by-month", exchange -> totalsOverTime(exchange, "months", "month", true));
        calls.put("payments", breakdown("payments", SalesView.By.PAYMENT));
        calls.put("customers", breakdown("customers", SalesView.By.CUSTOMER));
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

    /** A report with the total of its subject, after the details. */
    private Routing.Call withTotal(BiFunction<SalesView, Subject, ObjectNode> details, String... filters) {
        return exchange -> {
            Subject asked = Subject.of(exchange, filters);
            return report(exchange, view -> {
                Subject found = asked.foundIn(view);
                SalesView.Total total = view.total(found.of(), found.id(), found.period());
                return Json.total(details.apply(view, found), found.period(), total);
            });
        };
    }

    /** The totals by payment method or by customer, of the sales that have one; the highest hundred. */
    private Routing.Call breakdown(String list, SalesView.By by) {
        BiFunction<SalesView, Subject, ObjectNode> lines = (view, subject) -> Json.list(
                list,
                view.totalsBy(by, subject.of(), subject.id(), subject.period(), MAX_LINES),
                each -> Json.total(Json.object().put("name", each.name()), each.total()));
        return withTotal(lines, "seller", "store", "chain");
    }

    /** The totals by day or month, of one seller, store or chain or of the whole network. */
    private CompletionStage<Reply> totalsOverTime(Exchange exchange, String list, String span, boolean byMonth) {
        Subject subject = Subject.of(exchange, "seller", "store", "chain");
        Period period = byMonth ? wholeMonths(subject.period()) : subject.period();
        return report(exchange, view -> {
            List<SalesView.Spanned> found =
                    view.spans(subject.of(), subject.foundIn(view).id(), period, byMonth);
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

    private static ObjectNode bestSellers(SalesView view, Subject subject) {
        return withWinners(view.sellers(subject.of(), subject.id(), subject.period()));
    }

    /** A ranking, with its winners: the first and all with the same total. */
    private static ObjectNode withWinners(List<SalesView.Ranked> ranking) {
        List<SalesView.Ranked> winners = ranking.stream()
                .filter(r -> r.total().cents() == ranking.get(0).total().cents())
                .toList();
        return Json.list("winners", winners, Json::ranked).setAll(Json.list("ranking", ranking, Json::ranked));
    }
}
