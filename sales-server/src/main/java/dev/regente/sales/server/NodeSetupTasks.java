package dev.regente.sales.server;

import dev.regente.election.kernel.Value;
import dev.regente.election.observe.QueuedLog;
import dev.regente.sales.database.DatabaseException;
import dev.regente.sales.database.SalesData;
import dev.regente.sales.domain.Command;
import dev.regente.sales.domain.CommandCodec;
import dev.regente.sales.domain.Decision;
import dev.regente.sales.domain.DemoData;
import dev.regente.sales.domain.Role;
import dev.regente.sales.domain.User;
import dev.regente.sales.http.access.PasswordHasher;
import dev.regente.sales.log.AbstractSalesLog;
import dev.regente.sales.log.ClusterStatus;
import dev.regente.sales.log.DaemonThreads;
import dev.regente.sales.log.LogException;
import java.io.IOException;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Runs a node's periodic background tasks. It submits an operator's request to create the first manager account, and
 * loads the sample data into an empty system. Each task is retried until the node's own database shows the result.
 */
final class NodeSetupTasks implements AutoCloseable {
    private static final QueuedLog LOG =
            QueuedLog.of("dev.regente.sales.server.Housekeeping").onAllThreads();
    private static final long PERIOD_SECONDS = 1;

    private final SalesData database;
    private final AbstractSalesLog log;
    private final FirstManagerFile firstManager;
    private final Runnable eachSecond;
    private final Semaphore wakeUps = new Semaphore(0);
    private final Thread thread;
    private final boolean sampleLogins;
    private final ZoneId zone;
    private boolean demoData;
    private boolean sharedAddress;
    private String lastWarning = "";
    private volatile boolean closed;

    /**
     * Starts the thread.
     *
     * @param eachSecond an additional task to run about once a second
     */
    NodeSetupTasks(SalesData database, AbstractSalesLog log, NodeSettings settings, Runnable eachSecond) {
        this.database = database;
        this.log = log;
        this.firstManager = new FirstManagerFile(settings.data);
        this.sampleLogins = settings.createAccountRules().sampleLogins();
        this.demoData = settings.demoData;
        this.zone = settings.zone;
        this.eachSecond = eachSecond;
        this.thread = DaemonThreads.newDaemon("housekeeping", this::run);
        thread.start();
    }

    /** Runs the tasks soon, because the state has changed. Thread-safe. */
    void wake() {
        wakeUps.release();
    }

    private void run() {
        Runnable tasks = DaemonThreads.withFailureReporting(this::runTasks);
        while (!closed) {
            try {
                wakeUps.tryAcquire(PERIOD_SECONDS, TimeUnit.SECONDS);
            } catch (InterruptedException e) {
                return;
            }
            wakeUps.drainPermits();
            if (!closed) {
                tasks.run();
            }
        }
    }

    private void runTasks() {
        try {
            checkAddresses();
            eachSecond.run();
            createFirstManager();
            loadSampleData();
        } catch (IOException | DatabaseException e) {
            warnOnce(e.getMessage());
        } catch (CompletionException e) {
            if (e.getCause() instanceof LogException refusal && (refusal.isLeadershipMoving() || !log.isServing())) {
                // A planned transfer causes this too, and the task is repeated, so nobody has to act.
                LOG.info("A setup task (first manager or sample data) is postponed, because the coordinator changes");
            } else {
                warnOnce(String.valueOf(e.getCause().getMessage()));
            }
        }
    }

    /** Logs a message unless it is the same as the last one. */
    private void warnOnce(String message) {
        if (!lastWarning.equals(message)) {
            lastWarning = message;
            LOG.warn("A setup task (first manager or sample data) failed and will be retried: {}", message);
        }
    }

    /**
     * Warns if nodes share an address: clients that are redirected to the coordinator (the leader) could then reach any
     * node.
     */
    private void checkAddresses() {
        ClusterStatus status = log.status();
        boolean shared = status.ownHttpAddress().isPresent()
                && status.nodes().stream()
                                .filter(node -> node.http().equals(status.ownHttpAddress()))
                                .count()
                        > 1;
        if (shared && !sharedAddress) {
            LOG.warn(
                    "Another node also advertises {}, so forwarded requests may come back to this"
                            + " node. Give each node its own --advertise address",
                    status.ownHttpAddress().get());
        }
        sharedAddress = shared;
    }

    private void createFirstManager() throws IOException {
        Optional<Value.Bytes> request = firstManager.read();
        if (request.isEmpty()) {
            return;
        }
        List<User> sampleManagers = findSampleManagersToReplace();
        if (!sampleManagers.isEmpty()) {
            sampleManagers.forEach(this::closeAccount);
        } else if (database.read(view -> view.hasManager())) {
            LOG.info(
                    isRequestedManagerPresent(request.get())
                            ? "First manager created"
                            : "Skipped the request from init-manager: a manager already exists");
            firstManager.delete();
        } else if (log.isServing()) {
            logOutcome(submit(request.get()), "First manager created", "The first manager was not created");
            firstManager.delete();
        } else {
            log.sendToCoordinator(request.get());
        }
    }

    /**
     * Returns the demo managers whose accounts must be closed before the operator's first manager is created. The list
     * is empty unless all managers still have the published sample password and other machines can reach this node.
     * Such a node refuses the sample password, so no manager could log in.
     */
    private List<User> findSampleManagersToReplace() {
        if (sampleLogins) {
            return List.of();
        }
        List<User> managers = database.read(view -> view.listUsers(Role.MANAGER)).stream()
                .filter(user -> !user.isClosed())
                .toList();
        return managers.stream()
                        .allMatch(user -> DemoData.isSampleLogin(user.cpf(), DemoData.PASSWORD)
                                && PasswordHasher.matchesBlocking(DemoData.PASSWORD, user.passwordHash()))
                ? managers
                : List.of();
    }

    private void closeAccount(User user) {
        Value.Bytes command =
                CommandCodec.encode(new Command.CloseAccount(user.cpf(), Optional.empty(), System.currentTimeMillis()));
        Optional<ClusterStatus.Node> old = log.status().findVoterUnableToRead(CommandCodec.CLOSED_ACCOUNTS);
        if (old.isPresent()) {
            warnOnce("the sample manager's account must be closed first, because its password is public, but node "
                    + old.get().id().number() + " runs a release that cannot close accounts. Upgrade all nodes");
        } else if (log.isServing()) {
            logOutcome(
                    submit(command),
                    "Closed the sample manager's account, because its password is public",
                    "The sample manager's account was not closed");
            wake();
        } else {
            log.sendToCoordinator(command);
        }
    }

    /**
     * Returns whether the existing manager was created by {@code request}. Another node may have submitted that command
     * on this node's behalf.
     */
    private boolean isRequestedManagerPresent(Value.Bytes request) {
        User requested = ((Command.FirstManager) CommandCodec.decode(request)).user();
        return database.read(view -> view.findUser(requested.cpf())).equals(Optional.of(requested));
    }

    private void loadSampleData() {
        if (!demoData) {
            return;
        }
        if (!database.read(view -> view.isEmpty())) {
            demoData = false;
        } else if (log.isServing()) {
            String hash = PasswordHasher.hashBlocking(PasswordHasher.DEFAULT_COST, DemoData.PASSWORD);
            Command.Seed seed = DemoData.createSeed(hash, LocalDate.now(zone));
            logOutcome(
                    submit(CommandCodec.encode(seed)),
                    "Sample data loaded; " + DemoData.LOGINS,
                    "The sample data was not loaded");
        }
    }

    private static void logOutcome(Decision decision, String success, String failure) {
        LOG.info("{}", decision instanceof Decision.Declined declined ? failure + ": " + declined.detail() : success);
    }

    private Decision submit(Value.Bytes command) {
        return log.submit(command).toCompletableFuture().join();
    }

    @Override
    public void close() {
        closed = true;
        wake();
        DaemonThreads.awaitEnd(thread);
    }
}
