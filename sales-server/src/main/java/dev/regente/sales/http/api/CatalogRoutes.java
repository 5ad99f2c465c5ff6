package dev.regente.sales.http.api;

import dev.regente.sales.database.SalesView;
import dev.regente.sales.domain.Chain;
import dev.regente.sales.domain.Command;
import dev.regente.sales.domain.Decision;
import dev.regente.sales.domain.InputValidation;
import dev.regente.sales.domain.Store;
import dev.regente.sales.http.exchange.ClientExchange;
import dev.regente.sales.http.exchange.JsonBody;
import dev.regente.sales.http.exchange.Problem;
import dev.regente.sales.http.exchange.Reply;
import dev.regente.sales.http.exchange.ResponseJson;
import dev.regente.sales.table.TextNormalizer;
import java.util.UUID;
import java.util.concurrent.CompletionStage;

/** HTTP routes that list and add retail chains and their stores. */
public record CatalogRoutes(SalesGateway api) {

    /** {@code GET /api/chains}: lists all chains. */
    public CompletionStage<Reply> listChains(ClientExchange exchange) {
        return api.read(
                exchange,
                (view, caller) -> Reply.ok(
                        ResponseJson.createObjectWithList("chains", view.listChains(), ResponseJson::fromChain)));
    }

    /** {@code GET /api/stores}: lists all stores. */
    public CompletionStage<Reply> listStores(ClientExchange exchange) {
        return api.read(
                exchange,
                (view, caller) -> Reply.ok(
                        ResponseJson.createObjectWithList("stores", view.listStores(), ResponseJson::fromStore)));
    }

    /** {@code POST /api/chains {id?, name}}: adds a chain. */
    public CompletionStage<Reply> addChain(ClientExchange exchange) {
        JsonBody body = JsonBody.of(exchange, "id", "name");
        Chain chain = new Chain(parseOrGenerateId(body), InputValidation.checkName("name", body.requireText("name")));
        return api.authenticateManager(exchange, "add a chain")
                .thenCompose(caller -> api.submit(
                        new Command.AddChain(chain, caller.cpf(), api.nowMillis()), Decision.ChainAdded.class))
                .thenApply(added -> Reply.createdOrRepeated(added.repeat(), ResponseJson.fromChain(added.chain())));
    }

    /** {@code POST /api/stores {id?, name, cnpj, chain}}: adds a store. */
    public CompletionStage<Reply> addStore(ClientExchange exchange) {
        JsonBody body = JsonBody.of(exchange, "id", "name", "cnpj", "chain");
        Store store = new Store(
                parseOrGenerateId(body),
                InputValidation.checkName("name", body.requireText("name")),
                InputValidation.parseCnpj(body.requireText("cnpj")),
                InputValidation.checkId("chain", body.requireText("chain")));
        return api.authenticateManager(exchange, "add a store")
                .thenCompose(caller -> api.readLinearizable(view -> {
                    rejectTwin(view, store);
                    return caller;
                }))
                .thenCompose(caller -> api.submit(
                        new Command.AddStore(store, caller.cpf(), api.nowMillis()), Decision.StoreAdded.class))
                .thenApply(added -> Reply.createdOrRepeated(added.repeat(), ResponseJson.fromStore(added.store())));
    }

    /** Refuses a second store with the same name and CNPJ, because stores can be neither renamed nor removed. */
    private static void rejectTwin(SalesView view, Store store) {
        if (view.findStore(store.id()).isPresent()
                || view.findChain(store.chain()).isEmpty()) {
            // The log answers a retry and an unknown chain.
            return;
        }
        String name = TextNormalizer.normalize(store.name());
        for (Store other : view.listStores()) {
            if (other.cnpj().equals(store.cnpj())
                    && TextNormalizer.normalize(other.name()).equals(name)) {
                throw Problem.of(
                        409,
                        "store-exists",
                        "the store " + other.name() + " with this CNPJ exists already; its id is " + other.id());
            }
        }
    }

    /**
     * Returns the id that the client sent, which makes retries safe. If the client sent none, this method generates a
     * random id, so each request adds a new object.
     */
    private static String parseOrGenerateId(JsonBody body) {
        return InputValidation.checkId(
                "id",
                body.readOptionalText("id").orElseGet(() -> UUID.randomUUID().toString()));
    }
}
