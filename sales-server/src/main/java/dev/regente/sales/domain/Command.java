package dev.regente.sales.domain;

import dev.regente.election.kernel.Value;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;

/**
 * A command in the log. It carries every input that its result depends on, apart from the state left by earlier
 * entries. The coordinator therefore reads its clock, computes hashes and draws random tokens before it proposes a
 * command. {@code atMillis} is the coordinator's wall-clock time in milliseconds since 1970, for the audit trail.
 */
public sealed interface Command {

    /**
     * Creates an account.
     *
     * @param by the user who creates it; empty for a seller who signs up
     */
    record RegisterUser(User user, Optional<Cpf> by, long atMillis) implements Command {}

    /** Creates the first manager; declined if there is one. Only an operator of a node can propose it. */
    record FirstManager(User user, long atMillis) implements Command {}

    /** Opens a session. The coordinator has already checked the password. */
    record OpenSession(Session session, long atMillis) implements Command {}

    /** Counts a wrong password; too many lock the account for a while. */
    record NoteFailedLogin(Cpf cpf, long atMillis) implements Command {}

    /**
     * Changes a password, ends the user's other sessions and unlocks the account.
     *
     * @param by the user, or a manager
     * @param keep the session that stays open, if any
     */
    record ChangePassword(Cpf cpf, String passwordHash, Cpf by, Optional<Value.Bytes> keep, long atMillis)
            implements Command {
        @Override
        public String toString() {
            return "ChangePassword of " + cpf + " by " + by;
        }
    }

    /**
     * Closes an account: ends its sessions and refuses its password. Its sales stay. A new password from a manager
     * opens it again.
     *
     * @param by a manager; empty for an operator of a node
     */
    record CloseAccount(Cpf cpf, Optional<Cpf> by, long atMillis) implements Command {}

    /** Ends a session; no effect if there is none. */
    record CloseSession(Value.Bytes tokenHash) implements Command {}

    /**
     * Records a sale.
     *
     * @param sale with the given date, or else the coordinator's current date
     * @param today the coordinator's current date in the server's time zone: later dates are in the future
     */
    record RecordSale(Sale sale, LocalDate today, long atMillis) implements Command {}

    /**
     * Records all of these sales or none.
     *
     * @param id chosen by the client, to detect repeats
     * @param contentHash of the client's request, to distinguish a repeat from another batch with the same id
     * @param by a manager, who may record forevery seller, or the seller of all sales
     * @param source the import to which the batch belongs, if any
     */
    record RecordBatch(
            String id,
            Value.Bytes contentHash,
            List<Sale> sales,
            LocalDate today,
            Cpf by,
            long atMillis,
            Optional<Source> source)
            implements Command {
        /** The maximum number of sales in a batch. */
        public static final int MAX_SALES = 1000;

        public RecordBatch {
            sales = List.copyOf(sales);
        }

        /** A batch without an import. */
        public RecordBatch(
                String id, Value.Bytes contentHash, List<Sale> sales, LocalDate today, Cpf by, long atMillis) {
            this(id, contentHash, sales, today, by, atMillis, Optional.empty());
        }
    }

    /**
     * A file that a client imports in several batches.
     *
     * @param id the same for all batches
     * @param file its name, for display
     */
    record Source(String id, String file) {}

    /** Voids a sale. */
    record VoidSale(String sale, Sale.Voiding by) implements Command {}

    /** Voids the next sales of an import, at most {@link SalesImports#STEP}. */
    record VoidImport(String source, Sale.Voiding by) implements Command {}

    /** Restores the next sales of a voided import. */
    record RestoreImport(String source, Sale.Voiding by) implements Command {}

    record AddChain(Chain chain, Cpf by, long atMillis) implements Command {}

    record AddStore(Store store, Cpf by, long atMillis) implements Command {}

    /** Fills an empty system. It is one entry, so that a crash cannot leave half of it. */
    record Seed(List<User> users, List<Chain> chains, List<Store> stores, List<Sale> sales) implements Command {
        public Seed {
            users = List.copyOf(users);
            chains = List.copyOf(chains);
            stores = List.copyOf(stores);
            sales = List.copyOf(sales);
        }
    }
}
