package dev.regente.sales.client.controller;

import dev.regente.sales.client.model.FailureOutcome;
import dev.regente.sales.client.model.Receipt;
import dev.regente.sales.client.model.Sale;
import dev.regente.sales.client.model.SalesClient;
import dev.regente.sales.client.model.SalesException;
import dev.regente.sales.file.model.CatalogEntry;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * The seller's menu, which asks for a store and an amount, and records the sale after the seller has confirmed it. A
 * confirmed sale is <em>pending</em> until its outcome is known or the seller gives up. It stays pending even if the
 * seller has to log in again.
 */
final class SellerScreen implements InteractiveMenu.Screen {
    /** Failures caused by the servers and not by the sale, so that sending the sale again may succeed. */
    private static final Set<SalesException.Kind> RETRIED =
            EnumSet.of(SalesException.Kind.NO_NODE, SalesException.Kind.DEADLINE, SalesException.Kind.BAD_REPLY);

    private static final int TOO_MANY_REQUESTS = 429;

    private final SalesClient client;
    private final UserPrompter dialog;
    private String seller;
    private Sale pending;

    /**
     * Whether the response to an attempt to send the pending sale was lost. If so, the sale may have been recorded even
     * if all later attempts fail.
     */
    private boolean mayBeRecorded;

    SellerScreen(SalesClient client, UserPrompter dialog) {
        this.client = client;
        this.dialog = dialog;
    }

    /**
     * Sets the logged-in seller. If a sale of a different seller is still pending, that sale is discarded and the user
     * is told.
     */
    void switchToSeller(String cpf) {
        if (pending != null && !Objects.equals(seller, cpf)) {
            dialog.showMessage(mayBeRecorded ? "menu.seller.doubted" : "menu.seller.dropped", pending.id());
            pending = null;
        }
        seller = cpf;
    }

    @Override
    public boolean show() throws SalesException, UserPrompter.EndOfInput {
        if (pending != null) {
            dialog.showMessage("menu.seller.pending");
        } else {
            List<CatalogEntry> stores = client.fetchStores();
            if (stores.isEmpty()) {
                dialog.showMessage("menu.none.store");
                return false;
            }
            Optional<CatalogEntry> store = dialog.chooseFromMenu("menu.stores", stores);
            if (store.isEmpty()) {
                return false;
            }
            String amount = dialog.askAmount("prompt.amount");
            String money = dialog.texts().formatMoney(amount.replace(',', '.'));
            dialog.showMessage("menu.seller.check", store.get().name(), money);
            if (!dialog.confirm("prompt.confirm")) {
                dialog.showMessage("menu.seller.dropped");
                return true;
            }
            pending = Sale.datedToday(UUID.randomUUID(), store.get().id(), amount);
            mayBeRecorded = false;
        }
        return !sendPendingSale() || !dialog.confirmLeave();
    }

    /**
     * Records the pending sale, and offers to send it again after a failure of the servers. Returns false if the user
     * gives up.
     */
    private boolean sendPendingSale() throws SalesException, UserPrompter.EndOfInput {
        while (true) {
            try {
                Receipt receipt = client.recordSale(pending);
                String amount =
                        dialog.texts().formatMoney(receipt.sale().path("amount").asText(pending.amount()));
                dialog.showMessage(receipt.repeated() ? "sell.repeated" : "sell.done", amount, pending.id());
                pending = null;
                return true;
            } catch (SalesException e) {
                mayBeRecorded |= e.outcome() == FailureOutcome.UNKNOWN;
                if (e.kind() == SalesException.Kind.SESSION_ENDED) {
                    throw e;
                }
                // Only a rejection of the sale itself proves that no earlier attempt recorded it.
                boolean decided = e.kind() == SalesException.Kind.REFUSED && e.status() != TOO_MANY_REQUESTS;
                dialog.show(dialog.texts()
                        .formatFailure(mayBeRecorded && !decided ? FailureOutcome.UNKNOWN : e.outcome(), e));
                boolean canRepeat = e.outcome() == FailureOutcome.UNKNOWN
                        || RETRIED.contains(e.kind())
                        || e.status() == TOO_MANY_REQUESTS;
                if (!canRepeat || !confirmRetry()) {
                    pending = null;
                    return false;
                }
            }
        }
    }

    private boolean confirmRetry() throws UserPrompter.EndOfInput {
        dialog.showMessage("hint.repeat.menu");
        return dialog.confirm("prompt.repeat");
    }
}
