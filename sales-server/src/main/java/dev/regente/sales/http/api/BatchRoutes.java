package dev.regente.sales.http.api;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.regente.election.kernel.Value;
import dev.regente.sales.database.SalesView;
import dev.regente.sales.domain.Command;
import dev.regente.sales.domain.CommandCodec;
import dev.regente.sales.domain.Cpf;
import dev.regente.sales.domain.Decision;
import dev.regente.sales.domain.InputValidation;
import dev.regente.sales.domain.InvalidInput;
import dev.regente.sales.domain.Role;
import dev.regente.sales.domain.Sale;
import dev.regente.sales.domain.SalesState;
import dev.regente.sales.http.exchange.Caller;
import dev.regente.sales.http.exchange.Exchange;
import dev.regente.sales.http.exchange.Json;
import dev.regente.sales.http.exchange.JsonBody;
import dev.regente.sales.http.exchange.Problem;
import dev.regente.sales.http.exchange.QueryParameters;
import dev.regente.sales.http.exchange.Reply;
import dev.regente.sales.http.node.RouteContext;
import dev.regente.sales.log.SalesLog;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;

/**
 * Routes for batches of sales, and for the imports that group them. A batch is recorded completely or not at all, and
 * is safe to retry.
 */
public record BatchRoutes(RouteContext services, SalesGateway api) {
    private static final int MAX_FAULTS = 100;
    private static final int MAX_IMPORTS = 200;
    private static final String[] FIELDS = {
        "id", "seller", "store", "amount", "date", "product", "note", "payment", "customer", "returned", "original"
    };

    /**
     * {@code POST /api/batches {id, import?, file?, sales: [{id, seller?, store, amount, ...}]}}, each sale with the
     * fields of {@code POST /api/sales}. A manager names the seller of each sale; a seller records only their own.
     * Batches with the same {@code import} can be voided together.
     */
    public CompletionStage<Reply> record(Exchange exchange) {
        JsonBody body = JsonBody.of(exchange, "id", "sales", "import", "file");
        String id = InputValidation.id("id", body.text("id"));
        List<JsonBody> sales = body.list("sales", Command.RecordBatch.MAX_SALES, FIELDS);
        Optional<Command.Source> source = body.optionalText("import")
                .map(importId -> new Command.Source(
                        InputValidation.id("import", importId),
                        InputValidation.optional(
                                "file", body.optionalText("file").orElse(""), InputValidation.MAX_NAME)));
        return api.authenticate(exchange).thenCompose(caller -> {
            source.ifPresent(known -> checkMayAddTo(known.id(), caller));
            // While a node runs release 0.1, batches are recorded without their import, which then cannot be voided.
            boolean canBeVoided = source.isPresent()
                    && api.voterUnableToRead(CommandCodec.RETURNS).isEmpty();
            Command.RecordBatch batch = batch(id, sales, caller, canBeVoided ? source : Optional.empty());
            api.checkReadableByAll(batch);
            Value.Bytes payload = CommandCodec.encode(batch);
            if (payload.length() > SalesLog.MAX_PAYLOAD_BYTES) {
                throw Problem.of(
                        413,
                        "too-large",
                        "the batch is too large because of its long texts; split it into two batches");
            }
            return api.submit(payload).thenApply(BatchRoutes::reply);
        });
    }

    /** Allows only an import's owner and managers to add to it, because its sales are listed and voided together. */
    private void checkMayAddTo(String importId, Caller caller) {
        services.database()
                .read(view -> view.imported(importId))
                .ifPresent(found -> caller.requireOwnerOrManager(found.by(), "add to another user's import"));
    }

    private static Reply reply(Decision decision) {
        if (decision instanceof Decision.Declined declined) {
            throw Problem.of(declined);
        }
        if (decision instanceof Decision.BatchDeclined declined) {
            ArrayNode faults = JsonNodeFactory.instance.arrayNode();
            declined.faults()
                    .forEach(fault -> faults.add(
                            fault(fault.place(), fault.sale(), fault.reason().word(), fault.detail())));
            throw Problem.withFaults(
                    409,
                    "batch-declined",
                    faults,
                    "nothing was recorded, because some sales were declined; the field faults lists them");
        }
        Decision.BatchRecorded recorded = (Decision.BatchRecorded) decision;
        return Reply.recorded(recorded.repeat(), json(recorded.id(), recorded.recorded(), recorded.repeated()));
    }

    private Command.RecordBatch batch(
            String id, List<JsonBody> bodies, Caller caller, Optional<Command.Source> source) {
        LocalDate today = services.today();
        ArrayNode faults = JsonNodeFactory.instance.arrayNode();
        List<Sale> sales = new ArrayList<>();
        for (int place = 0; place < bodies.size() && faults.size() < MAX_FAULTS; place++) {
            JsonBody body = bodies.get(place);
            try {
                sales.add(SaleRoutes.parseSale(
                        body, InputValidation.id("id", body.text("id")), seller(body, caller), today));
            } catch (InvalidInput | Problem e) {
                Problem problem = e instanceof InvalidInput refused ? Problem.of(refused) : (Problem) e;
                faults.add(fault(place, body.idOrEmpty(), problem.reason(), problem.getMessage()));
            }
        }
        if (!faults.isEmpty()) {
            throw Problem.withFaults(
                    400,
                    "bad-batch",
                    faults,
                    "nothing was recorded, because some sales are invalid; the field faults lists them");
        }
        return new Command.RecordBatch(id, contentHash(sales), sales, today, caller.cpf(), api.now(), source);
    }

    private static Cpf seller(JsonBody body, Caller caller) {
        return body.optionalText("seller").map(Cpf::parse).orElseGet(() -> {
            if (caller.user().role() != Role.SELLER) {
                throw Problem.of(400, "missing-field", "the field seller is missing");
            }
            return caller.cpf();
        });
    }

    /**
     * Hashes the content that a retry must share with the original request. Dates that the client did not send are
     * excluded.
     */
    private static Value.Bytes contentHash(List<Sale> sales) {
        StringBuilder text = new StringBuilder();
        for (Sale sale : sales) {
            // A line break is a safe separator, because fields cannot contain control characters.
            List<Object> fields = new ArrayList<>(List.of(
                    sale.id(),
                    sale.seller().digits(),
                    sale.store(),
                    sale.cents(),
                    sale.dateGiven() ? sale.date() : "",
                    sale.product(),
                    sale.note()));
            if (sale.hasDetails()) {
                fields.addAll(List.of(
                        sale.details().original(),
                        sale.details().payment(),
                        sale.details().customer()));
            }
            fields.forEach(field -> text.append(field).append('\n'));
        }
        return Caller.hash(text.toString());
    }

    /** {@code GET /api/batches/{id}}: whether a batch was recorded. */
    public CompletionStage<Reply> find(Exchange exchange) {
        return api.read(exchange, (view, caller) -> view.batch(exchange.pathParam("id"))
                .map(batch -> Reply.ok(json(batch.id(), batch.recorded(), batch.repeated())))
                .orElseThrow(() -> Problem.of(404, "unknown-batch", "there is no such batch")));
    }

    private static ObjectNode json(String id, int recorded, int repeated) {
        return Json.object().put("id", id).put("recorded", recorded).put("repeated", repeated);
    }

    private static ObjectNode fault(int place, String sale, String reason, String detail) {
        return Json.object()
                .put("place", place)
                .put("id", sale)
                .put("reason", reason)
                .put("detail", detail);
    }

    // ---- imports

    /** {@code GET /api/imports}: lists imports, the latest first, for managers. */
    public CompletionStage<Reply> imports(Exchange exchange) {
        QueryParameters.of(exchange);
        return api.readAsManager(
                exchange,
                "list the imports",
                view -> Reply.ok(Json.list("imports", view.imports(MAX_IMPORTS), BatchRoutes::json)));
    }

    /** {@code GET /api/imports/{id}}. */
    public CompletionStage<Reply> findImport(Exchange exchange) {
        String id = exchange.pathParam("id");
        return api.read(exchange, (view, caller) -> {
            var found =
                    view.imported(id).orElseThrow(() -> Problem.of(404, "unknown-import", "there is no such import"));
            caller.requireOwnerOrManager(found.by(), "see another user's import");
            return Reply.ok(json(new SalesView.ImportTotal(found, view.ofImport(id))));
        });
    }

    /** {@code POST /api/imports/{id}/void {reason}}: voids some of its sales; repeat it while there are more. */
    public CompletionStage<Reply> voidImport(Exchange exchange) {
        return changeImport(exchange, Command.VoidImport::new);
    }

    /**
     * {@code POST /api/imports/{id}/restore {reason, alike}}: restores the next sales of a voided import. If the same
     * sales were imported again in the meantime, the request must set {@code alike}.
     */
    public CompletionStage<Reply> restoreImport(Exchange exchange) {
        String id = exchange.pathParam("id");
        boolean alike = JsonBody.of(exchange, "reason", "alike").flag("alike");
        return api.readAsManager(
                        exchange,
                        "void or restore an import",
                        view -> !alike
                                && view.imported(id)
                                        .flatMap(SalesState.Import::voided)
                                        .filter(voided -> view.isRecordedAgain(id, voided))
                                        .isPresent())
                .thenCompose(doubled -> {
                    if (doubled) {
                        throw Problem.of(
                                409,
                                "recorded-again",
                                "these sales were imported again after they had been voided, so"
                                        + " restoring them would count them twice");
                    }
                    return changeImport(exchange, Command.RestoreImport::new);
                });
    }

    private CompletionStage<Reply> changeImport(Exchange exchange, BiFunction<String, Sale.Voiding, Command> command) {
        String id = InputValidation.id("id", exchange.pathParam("id"));
        String reason =
                InputValidation.reason(JsonBody.of(exchange, "reason", "alike").text("reason"));
        return api.authenticateManager(exchange, "void or restore an import")
                .thenCompose(caller -> api.submit(
                        command.apply(id, new Sale.Voiding(caller.cpf(), reason, api.now())),
                        Decision.ImportChanged.class))
                .thenApply(done -> Reply.ok(Json.object()
                        .put("id", done.source())
                        .put("changed", done.changed())
                        .put("more", done.more())));
    }

    private static ObjectNode json(SalesView.ImportTotal each) {
        ObjectNode answer = Json.object()
                .put("id", each.imported().id())
                .put("file", each.imported().file())
                .put("by", each.imported().by().digits())
                .put("at", Json.time(each.imported().atMillis()));
        Json.total(answer, each.total());
        return Json.voided(answer, each.imported().voided());
    }
}
