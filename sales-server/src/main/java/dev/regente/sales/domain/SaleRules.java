package dev.regente.sales.domain;

import dev.regente.sales.domain.Decision.Declined;
import dev.regente.sales.domain.Decision.Reason;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The rules by which {@link SalesMachine} records single sales, records batches of sales, and voids a sale. A "return"
 * is a refund for returned goods, which is recorded like a sale. Each {@code check} method returns the reason to
 * decline the command, or empty if the check passes.
 */
record SaleRules(SalesState state) {
    private static final int MAX_FAULTS = 100;

    Decision recordSale(Command.RecordSale command) {
        Sale sale = command.sale();
        Optional<Declined> refusal = checkAccountOpen(sale.seller())
                .or(() -> checkSale(sale, command.today()))
                .or(() -> checkReturn(sale));
        if (refusal.isEmpty() && state.addIfAbsent(sale)) {
            return new Decision.SaleRecorded(sale, false);
        }
        // A retry gets the original decision, even if the sale would be declined today.
        Optional<Sale> first = state.findSale(sale.id());
        if (first.isPresent()) {
            return hasSameContent(first.get(), sale)
                    ? new Decision.SaleRecorded(first.get(), true)
                    : declineConflictingId(sale);
        }
        return refusal.orElseThrow();
    }

    /**
     * Checks that a return of goods refers to an existing sale, and does not exceed the amount not yet refunded.
     * Batches skip this check, because they may come from another system and refer to sales that are unknown here.
     */
    private Optional<Declined> checkReturn(Sale sale) {
        String original = sale.details().original();
        if (original.isEmpty()) {
            return Optional.empty();
        }
        Optional<Sale> sold = state.findSale(original);
        if (sold.isEmpty()) {
            return Optional.of(new Declined(Reason.UNKNOWN_SALE, "there is no sale " + original));
        }
        long left = sold.get().voided().isPresent() ? 0 : sold.get().cents() - state.sumReturns(original);
        if (sale.amount().value() <= left) {
            return Optional.empty();
        }
        // Do not reveal the amount of another seller's sale.
        boolean own = sold.get().seller().equals(sale.seller());
        return Optional.of(new Declined(
                Reason.RETURN_TOO_LARGE,
                own
                        ? "the return is too large: sale " + original + " has only " + Cents.format(Math.max(0, left))
                                + " left to return"
                        : "the return is larger than what is left of sale " + original));
    }

    /**
     * Checks that the user's account has not been closed, which can happen while a request is in flight. Only the user
     * who sends a request is checked, so managers can still import the sales of a seller whose account is closed.
     */
    private Optional<Declined> checkAccountOpen(Cpf user) {
        return state.findUser(user).filter(User::isClosed).map(closed -> declineClosedAccount());
    }

    static Declined declineClosedAccount() {
        return new Declined(Reason.ACCOUNT_CLOSED, "the account is closed; a manager can open it again");
    }

    /**
     * Returns whether a retry describes the same sale as the first request. If the client sent no date in either
     * request, the dates are not compared: the server filled in its current date, which may have changed between the
     * two requests.
     */
    private static boolean hasSameContent(Sale first, Sale repeat) {
        boolean sameDate = repeat.dateGiven() ? repeat.date().equals(first.date()) : !first.dateGiven();
        return sameDate
                && first.seller().equals(repeat.seller())
                && first.store().equals(repeat.store())
                && first.amount().equals(repeat.amount())
                && first.product().equals(repeat.product())
                && first.note().equals(repeat.note())
                && first.details().equals(repeat.details());
    }

    Decision voidSale(long index, Command.VoidSale command) {
        if (!state.isManager(command.by().by())) {
            return new Declined(Reason.NOT_A_MANAGER, "only a manager may void a sale");
        }
        Optional<Sale> sale = state.findSale(command.sale());
        if (sale.isEmpty()) {
            return new Declined(Reason.UNKNOWN_SALE, "there is no sale " + command.sale());
        }
        Optional<Sale.Voiding> earlier = sale.get().voided();
        if (earlier.isPresent()) {
            boolean same = earlier.get().by().equals(command.by().by())
                    && earlier.get().reason().equals(command.by().reason());
            return same
                    ? new Decision.SaleVoided(sale.get(), true)
                    : new Declined(Reason.ALREADY_VOID, "sale " + command.sale() + " was already voided");
        }
        if (state.sumReturns(command.sale()) > 0) {
            return new Declined(Reason.HAS_RETURNS, "this sale has returns; void those returns first");
        }
        Sale voided = sale.get().withVoiding(command.by());
        state.markVoid(voided);
        state.appendAudit(new SalesState.Audit(index, "void-sale", command.sale(), command.by()));
        return new Decision.SaleVoided(voided, false);
    }

    Decision recordBatch(long index, Command.RecordBatch command) {
        Optional<SalesState.Batch> first = state.findBatch(command.id());
        if (first.isPresent()) {
            SalesState.Batch batch = first.get();
            return batch.contentHash().equals(command.contentHash())
                    ? new Decision.BatchRecorded(batch.id(), batch.recorded(), batch.repeated(), true)
                    : new Declined(
                            Reason.OTHER_CONTENT,
                            "batch " + command.id() + " was already recorded with other content; use a new id");
        }
        Optional<Role> role = findRole(command.by());
        if (role.isEmpty()) {
            return new Declined(Reason.UNKNOWN_USER, "the sender of the batch has no account");
        }
        Optional<Declined> closed = checkAccountOpen(command.by());
        if (closed.isPresent()) {
            return closed.get();
        }
        if (addAllIfNew(command, role.get())) {
            return finishBatch(index, command, command.sales());
        }
        List<Decision.Fault> faults = new ArrayList<>();
        Map<String, Sale> newById = new TreeMap<>();
        List<Sale> newSales = new ArrayList<>();
        for (int place = 0; place < command.sales().size() && faults.size() < MAX_FAULTS; place++) {
            Sale sale = command.sales().get(place);
            Optional<Sale> existing =
                    Optional.ofNullable(newById.get(sale.id())).or(() -> state.findSale(sale.id()));
            Optional<Declined> refusal;
            if (existing.isPresent()) {
                refusal = hasSameContent(existing.get(), sale)
                        ? Optional.empty()
                        : Optional.of(declineConflictingId(sale));
            } else if (role.get() != Role.MANAGER && !sale.seller().equals(command.by())) {
                refusal = Optional.of(
                        new Declined(Reason.NOT_A_MANAGER, "only a manager may record sales for other sellers"));
            } else {
                refusal = checkSale(sale, command.today());
                newById.put(sale.id(), sale);
                newSales.add(sale);
            }
            if (refusal.isPresent()) {
                faults.add(new Decision.Fault(
                        place, sale.id(), refusal.get().reason(), refusal.get().detail()));
            }
        }
        if (!faults.isEmpty()) {
            return new Decision.BatchDeclined(faults);
        }
        newSales.forEach(state::add);
        return finishBatch(index, command, newSales);
    }

    /**
     * Adds all sales of the batch at once if all of them are new and valid, and returns whether they were added. This
     * is faster than examining the sales one by one, and succeeds for nearly every import.
     */
    private boolean addAllIfNew(Command.RecordBatch command, Role role) {
        for (Sale sale : command.sales()) {
            boolean allowed = role == Role.MANAGER || sale.seller().equals(command.by());
            if (!allowed || checkSale(sale, command.today()).isPresent()) {
                return false;
            }
        }
        return state.addAllIfAbsent(command.sales());
    }

    private Decision finishBatch(long index, Command.RecordBatch command, List<Sale> newSales) {
        int repeated = command.sales().size() - newSales.size();
        state.add(new SalesState.Batch(command.id(), command.contentHash(), newSales.size(), repeated));
        command.source().ifPresent(source -> ImportVoidingRules.assignSalesToImport(state, command, source, newSales));
        state.appendAudit(new SalesState.Audit(
                index, "import-batch", command.id(), command.by().digits(), "", command.atMillis()));
        return new Decision.BatchRecorded(command.id(), newSales.size(), repeated, false);
    }

    private Optional<Declined> checkSale(Sale sale, LocalDate today) {
        Optional<Role> role = findRole(sale.seller());
        if (role.isEmpty()) {
            return Optional.of(new Declined(Reason.UNKNOWN_USER, "the seller has no account"));
        }
        if (role.get() != Role.SELLER) {
            return Optional.of(new Declined(Reason.NOT_A_SELLER, "only a seller may record sales"));
        }
        if (state.findStore(sale.store()).isEmpty()) {
            return Optional.of(new Declined(Reason.UNKNOWN_STORE, "there is no store " + sale.store()));
        }
        if (sale.date().isAfter(today)) {
            return Optional.of(new Declined(
                    Reason.FUTURE_DATE, "the date " + sale.date() + " is in the future: today is " + today));
        }
        return Optional.empty();
    }

    private Optional<Role> findRole(Cpf cpf) {
        return state.findUser(cpf).map(User::role);
    }

    private static Declined declineConflictingId(Sale sale) {
        return new Declined(
                Reason.OTHER_CONTENT,
                "sale " + sale.id() + " was already recorded with other content; use a new id for a new sale");
    }
}
