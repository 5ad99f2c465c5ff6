package dev.regente.sales.client.controller;

import dev.regente.sales.client.model.FailoverListener;
import dev.regente.sales.client.model.NodeAddress;
import dev.regente.sales.client.model.SalesClient;
import dev.regente.sales.client.model.SalesException;
import dev.regente.sales.client.view.LocalizedMessages;
import dev.regente.sales.client.view.Terminal;
import java.time.Duration;

/**
 * The interactive menus, in which a seller records sales and a manager views reports. The menu continues after a
 * failure. If the session expires, the user logs in again. A sale that the seller has confirmed is not lost by an
 * expired session or by a failover.
 */
public final class InteractiveMenu {
    private final SalesClient client;
    private final UserPrompter dialog;

    public InteractiveMenu(SalesClient client, Terminal terminal, LocalizedMessages texts) {
        this.client = client;
        this.dialog = new UserPrompter(terminal, texts);
        client.setFailoverListener(new FailoverListener() {
            @Override
            public void onSearchStarted(NodeAddress failed) {
                dialog.showMessage("failover.searching", failed);
            }

            @Override
            public void onRequestCompleted(NodeAddress by, Duration after) {
                dialog.showMessage("failover.settled", by, after.toMillis() / 1000.0);
            }
        });
    }

    /** One menu, such as the seller's or the manager's. */
    interface Screen {
        /** Shows the menu once and carries out the user's choice. Returns false if the user wants to leave. */
        boolean show() throws SalesException, UserPrompter.EndOfInput;
    }

    /** Asks for a login unless the client has a session, then shows the menus until the user leaves or input ends. */
    public void run() {
        LoginScreen login = new LoginScreen(client, dialog);
        SellerScreen seller = new SellerScreen(client, dialog);
        ManagerScreen manager = new ManagerScreen(client, dialog);
        try {
            boolean stay = true;
            while (stay) {
                if (client.session() == null) {
                    login.logIn();
                }
                seller.switchToSeller(login.cpf());
                stay = showRepeatedly(client.session().isManager() ? manager : seller);
            }
        } catch (UserPrompter.EndOfInput e) {
            dialog.show("");
        }
        dialog.showMessage("menu.bye");
    }

    /**
     * Shows a menu repeatedly. Returns false when the user leaves, or true if the session has ended and the user has to
     * log in again.
     */
    private boolean showRepeatedly(Screen screen) throws UserPrompter.EndOfInput {
        while (true) {
            try {
                if (!screen.show()) {
                    return false;
                }
            } catch (UserPrompter.BackToMenu e) {
                // The user cancelled a question, so the loop shows the menu again.
            } catch (SalesException e) {
                dialog.show(dialog.texts().formatReason(e));
                if (e.kind() == SalesException.Kind.SESSION_ENDED) {
                    client.resumeSession(null);
                    return true;
                }
                boolean refused = e.kind() == SalesException.Kind.REFUSED;
                if (!refused && (e.kind() == SalesException.Kind.INTERRUPTED || !dialog.confirm("prompt.again"))) {
                    return false;
                }
            }
        }
    }
}
