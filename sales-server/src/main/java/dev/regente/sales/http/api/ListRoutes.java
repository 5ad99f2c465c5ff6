package dev.regente.sales.http.api;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.regente.sales.database.SaleFilter;
import dev.regente.sales.database.SalesView;
import dev.regente.sales.domain.Cents;
import dev.regente.sales.domain.Cpf;
import dev.regente.sales.domain.InputValidation;
import dev.regente.sales.http.exchange.AuthenticatedUser;
import dev.regente.sales.http.exchange.ClientExchange;
import dev.regente.sales.http.exchange.Problem;
import dev.regente.sales.http.exchange.QueryParameters;
import dev.regente.sales.http.exchange.Reply;
import dev.regente.sales.http.exchange.ResponseJson;
import dev.regente.sales.http.node.RouteContext;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The HTTP routes that list sales, either page by page or as one CSV file, and the route that lists the audit trail.
 * Sellers see only their own sales, and managers see all sales.
 */
public final class ListRoutes {
    private static final int DEFAULT_LIMIT = 50;
    private static final int MAX_LIMIT = 500;

    /**
     * The maximum number of concurrent exports. Each one keeps querying the database until its client has received
     * everything.
     */
    private static final int MAX_EXPORTS = 2;

    private static final Pattern CURSOR = Pattern.compile("([0-9-]{10})\\.([0-9]{1,18})");

    private final SalesGateway api;
    private final RouteContext services;
    private final Executor threads;
    private final Semaphore exports = new Semaphore(MAX_EXPORTS);

    /** Creates the routes. Exports query the database on {@code threads}. */
    public ListRoutes(SalesGateway api, RouteContext services, Executor threads) {
        this.api = api;
        this.services = services;
        this.threads = threads;
    }

    /** {@code GET /api/sales?from=&to=&seller=&store=&chain=&voided=&limit=&after=}: returns one page of sales. */
    public CompletionStage<Reply> listSales(ClientExchange exchange) {
        QueryParameters query =
                QueryParameters.of(exchange, "from", "to", "seller", "store", "chain", "voided", "limit", "after");
        SaleFilter filter = parseFilter(query);
        int limit = parseLimit(query);
        return api.read(exchange, (view, caller) -> {
            List<SalesView.ListedSale> page = view.listSales(restrictToVisible(caller, filter), limit + 1);
            boolean more = page.size() > limit;
            List<SalesView.ListedSale> shown = more ? page.subList(0, limit) : page;
            Set<String> voidedAlone = view.findVoidedAlone(shown);
            Map<String, Long> refunded = view.sumReturns(shown);
            ObjectNode answer = ResponseJson.createObjectWithList("sales", shown, listed -> {
                ObjectNode sale = ResponseJson.fromSale(listed.sale());
                if (voidedAlone.contains(listed.sale().id())) {
                    sale.withObjectProperty("void").put("alone", true);
                }
                if (refunded.containsKey(listed.sale().id())) {
                    sale.put("refunded", Cents.format(refunded.get(listed.sale().id())));
                }
                return sale;
            });
            return Reply.ok(answer.put("next", more ? formatCursor(shown.get(limit - 1)) : null));
        });
    }

    /**
     * {@code GET /api/sales.csv?for=spreadsheet}: exports all matching sales as one CSV file. It accepts the same
     * filters as {@code GET /api/sales}.
     */
    public CompletionStage<Reply> exportCsv(ClientExchange exchange) {
        QueryParameters query = QueryParameters.of(exchange, "from", "to", "seller", "store", "chain", "voided", "for");
        SaleFilter filter = parseFilter(query);
        SalesCsvWriter.Form form =
                query.find("for").map(SalesCsvWriter.Form::parse).orElse(SalesCsvWriter.Form.PROGRAMS);
        CompletionStage<SaleFilter> visible = api.read(exchange, (view, caller) -> restrictToVisible(caller, filter));
        if (!exports.tryAcquire()) {
            throw Problem.retryLater(
                    429, "busy", 5, "two exports are already running; try again when one has finished");
        }
        return visible.thenCompose(sales -> SalesCsvWriter.write(exchange, services, sales, form, threads))
                .whenComplete((any, failure) -> exports.release())
                .thenApply(written -> null);
    }

    /**
     * {@code GET /api/audit?before=&limit=}: returns the audit trail, the latest entry first. Only managers may read
     * it.
     */
    public CompletionStage<Reply> listAudit(ClientExchange exchange) {
        QueryParameters query = QueryParameters.of(exchange, "before", "limit");
        long before = query.parseNumber("before", 1, Long.MAX_VALUE, Long.MAX_VALUE);
        int limit = parseLimit(query);
        return api.readAsManager(exchange, "read the audit trail", view -> {
            var lines = view.listAuditRecords(before, limit);
            Long next = lines.size() < limit ? null : lines.get(limit - 1).index();
            return Reply.ok(ResponseJson.createObjectWithList("audit", lines, ResponseJson::fromAudit)
                    .put("next", next));
        });
    }

    private static SaleFilter restrictToVisible(AuthenticatedUser caller, SaleFilter filter) {
        if (caller.isManager()) {
            return filter;
        }
        filter.seller().ifPresent(seller -> caller.requireOwnerOrManager(seller, "see the sales of other sellers"));
        return new SaleFilter(
                filter.period(),
                Optional.of(caller.cpf()),
                filter.store(),
                filter.chain(),
                filter.voided(),
                filter.after());
    }

    private static SaleFilter parseFilter(QueryParameters query) {
        return new SaleFilter(
                query.parsePeriod(),
                query.find("seller").map(Cpf::parse),
                query.parseId("store"),
                query.parseId("chain"),
                query.parseBinaryChoice("voided", "true", "false"),
                query.find("after").map(ListRoutes::parseCursor));
    }

    private static String formatCursor(SalesView.ListedSale listed) {
        return listed.sale().date() + "." + listed.seq();
    }

    private static SaleFilter.Cursor parseCursor(String cursor) {
        Matcher form = CURSOR.matcher(cursor);
        if (!form.matches()) {
            throw Problem.of(
                    400,
                    "bad-after",
                    "the parameter 'after' must be the value of the field 'next' from the previous page");
        }
        return new SaleFilter.Cursor(InputValidation.parseDate("after", form.group(1)), Long.parseLong(form.group(2)));
    }

    private static int parseLimit(QueryParameters query) {
        return (int) query.parseNumber("limit", 1, MAX_LIMIT, DEFAULT_LIMIT);
    }
}
