package dev.regente.sales.http;

import dev.regente.sales.domain.Chain;
import dev.regente.sales.domain.Command;
import dev.regente.sales.domain.Decision;
import dev.regente.sales.domain.Store;
import dev.regente.sales.domain.Texts;
import java.util.UUID;
import java.util.concurrent.CompletionStage;

/** Routes for chains and stores. */
record CatalogRoutes(Api api) {

    /** {@code GET /api/chains}. */
    CompletionStage<Reply> chains(Exchange exchange) {
        return api.read(exchange, (view, caller) -> Reply.ok(Json.list("chains", view.chains(), Json::chain)));
    }

    /** {@code GET /api/stores}. */
    CompletionStage<Reply> stores(Exchange exchange) {
        return api.read(exchange, (view, caller) -> Reply.ok(Json.list("stores", view.stores(), Json::store)));
    }

    /** {@code POST /api/chains {id?, name}}. */
    CompletionStage<Reply> addChain(Exchange exchange) {
        Body body = Body.of(exchange, "id", "name");
        Chain chain = new Chain(id(body), Texts.name("name", body.text("name")));
        return api.authenticateManager(exchange, "adds a chain")
                .thenCompose(caller ->
                        api.submit(new Command.AddChain(chain, caller.cpf(), api.now()), Decision.ChainAdded.class))
                .thenApply(added -> Reply.recorded(added.repeat(), Json.chain(added.chain())));
    }

    /** {@code POST /api/stores {id?, name, cnpj, chain}}. */
    CompletionStage<Reply> addStore(Exchange exchange) {
        Body body = Body.of(exchange, "id", "name", "cnpj", "chain");
        Store store = new Store(
                id(body),
                Texts.name("name", body.text("name")),
                Texts.cnpj(body.text("cnpj")),
                Texts.id("chain", body.text("chain")));
        return api.authenticateManager(exchange, "adds a store")
                .thenCompose(caller ->
                        api.submit(new Command.AddStore(store, caller.cpf(), api.now()), Decision.StoreAdded.class))
                .thenApply(added -> Reply.recorded(added.repeat(), Json.store(added.store())));
    }

    /** The client's id, which makes a repeat harmless; or a random one, with which each request adds an object. */
    private static String id(Body body) {
        return Texts.id(
                "id", body.optionalText("id").orElseGet(() -> UUID.randomUUID().toString()));
    }
}
