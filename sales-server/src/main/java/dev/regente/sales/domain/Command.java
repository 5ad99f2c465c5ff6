package dev.regente.sales.domain;

import dev.regente.election.kernel.Value;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;

/**
 * A command in the replicated log of the sales system. Every node must get the same result from a command, so the
 * result may depend only on the command itself and on the state left by earlier entries. For that reason the
 * {@linkplain dev.regente.sales.log.SalesLog coordinator} reads its clock, computes hashes and draws random session
 * tokens in advance, and puts the values into the command.
 *
 * <p>In the records below, {@code atMillis} is the coordinator's wall-clock time in milliseconds since 1970, and {@code
 * by} identifies the user who issued the command.
 */
public sealed interface Command {

    /**
     * Creates an account.
     *
     * @param by the user who creates it; empty for a seller who signs up
     */
    record RegisterUser(User user, Optional<Cpf> by, long atMillis) implements Command {}

    /**
     * Creates the first manager. The command is declined if a manager already exists. Only the operator of a node can
     * propose it.
     */
    record FirstManager(User user, long atMillis) implements Command {}

    /** Opens a session. The coordinator has already checked the password. */
    record OpenSession(Session session, long atMillis) implements Command {}

    /** Counts a failed login. Too many failed logins lock the account for a while. */
    record NoteFailedLogin(Cpf cpf, long atMillis) implements Command {}

    /**
     * Changes a password, ends the user's other sessions and unlocks the account.
     *
     * @param by who changes the password: either the user or a manager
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
     * Closes an account. The user's sessions end and the user can no longer log in, but the user's sales are kept. A
     * manager can reopen the account by setting a new password.
     *
     * @param by the manager who closes the account; empty if the operator of a node closes it
     */
    record CloseAccount(Cpf cpf, Optional<Cpf> by, long atMillis) implements Command {}

    /** Ends a session. The command has no effect if the session does not exist. */
    record CloseSession(Value.Bytes tokenHash) implements Command {}

    /**
     * Records a sale.
     *
     * @param sale the sale, with the date that the client sent, or else with the coordinator's current date
     * @param today the coordinator's current date in the server's time zone: later dates are in the future
     */
    record RecordSale(Sale sale, LocalDate today, long atMillis) implements Command {}

    /**
     * Records all of these sales or none.
     *
     * @param id the id of the batch, which the client chooses so that retries can be detected
     * @param contentHash the hash of the client's request, which distinguishes a retry from another batch with the same
     *     id
     * @param by the user who sends the batch: either a manager, who may record sales for every seller, or the seller of
     *     all its sales
     * @param source the import to which the batch belongs, if any
     */
    record RecordBatch(
            String id,
            Value.Bytes contentHash,
            List<Sale> sales,
            LocalDate today,
            Cpf by,
            long atMillis,
            Optional<ImportSource> source)
            implements Command {
        /** The maximum number of sales in a batch. */
        public static final int MAX_SALES = 1000;

        public RecordBatch {
            sales = List.copyOf(sales);
        }

        /** Creates a batch that belongs to no import. */
        public RecordBatch(
                String id, Value.Bytes contentHash, List<Sale> sales, LocalDate today, Cpf by, long atMillis) {
            this(id, contentHash, sales, today, by, atMillis, Optional.empty());
        }
    }

    /**
     * A file that a client imports in several batches.
     *
     * @param id the id of the import, which is the same in all of its batches
     * @param file the name of the file, for display
     */
    record ImportSource(String id, String file) {}

    /** Voids a sale. */
    record VoidSale(String sale, Sale.Voiding by) implements Command {}

    /**
     * Voids the sales of the import whose id is {@code source}. One command voids at most
     * {@link ImportVoidingRules#STEP} sales, so a large import needs several commands.
     */
    record VoidImport(String source, Sale.Voiding by) implements Command {}

    /**
     * Undoes a {@link VoidImport} for the import whose id is {@code source}. One command restores at most {@link
     * ImportVoidingRules#STEP} sales, so a large import needs several commands.
     */
    record RestoreImport(String source, Sale.Voiding by) implements Command {}

    record AddChain(Chain chain, Cpf by, long atMillis) implements Command {}

    record AddStore(Store store, Cpf by, long atMillis) implements Command {}

    /**
     * Loads sample data into an empty system. All data is in one log entry, so that a crash cannot leave it half
     * loaded.
     */
    record Seed(List<User> users, List<Chain> chains, List<Store> stores, List<Sale> sales) implements Command {
        public Seed {
            users = List.copyOf(users);
            chains = List.copyOf(chains);
            stores = List.copyOf(stores);
            sales = List.copyOf(sales);
        }
    }
}
