package dev.regente.sales.http.api;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.regente.sales.domain.Cents;
import dev.regente.sales.domain.Command;
import dev.regente.sales.domain.Cpf;
import dev.regente.sales.domain.Decision;
import dev.regente.sales.domain.InputValidation;
import dev.regente.sales.domain.InvalidInput;
import dev.regente.sales.domain.Role;
import dev.regente.sales.domain.Sale;
import dev.regente.sales.http.exchange.ClientExchange;
import dev.regente.sales.http.exchange.JsonBody;
import dev.regente.sales.http.exchange.Problem;
import dev.regente.sales.http.exchange.Reply;
import dev.regente.sales.http.exchange.ResponseJson;
import dev.regente.sales.http.node.RouteContext;
import dev.regente.sales.http.node.ServerMetrics;
import java.time.LocalDate;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Routes that record, show and void a sale. */
public record SaleRoutes(RouteContext services, SalesGateway api, ServerMetrics metrics) {
    private static final int MAX_PAYMENT = 40;
    private static final String[] FIELDS = {
        "id", "store", "amount", "date", "product", "note", "payment", "customer", "returned", "original"
    };

    /**
     * {@code POST /api/sales {id, store, amount, date?, product?, note?, payment?, customer?, returned?, original?}}:
     * records a sale. The id may be sent in the header {@code Idempotency-Key} instead of the body.
     *
     * <p>{@code returned} marks a return of goods: the amount was refunded, and responses and totals show it as
     * negative. For a return, {@code original} is the id of the sale whose goods were returned, if that sale is known.
     *
     * <p>The server responds with status 201 once a majority of the nodes has the sale on disk.
     */
    public CompletionStage<Reply> recordSale(ClientExchange exchange) {
        JsonBody body = JsonBody.of(exchange, FIELDS);
        String id = parseSaleId(exchange, body);
        return api.authenticate(exchange)
                .thenCompose(caller -> {
                    if (caller.user().role() != Role.SELLER) {
                        throw Problem.of(403, "not-a-seller", "only a seller may record sales");
                    }
                    LocalDate today = services.today();
                    Sale sale = parseSale(body, id, caller.cpf(), today);
                    return api.submit(
                            new Command.RecordSale(sale, today, api.nowMillis()), Decision.SaleRecorded.class);
                })
                .thenApply(recorded -> {
                    metrics.countSale(recorded.repeat());
                    return Reply.createdOrRepeated(recorded.repeat(), ResponseJson.fromSale(recorded.sale()));
                });
    }

    /** Parses the sale in a request. */
    static Sale parseSale(JsonBody body, String id, Cpf seller, LocalDate today) {
        Optional<LocalDate> date = body.readOptionalText("date").map(text -> InputValidation.parseDate("date", text));
        boolean returned = body.readFlag("returned");
        String original = body.readOptionalText("original").orElse("");
        if (!original.isEmpty() && !returned) {
            throw new InvalidInput(
                    "original", "the field 'original' is allowed only for a return; also set returned: true");
        }
        return new Sale(
                id,
                seller,
                InputValidation.checkId("store", body.requireText("store")),
                Cents.parse(body.requireText("amount")),
                date.orElse(today),
                date.isPresent(),
                parseOptionalText(body, "product", InputValidation.MAX_PRODUCT),
                parseOptionalText(body, "note", InputValidation.MAX_NOTE),
                Optional.empty(),
                new Sale.Details(
                        returned,
                        original.isEmpty() ? "" : InputValidation.checkId("original", original),
                        parseOptionalText(body, "payment", MAX_PAYMENT),
                        parseOptionalText(body, "customer", InputValidation.MAX_NAME)));
    }

    private static String parseOptionalText(JsonBody body, String field, int max) {
        return InputValidation.checkOptionalText(
                field, body.readOptionalText(field).orElse(""), max);
    }

    private static String parseSaleId(ClientExchange exchange, JsonBody body) {
        String header = exchange.header("Idempotency-Key");
        Optional<String> field = body.readOptionalText("id");
        if (header != null && field.isPresent() && !field.get().equals(header)) {
            throw Problem.of(400, "two-ids", "the header Idempotency-Key and the field id differ; send one of them");
        }
        return InputValidation.checkId("id", header != null ? header : body.requireText("id"));
    }

    /**
     * {@code GET /api/sales/{id}}: returns one sale. Sellers may see only their own sales, and managers may see every
     * sale.
     */
    public CompletionStage<Reply> findSale(ClientExchange exchange) {
        return api.read(exchange, (view, caller) -> {
            Sale sale = view.findSale(exchange.pathParam("id"))
                    .orElseThrow(() -> Problem.of(404, Decision.Reason.UNKNOWN_SALE.code(), "there is no such sale"));
            caller.requireOwnerOrManager(sale.seller(), "see the sales of other sellers");
            ObjectNode answer = ResponseJson.fromSale(sale);
            view.findImportOfVoidedSale(sale.id())
                    .ifPresent(id -> answer.withObjectProperty("void").put("import", id));
            return Reply.ok(answer);
        });
    }

    /** {@code POST /api/sales/{id}/void {reason}}: voids a sale. Only managers may do so. */
    public CompletionStage<Reply> voidSale(ClientExchange exchange) {
        String id = InputValidation.checkId("id", exchange.pathParam("id"));
        String reason =
                InputValidation.checkReason(JsonBody.of(exchange, "reason").requireText("reason"));
        return api.authenticateManager(exchange, "void a sale")
                .thenCompose(caller -> api.submit(
                        new Command.VoidSale(id, new Sale.Voiding(caller.cpf(), reason, api.nowMillis())),
                        Decision.SaleVoided.class))
                .thenApply(voided -> Reply.ok(ResponseJson.fromSale(voided.sale())));
    }
}
