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
import dev.regente.sales.http.Passwords;
import dev.regente.sales.log.ClusterStatus;
import dev.regente.sales.log.NodeLog;
import dev.regente.sales.log.Threads;
import java.io.IOException;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * The background thread of a node. It submits an operator's request for a first manager, and fills an empty system with
 * sample data. It repeats each task until the node's own state shows the result.
 */
final class Housekeeping implements AutoCloseable {
    private static final QueuedLog LOG = QueuedLog.of(Housekeeping.class).onAllThreads();
    private static final long PERIOD_SECONDS = 1;

    private final SalesData database;
    private final NodeLog log;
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
     * @param eachSecond another task, run about once a second
     */
    Housekeeping(SalesData database, NodeLog log, NodeSettings settings, Runnable eachSecond) {
        this.database = database;
        this.log = log;
        this.firstManager = new FirstManagerFile(settings.data);
        this.sampleLogins = settings.accountRules().sampleLogins();
        this.demoData = settings.demoData;
        this.zone = settings.zone;
        this.eachSecond = eachSecond;
        this.thread = Threads.daemon("housekeeping", this::run);
        thread.start();
    }

    /** Runs the tasks soon, because the state has changed. Thread-safe. */
    void wake() {
        wakeUps.release();
    }

    private void run() {
        Runnable tasks = Threads.repeatable(this::runTasks);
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
        } catch (IOException | DatabaseException | CompletionException e) {
            warnOnce(e.getMessage());
        }
    }

    /** Logs a message unless it is the same as the last one. */
    private void warnOnce(String message) {
        if (!lastWarning.equals(message)) {
            lastWarning = message;
            LOG.warn("not done yet: {}", message);
        }
    }

    /** Warns if nodes share an address: clients that are redirected to the coordinator could then reach any node. */
    private void checkAddresses() {
        ClusterStatus status = log.status();
        boolean shared = status.ownHttp().isPresent()
                && status.nodes().stream()
                                .filter(node -> node.http().equals(status.ownHttp()))
                                .count()
                        > 1;
        if (shared && !sharedAddress) {
            LOG.warn(
                    "another node advertises {} too: requests that this node hands on may come back; give each node an"
                            + " --advertise of its own",
                    status.ownHttp().get());
        }
        sharedAddress = shared;
    }

    private void createFirstManager() throws IOException {
        Optional<Value.Bytes> request = firstManager.read();
        if (request.isEmpty()) {
            return;
        }
        List<User> sampleManagers = sampleManagersAlone();
        if (!sampleManagers.isEmpty()) {
            sampleManagers.forEach(this::close);
        } else if (database.read(view -> view.hasManager())) {
            LOG.info("there is a manager: the operator's request is done or void");
            firstManager.delete();
        } else if (log.serving()) {
            LOG.info("the first manager: {}", submit(request.get()));
            firstManager.delete();
        } else {
            log.sendToCoordinator(request.get());
        }
    }

    /**
     * The sample managers whose password is the published one, if other machines reach this node and there are no other
     * managers: the operator's manager takes their place, because nobody can log in as them.
     */
    private List<User> sampleManagersAlone() {
        if (sampleLogins) {
            return List.of();
        }
        List<User> managers = database.read(view -> view.users(Role.MANAGER)).stream()
                .filter(user -> !user.isClosed())
                .toList();
        return managers.stream()
                        .allMatch(user -> DemoData.isLogin(user.cpf(), DemoData.PASSWORD)
                                && Passwords.matchesNow(DemoData.PASSWORD, user.passwordHash()))
                ? managers
                : List.of();
    }

    private void close(User user) {
        Value.Bytes command =
                CommandCodec.encode(new Command.CloseAccount(user.cpf(), Optional.empty(), System.currentTimeMillis()));
        Optional<ClusterStatus.Node> old = log.status().cannotRead(CommandCodec.CLOSED_ACCOUNTS);
        if (old.isPresent()) {
            warnOnce("the sample manager is closed first, and node "
                    + old.get().id().number() + " does not yet understand that: run the newest version on every node");
        } else if (log.serving()) {
            LOG.info("the sample manager, whose password is public: {}", submit(command));
            wake();
        } else {
            log.sendToCoordinator(command);
        }
    }

    private void loadSampleData() {
        if (!demoData) {
            return;
        }
        if (!database.read(view -> view.isEmpty())) {
            demoData = false;
        } else if (log.serving()) {
            String hash = Passwords.hashNow(Passwords.DEFAULT_COST, DemoData.PASSWORD);
            Command.Seed seed = DemoData.seed(hash, LocalDate.now(zone));
            LOG.info("sample data: {}; {}", submit(CommandCodec.encode(seed)), DemoData.LOGINS);
        }
    }

    private Decision submit(Value.Bytes command) {
        return log.submit(command).toCompletableFuture().join();
    }

    @Override
    public void close() {
        closed = true;
        wake();
        Threads.awaitEnd(thread);
    }
}
