package dev.regente.sales.http.api;

import dev.regente.sales.domain.Chain;
import dev.regente.sales.domain.Command;
import dev.regente.sales.domain.Decision;
import dev.regente.sales.domain.InputValidation;
import dev.regente.sales.domain.Store;
import dev.regente.sales.http.exchange.Exchange;
import dev.regente.sales.http.exchange.Json;
import dev.regente.sales.http.exchange.JsonBody;
import dev.regente.sales.http.exchange.Reply;
import java.util.UUID;
import java.util.concurrent.CompletionStage;

/** Routes for chains and stores. */
public record CatalogRoutes(SalesGateway api) {

    /** {@code GET /api/chains}. */
    public CompletionStage<Reply> chains(Exchange exchange) {
        return api.read(exchange, (view, caller) -> Reply.ok(Json.list("chains", view.chains(), Json::chain)));
    }

    /** {@code GET /api/stores}. */
    public CompletionStage<Reply> stores(Exchange exchange) {
        return api.read(exchange, (view, caller) -> Reply.ok(Json.list("stores", view.stores(), Json::store)));
    }

    /** {@code POST /api/chains {id?, name}}. */
    public CompletionStage<Reply> addChain(Exchange exchange) {
        JsonBody body = JsonBody.of(exchange, "id", "name");
        Chain chain = new Chain(id(body), InputValidation.name("name", body.text("name")));
        return api.authenticateManager(exchange, "add a chain")
                .thenCompose(caller ->
                        api.submit(new Command.AddChain(chain, caller.cpf(), api.now()), Decision.ChainAdded.class))
                .thenApply(added -> Reply.recorded(added.repeat(), Json.chain(added.chain())));
    }

    /** {@code POST /api/stores {id?, name, cnpj, chain}}. */
    public CompletionStage<Reply> addStore(Exchange exchange) {
        JsonBody body = JsonBody.of(exchange, "id", "name", "cnpj", "chain");
        Store store = new Store(
                id(body),
                InputValidation.name("name", body.text("name")),
                InputValidation.cnpj(body.text("cnpj")),
                InputValidation.id("chain", body.text("chain")));
        return api.authenticateManager(exchange, "add a store")
                .thenCompose(caller ->
                        api.submit(new Command.AddStore(store, caller.cpf(), api.now()), Decision.StoreAdded.class))
                .thenApply(added -> Reply.recorded(added.repeat(), Json.store(added.store())));
    }

    /**
     * Returns the client's id, which makes retries safe. Without one, generates a random id, so each request adds a new
     * object.
     */
    private static String id(JsonBody body) {
        return InputValidation.id(
                "id", body.optionalText("id").orElseGet(() -> UUID.randomUUID().toString()));
    }
}
