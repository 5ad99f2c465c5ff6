package dev.regente.sales.client.controller;

import dev.regente.sales.client.model.ReportQuery;
import dev.regente.sales.client.model.ReportQuery.Kind;
import dev.regente.sales.client.model.SalesClient;
import dev.regente.sales.client.model.SalesException;
import dev.regente.sales.client.view.ReportView;
import dev.regente.sales.file.model.CatalogEntry;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The manager's menu for showing reports, voiding sales and managing accounts. */
record ManagerScreen(SalesClient client, UserPrompter dialog) implements InteractiveMenu.Screen {

    @Override
    public boolean show() throws SalesException, UserPrompter.EndOfInput {
        List<CatalogEntry> entries = Stream.of(
                        "seller", "best-store", "best-seller", "chain", "store", "network", "void", "user", "close")
                .map(id -> new CatalogEntry(id, dialog.texts().formatMessage("menu.manager." + id)))
                .toList();
        Optional<CatalogEntry> chosen = dialog.chooseFromMenu("menu.manager.title", entries);
        if (chosen.isEmpty()) {
            return false;
        }
        boolean answered = switch (chosen.get().id()) {
            case "void" -> voidSale();
            case "user" -> addUser();
            case "close" -> closeUser();
            default -> showReport(chosen.get().id());
        };
        return !answered || !dialog.confirmLeave();
    }

    /** Asks for the parameters of a report and shows it. Returns false if the user cancelled. */
    private boolean showReport(String id) throws SalesException, UserPrompter.EndOfInput {
        ReportQuery query = switch (id) {
            case "seller" -> askForQuery(Kind.SELLER, chooseCatalogEntry("seller", client.fetchSellers()));
            case "store" -> askForQuery(Kind.STORE, chooseCatalogEntry("store", client.fetchStores()));
            case "chain" -> askForQuery(Kind.CHAIN, chooseCatalogEntry("chain", client.fetchChains()));
            case "network" -> askForPeriodQuery(Kind.NETWORK, null);
            case "best-store" -> ReportQuery.of(Kind.BEST_STORE);
            default -> ReportQuery.of(Kind.BEST_SELLER);
        };
        if (query != null) {
            dialog.show(new ReportView(dialog.texts()).formatReport(query.kind(), client.fetchReport(query)));
        }
        return query != null;
    }

    /**
     * Lets the user choose one of {@code places}. Returns empty if the list is empty or the user cancels.
     *
     * @param subject what the list contains: {@code "seller"}, {@code "store"} or {@code "chain"}
     */
    private Optional<CatalogEntry> chooseCatalogEntry(String subject, List<CatalogEntry> places)
            throws UserPrompter.EndOfInput {
        if (places.isEmpty()) {
            dialog.showMessage("menu.none." + subject);
            return Optional.empty();
        }
        return dialog.chooseFromMenu("menu.choose." + subject, places);
    }

    /**
     * Builds the query for a report on the chosen seller, store or chain. For a chain it also asks for the period.
     * Returns null if the user chose nothing.
     */
    private ReportQuery askForQuery(Kind kind, Optional<CatalogEntry> chosen) throws UserPrompter.EndOfInput {
        if (chosen.isEmpty()) {
            return null;
        }
        String id = chosen.get().id();
        return switch (kind) {
            case SELLER -> new ReportQuery(kind, id, null, null, null, null);
            case STORE -> new ReportQuery(kind, null, id, null, null, null);
            default -> askForPeriodQuery(kind, id);
        };
    }

    private ReportQuery askForPeriodQuery(Kind kind, String chain) throws UserPrompter.EndOfInput {
        while (true) {
            LocalDate from = dialog.askDate("prompt.from");
            LocalDate to = dialog.askDate("prompt.to");
            if (!to.isBefore(from)) {
                return new ReportQuery(kind, null, null, chain, from.toString(), to.toString());
            }
            dialog.showMessage("retry.period");
        }
    }

    private boolean voidSale() throws SalesException, UserPrompter.EndOfInput {
        String id = dialog.askText("prompt.sale");
        try {
            dialog.show(new ReportView(dialog.texts()).formatSale(client.fetchSale(id)));
            String reason = dialog.askText("prompt.reason");
            if (!dialog.confirm("prompt.confirm")) {
                return false;
            }
            client.voidSale(id, reason);
            dialog.showMessage("void.done", id);
        } catch (SalesException e) {
            dialog.showFailure(e);
        }
        return true;
    }

    private boolean closeUser() throws SalesException, UserPrompter.EndOfInput {
        Optional<CatalogEntry> seller = chooseCatalogEntry("seller", client.fetchSellers());
        if (seller.isEmpty() || !dialog.confirm("prompt.close", seller.get().name())) {
            return false;
        }
        try {
            client.closeUser(seller.get().id());
            dialog.showMessage("close.done", seller.get().name());
        } catch (SalesException e) {
            dialog.showFailure(e);
        }
        return true;
    }

    private boolean addUser() throws SalesException, UserPrompter.EndOfInput {
        String cpf = dialog.askCpf("prompt.cpf");
        String name = dialog.askText("prompt.name");
        int birthYear = dialog.askBirthYear();
        Optional<CatalogEntry> role = dialog.chooseRole();
        if (role.isEmpty()) {
            return false;
        }
        String password = dialog.askNewPassword();
        try {
            client.addUser(cpf, name, birthYear, password, role.get().id());
            dialog.showMessage("user.done", name);
        } catch (SalesException e) {
            dialog.showFailure(e);
        }
        return true;
    }
}
