package dev.regente.sales.client.controller;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.regente.sales.client.model.FailureOutcome;
import dev.regente.sales.client.model.Receipt;
import dev.regente.sales.client.model.Sale;
import dev.regente.sales.client.model.SalesException;
import dev.regente.sales.file.model.SaleDetails;
import dev.regente.sales.table.AmountParser;
import java.util.Set;
import java.util.UUID;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * The command {@code regente sales sell}, which records one sale. Every retry carries the same sale id, so the sale is
 * not recorded twice even if servers fail during the command.
 */
@Command(name = "sell", description = "Record a sale.")
public final class SellCommand extends SalesAction.WriteAction {
    @Option(names = "--store", required = true, paramLabel = "ID", description = "The store, as listed by 'stores'.")
    private String store;

    @Option(
            names = "--amount",
            required = true,
            paramLabel = "VALUE",
            description = "The amount of the sale, such as 199,90 or 199.90.")
    private String amount;

    @Option(
            names = "--date",
            paramLabel = "DAY",
            converter = OptionConverters.DateConverter.class,
            description = "The date of the sale (default: today).")
    private String date;

    @Option(names = "--payment", paramLabel = "TEXT", description = "The payment method, for example pix.")
    private String payment;

    @Option(names = "--customer", paramLabel = "TEXT", description = "The name of the customer.")
    private String customer;

    @Option(names = "--returned", description = "Record a return: the amount was refunded to the customer.")
    private boolean returned;

    @Option(names = "--original", paramLabel = "ID", description = "With --returned: the id of the original sale.")
    private String original;

    @Option(
            names = "--id",
            paramLabel = "UUID",
            description =
                    "The id of the sale (default: a new id). Give the same id to retry a sale whose outcome is unknown.")
    private UUID id;

    /**
     * The rejection reasons which prove that no earlier attempt recorded the sale. The server looks up the sale's id
     * before it rejects a sale for one of these reasons.
     */
    private static final Set<String> DECISIVE_REASONS = Set.of("unknown-store", "future-date", "other-content");

    /**
     * Whether the user gave the sale's id with {@code --id}. Such an id may belong to an earlier attempt with an
     * unknown outcome.
     */
    private boolean idGiven;

    @Override
    protected void run() throws SalesException {
        idGiven = id != null;
        if (id == null) {
            id = UUID.randomUUID();
        }
        Receipt receipt = options()
                .createLoggedInClient()
                .recordSale(new Sale(
                        id,
                        store,
                        AmountParser.normalizeUserInput(amount).orElse(amount),
                        date,
                        new SaleDetails(returned, original, payment, customer)));
        ObjectNode result = newJsonObject();
        result.put("id", id.toString()).put("outcome", "done").put("repeated", receipt.repeated());
        result.set("sale", receipt.sale());
        String recorded = texts().formatMoney(receipt.sale().path("amount").asText(amount));
        print(result, texts().formatMessage(receipt.repeated() ? "sell.repeated" : "sell.done", recorded, id));
    }

    @Override
    FailureOutcome determineOutcome(SalesException e) {
        return idGiven && !DECISIVE_REASONS.contains(e.reason()) ? FailureOutcome.UNKNOWN : e.outcome();
    }

    @Override
    String formatHint(SalesException e) {
        if (e.outcome() == FailureOutcome.UNKNOWN) {
            return "; " + texts().formatMessage("hint.repeat", id);
        }
        return determineOutcome(e) == FailureOutcome.UNKNOWN ? "; " + texts().formatMessage("hint.earlier", id) : "";
    }

    @Override
    void addJsonFields(ObjectNode problem) {
        problem.put("id", id.toString());
    }
}
