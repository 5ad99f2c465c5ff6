package dev.regente.sales.client.controller;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.regente.sales.client.model.SalesException;
import dev.regente.sales.file.model.CatalogEntry;
import dev.regente.sales.file.text.TextSanitizer;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * The commands that list and create the entries of the catalog. The catalog consists of the retail chains, the stores
 * and the sellers. Sellers are only listed here.
 */
public final class CatalogCommands {
    private CatalogCommands() {}

    /** A command that prints chains, stores or sellers with their ids. */
    private abstract static class ListCommand extends SalesAction {
        /**
         * Prints the id and name of each entry. If there are no entries, the text output is the message with the key
         * {@code emptyKey}.
         */
        final void print(List<CatalogEntry> places, String emptyKey) {
            ArrayNode result = JsonNodeFactory.instance.arrayNode();
            places.forEach(place -> result.addObject().put("id", place.id()).put("name", place.name()));
            String lines = places.stream()
                    .map(place -> place.id() + "  " + place.name())
                    .collect(Collectors.joining(System.lineSeparator()));
            print(result, places.isEmpty() ? texts().formatMessage(emptyKey) : lines);
        }
    }

    @Command(name = "stores", description = "List the stores.")
    public static final class ListStores extends ListCommand {
        @Override
        protected void run() throws SalesException {
            print(options().createLoggedInClient().fetchStores(), "menu.none.store");
        }
    }

    @Command(name = "chains", description = "List the chains.")
    public static final class ListChains extends ListCommand {
        @Override
        protected void run() throws SalesException {
            print(options().createLoggedInClient().fetchChains(), "menu.none.chain");
        }
    }

    @Command(name = "sellers", description = "List the sellers (managers only).")
    public static final class ListSellers extends ListCommand {
        @Override
        protected void run() throws SalesException {
            print(options().createLoggedInClient().fetchSellers(), "menu.none.seller");
        }
    }

    /** The options for a new chain or store. Repeating a command with the same id creates nothing new. */
    static final class EntryOptions {
        @Option(
                names = "--id",
                required = true,
                paramLabel = "ID",
                description = "The id: letters, digits and hyphens.")
        private String id;

        @Option(names = "--name", required = true, paramLabel = "NAME", description = "The display name.")
        private String name;

        private String formatCreatedMessage(SalesAction action, String key, JsonNode answer) {
            return action.texts()
                    .formatMessage(
                            key, TextSanitizer.sanitize(answer.path("name").asText(name)), id);
        }
    }

    @Command(name = "add-chain", description = "Create a chain (managers only).")
    public static final class AddChain extends SalesAction.WriteAction {
        @Mixin
        private EntryOptions chain;

        @Override
        protected void run() throws SalesException {
            JsonNode answer = options().createLoggedInClient().addChain(chain.id, chain.name);
            print(answer, chain.formatCreatedMessage(this, "catalog.chain.done", answer));
        }
    }

    @Command(name = "add-store", description = "Create a store (managers only).")
    public static final class AddStore extends SalesAction.WriteAction {
        @Mixin
        private EntryOptions store;

        @Option(
                names = "--cnpj",
                required = true,
                paramLabel = "CNPJ",
                converter = OptionConverters.CnpjConverter.class,
                description = "The store's CNPJ (14 characters).")
        private String cnpj;

        @Option(
                names = "--chain",
                required = true,
                paramLabel = "ID",
                description = "The store's chain, as listed by 'chains'.")
        private String chain;

        @Override
        protected void run() throws SalesException {
            JsonNode answer = options().createLoggedInClient().addStore(store.id, store.name, cnpj, chain);
            print(answer, store.formatCreatedMessage(this, "catalog.store.done", answer));
        }
    }
}
