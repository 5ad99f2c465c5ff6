package dev.regente.sales.domain;

import dev.regente.sales.domain.Decision.Declined;
import dev.regente.sales.domain.Decision.Reason;
import java.util.Optional;

/**
 * The state machine that applies commands in the order of the log, and returns a {@link Decision} for each. It is
 * deterministic: equal states and equal commands give equal decisions and equal new states, on every node and at every
 * replay. It is not thread-safe, and throws no exceptions of its own.
 *
 * <p>If a command that records or voids a sale, or adds a chain or store, is repeated with the same content, the
 * machine returns the original decision. The id of a declined sale can be used again.
 */
public final class SalesMachine {
    /** The maximum number of sessions per user. A further login ends the session that would expire first. */
    public static final int MAX_SESSIONS_PER_USER = 16;

    /** The number of consecutive wrong passwords that locks an account. */
    public static final int LOCK_AFTER = 5;

    /** How long an account stays locked, in milliseconds. */
    public static final long LOCK_MILLIS = 5 * 60_000L;

    /** How long a wrong password counts towards locking the account, in milliseconds. */
    public static final long FAILURES_COUNT_MILLIS = 15 * 60_000L;

    private final SalesState state;
    private final SaleRules sales;
    private final ImportVoidingRules imports;

    /** Creates a machine that reads and changes this state. */
    public SalesMachine(SalesState state) {
        this.state = state;
        this.sales = new SaleRules(state);
        this.imports = new ImportVoidingRules(state);
    }

    /**
     * Applies one command to the state, and returns the result.
     *
     * @param index the index of its log entry, for the audit trail
     */
    public Decision apply(long index, Command command) {
        if (command instanceof Command.RecordSale record) {
            return sales.recordSale(record);
        } else if (command instanceof Command.OpenSession open) {
            return openSession(open);
        } else if (command instanceof Command.CloseSession close) {
            state.closeSession(close.tokenHash());
            return new Decision.SessionClosed();
        } else if (command instanceof Command.VoidSale voiding) {
            return sales.voidSale(index, voiding);
        } else if (command instanceof Command.RecordBatch batch) {
            return sales.recordBatch(index, batch);
        } else if (command instanceof Command.VoidImport voiding) {
            return imports.voidNextSales(index, voiding);
        } else if (command instanceof Command.RestoreImport restoring) {
            return imports.restoreNextSales(index, restoring);
        } else if (command instanceof Command.NoteFailedLogin failed) {
            return recordFailedLogin(index, failed);
        } else if (command instanceof Command.ChangePassword change) {
            return changePassword(index, change);
        } else if (command instanceof Command.CloseAccount close) {
            return closeAccount(index, close);
        } else if (command instanceof Command.RegisterUser register) {
            return registerUser(index, register);
        } else if (command instanceof Command.FirstManager first) {
            return createFirstManager(index, first);
        } else if (command instanceof Command.AddChain add) {
            return addChain(index, add);
        } else if (command instanceof Command.AddStore add) {
            return addStore(index, add);
        } else {
            return loadSampleData(index, (Command.Seed) command);
        }
    }

    private Decision registerUser(long index, Command.RegisterUser command) {
        User user = command.user();
        if (user.role() == Role.MANAGER && command.by().filter(state::isManager).isEmpty()) {
            return declineNonManager("create a manager's account");
        }
        if (state.findUser(user.cpf()).isPresent()) {
            return new Declined(Reason.CPF_TAKEN, "this CPF already has an account");
        }
        state.put(user);
        String by = command.by().map(Cpf::digits).orElse("");
        state.appendAudit(new SalesState.Audit(
                index, "register-user", user.cpf().digits(), by, user.role().code(), command.atMillis()));
        return new Decision.UserRegistered(user);
    }

    private Decision createFirstManager(long index, Command.FirstManager command) {
        if (state.hasManager()) {
            return new Declined(
                    Reason.MANAGER_EXISTS, "a manager already exists; log in as that manager to create others");
        }
        if (state.findUser(command.user().cpf()).isPresent()) {
            return new Declined(Reason.CPF_TAKEN, "this CPF already has an account");
        }
        state.put(command.user());
        state.appendAudit(new SalesState.Audit(
                index, "first-manager", command.user().cpf().digits(), "", "", command.atMillis()));
        return new Decision.UserRegistered(command.user());
    }

    private Decision openSession(Command.OpenSession command) {
        Session session = command.session();
        state.dropSessionsExpiredAt(command.atMillis());
        Optional<User> user = state.findUser(session.cpf());
        if (user.isEmpty()) {
            return new Declined(Reason.UNKNOWN_USER, "no account with this CPF");
        }
        if (user.get().isClosed()) {
            return SaleRules.declineClosedAccount();
        }
        if (session.expiresMillis() <= command.atMillis()) {
            return new Declined(Reason.EXPIRED, "the session would expire before it starts; check the servers' clocks");
        }
        long lockedUntil = state.findLoginFailures(session.cpf())
                .map(SalesState.LoginFailures::lockedUntilMillis)
                .orElse(0L);
        if (lockedUntil > command.atMillis()) {
            return new Declined(Reason.LOCKED, "too many wrong passwords; the account is locked for a while");
        }
        state.clearLoginFailures(session.cpf());
        state.put(session);
        state.keepNewestSessions(session.cpf(), MAX_SESSIONS_PER_USER);
        return new Decision.SessionOpened(user.get());
    }

    private Decision recordFailedLogin(long index, Command.NoteFailedLogin command) {
        Cpf cpf = command.cpf();
        if (state.findUser(cpf).isEmpty()) {
            return new Declined(Reason.UNKNOWN_USER, "no account with this CPF");
        }
        long at = command.atMillis();
        Optional<SalesState.LoginFailures> earlier = state.findLoginFailures(cpf);
        long lockedUntil =
                earlier.map(SalesState.LoginFailures::lockedUntilMillis).orElse(0L);
        if (lockedUntil > at) {
            return new Decision.LoginNoted(lockedUntil);
        }
        int count = 1
                + earlier.filter(e -> at - e.lastMillis() < FAILURES_COUNT_MILLIS)
                        .map(SalesState.LoginFailures::count)
                        .orElse(0);
        boolean locks = count >= LOCK_AFTER;
        SalesState.LoginFailures now =
                new SalesState.LoginFailures(cpf, locks ? 0 : count, at, locks ? at + LOCK_MILLIS : 0);
        state.put(now);
        if (locks) {
            state.appendAudit(new SalesState.Audit(index, "lock-account", cpf.digits(), "", "", at));
        }
        return new Decision.LoginNoted(now.lockedUntilMillis());
    }

    private Decision changePassword(long index, Command.ChangePassword command) {
        Optional<User> user = state.findUser(command.cpf());
        if (user.isEmpty()) {
            return new Declined(Reason.UNKNOWN_USER, "no account with this CPF");
        }
        boolean own = command.by().equals(command.cpf());
        if (own && user.get().isClosed()) {
            return SaleRules.declineClosedAccount();
        }
        if (!own && !state.isManager(command.by())) {
            return declineNonManager("change another user's password");
        }
        state.put(user.get().withPassword(command.passwordHash()));
        state.clearLoginFailures(command.cpf());
        state.closeSessions(command.cpf(), command.keep());
        state.appendAudit(new SalesState.Audit(
                index, "change-password", command.cpf().digits(), command.by().digits(), "", command.atMillis()));
        return new Decision.PasswordChanged();
    }

    private Decision closeAccount(long index, Command.CloseAccount command) {
        Optional<User> user = state.findUser(command.cpf());
        if (user.isEmpty()) {
            return new Declined(Reason.UNKNOWN_USER, "no account with this CPF");
        }
        if (command.by().isPresent() && !state.isManager(command.by().get())) {
            return declineNonManager("close an account");
        }
        if (command.by().equals(Optional.of(command.cpf()))) {
            return new Declined(Reason.OWN_ACCOUNT, "you cannot close your own account; ask another manager");
        }
        if (user.get().isClosed()) {
            return new Decision.AccountClosed(user.get());
        }
        User closed = user.get().withPassword(User.CLOSED);
        state.put(closed);
        state.clearLoginFailures(command.cpf());
        state.closeSessions(command.cpf(), Optional.empty());
        String by = command.by().map(Cpf::digits).orElse("");
        state.appendAudit(
                new SalesState.Audit(index, "close-account", command.cpf().digits(), by, "", command.atMillis()));
        return new Decision.AccountClosed(closed);
    }

    private Decision addChain(long index, Command.AddChain command) {
        if (!state.isManager(command.by())) {
            return declineNonManager("add a chain");
        }
        Chain chain = command.chain();
        Optional<Chain> first = state.findChain(chain.id());
        if (first.isPresent()) {
            return first.get().equals(chain)
                    ? new Decision.ChainAdded(chain, true)
                    : new Declined(Reason.OTHER_CONTENT, "chain " + chain.id() + " already exists with another name");
        }
        state.put(chain);
        state.appendAudit(new SalesState.Audit(
                index, "add-chain", chain.id(), command.by().digits(), "", command.atMillis()));
        return new Decision.ChainAdded(chain, false);
    }

    private Decision addStore(long index, Command.AddStore command) {
        if (!state.isManager(command.by())) {
            return declineNonManager("add a store");
        }
        Store store = command.store();
        Optional<Store> first = state.findStore(store.id());
        if (first.isPresent()) {
            return first.get().equals(store)
                    ? new Decision.StoreAdded(store, true)
                    : new Declined(
                            Reason.OTHER_CONTENT,
                            "store " + store.id() + " already exists with a different name, CNPJ or chain");
        }
        if (state.findChain(store.chain()).isEmpty()) {
            return new Declined(Reason.UNKNOWN_CHAIN, "there is no chain " + store.chain());
        }
        state.put(store);
        state.appendAudit(new SalesState.Audit(
                index, "add-store", store.id(), command.by().digits(), "", command.atMillis()));
        return new Decision.StoreAdded(store, false);
    }

    private Decision loadSampleData(long index, Command.Seed seed) {
        if (!state.isEmpty()) {
            return new Declined(Reason.NOT_EMPTY, "sample data is only loaded into an empty system");
        }
        for (User user : seed.users()) {
            // An account with this CPF may already exist, such as a manager whom the operator created. Such an account
            // is not overwritten.
            if (state.findUser(user.cpf()).isEmpty()) {
                state.put(user);
            }
        }
        seed.chains().forEach(state::put);
        seed.stores().forEach(state::put);
        seed.sales().forEach(state::add);
        state.appendAudit(new SalesState.Audit(index, "seed", "", "", "", 0));
        return new Decision.Seeded(seed.sales().size());
    }

    private static Declined declineNonManager(String what) {
        return new Declined(Reason.NOT_A_MANAGER, "only a manager may " + what);
    }
}
