package dev.regente.sales.server;

import dev.regente.election.Election;
import dev.regente.election.ElectionBuilder;
import dev.regente.election.ElectionConfig;
import dev.regente.election.ElectionEvent;
import dev.regente.election.ElectionStartException;
import dev.regente.election.kernel.Explanation;
import dev.regente.election.observe.QueuedLog;
import dev.regente.election.observe.TraceLog;
import dev.regente.election.tls.ServerTls;
import dev.regente.sales.database.DatabaseException;
import dev.regente.sales.database.PrivateFiles;
import dev.regente.sales.database.SalesData;
import dev.regente.sales.database.SalesDatabase;
import dev.regente.sales.database.SharedDatabase;
import dev.regente.sales.http.DemoControls;
import dev.regente.sales.http.NodeHealth;
import dev.regente.sales.http.Passwords;
import dev.regente.sales.http.RecentEvents;
import dev.regente.sales.http.SalesHttp;
import dev.regente.sales.http.Services;
import dev.regente.sales.log.NodeLog;
import dev.regente.sales.log.ReplicatedLog;
import dev.regente.sales.log.SharedLog;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.slf4j.event.Level;

/** A running sales server: the database, the log, the election and HTTP. It is started and closed once. */
public final class SalesNode implements AutoCloseable {
    private static final QueuedLog LOG = QueuedLog.of(SalesNode.class);
    private static final long HAND_OFF_SECONDS = 3;
    private static final long TRACE_BYTES = 20_000_000;
    private static final int TRACES_KEPT = 2;
    /** One rehearsal per process is enough: its classes stay loaded and compiled. */
    private static final AtomicBoolean REHEARSED = new AtomicBoolean();

    private final NodeSettings settings;
    private final OperatorLog operatorLog;
    private final Runnable onChange;
    private final RecentEvents recentEvents = new RecentEvents();
    private final CompletableFuture<String> failure = new CompletableFuture<>();
    /** The parts to close, the last started first. */
    private final Deque<AutoCloseable> parts = new ArrayDeque<>();

    private SalesData data;
    private NodeLog log;
    private SalesHttp http;
    private Election election;
    private volatile Election runningElection;
    /** Why this node has no vote, as known a second ago: HTTP must not wait for the election. */
    private volatile Optional<String> whyMute = Optional.empty();

    private volatile Housekeeping housekeeping;
    private final AtomicReference<String> publishedState = new AtomicReference<>("");
    private volatile boolean stopping;
    /** The last reason why this node has no vote, as logged. */
    private String lastMute = "";

    /** Queued on all threads: the caller holds a monitor that the event loop needs too. */
    private static void logForOperator(Level level, String line) {
        QueuedLog log = LOG.onAllThreads();
        switch (level) {
            case ERROR -> log.error("{}", line);
            case WARN -> log.warn("{}", line);
            case INFO -> log.info("{}", line);
            case DEBUG, TRACE -> log.debug("{}", line);
        }
    }

    /** @param rehearsal called when the node starts or stops serving, if it takes part in a warm-up election; such a node logs nothing */
    private SalesNode(NodeSettings settings, ElectionConfig config, Optional<Runnable> rehearsal) {
        this.settings = settings;
        this.onChange = rehearsal.orElse(() -> {});
        this.operatorLog = new OperatorLog(
                config.self(),
                (level, line) -> {
                    if (rehearsal.isEmpty()) {
                        logForOperator(level, line);
                    }
                },
                this::onServingChanged);
    }

    /**
     * Starts a node: runs the rehearsal if it is the first in this process and its settings do not skip it, opens the
     * data directory, listens and joins the election.
     *
     * @throws IllegalArgumentException if the settings do not fit together
     * @throws StartException if the node cannot start; no part of it is left running
     */
    static SalesNode start(NodeSettings settings) throws StartException {
        Election election = settings.election().build();
        if (!settings.skipRehearsal && !REHEARSED.getAndSet(true)) {
            checkBeforeRehearsal(settings, election);
            LOG.info(
                    "{} warms up for some seconds, so that its first fail-over is quick",
                    election.config().self());
            ServerRehearsal.run(settings.zone);
        }
        LOG.info("{} starts, with its data in {}", election.config().self(), settings.data);
        RestoredCluster.read(settings.data)
                .flatMap(restored -> restored.advice(settings.options(), settings.data))
                .ifPresent(advice -> LOG.warn("{}: {}", election.config().self(), advice));
        SalesNode node = start(settings, Optional.empty());
        warnIfOpenToOthers(settings.data);
        return node;
    }

    /** The node creates its directory for its user alone, but an administrator may have created it before. */
    private static void warnIfOpenToOthers(Path data) {
        try {
            if (PrivateFiles.isOpenToOthers(data)) {
                LOG.warn("every user of this machine can read the data in {}: run chmod o-rwx {}", data, data);
            }
        } catch (IOException e) {
            LOG.debug("cannot read the permissions of {}", data, e);
        }
    }

    /** Reports errors that would prevent the start before the rehearsal, which takes seconds. */
    private static void checkBeforeRehearsal(NodeSettings settings, Election election) throws StartException {
        try (ServerSocket probe = new ServerSocket()) {
            probe.bind(new InetSocketAddress(settings.http.address.host(), settings.http.address.port()));
            settings.httpSettings()
                    .tls()
                    .ifPresent(files ->
                            ServerTls.read(files, settings.httpSettings().calledAs()));
            election.control().checkData();
            election.control().checkNetwork();
        } catch (ElectionStartException | IllegalArgumentException e) {
            throw new StartException(e.getMessage(), e);
        } catch (IOException e) {
            throw cannotListen(settings, e);
        }
    }

    private static StartException cannotListen(NodeSettings settings, Exception e) {
        Throwable reason = e;
        while (reason.getCause() != null) {
            reason = reason.getCause();
        }
        return new StartException(
                "cannot listen on --http " + settings.http.address.host() + ":" + settings.http.address.port() + " ("
                        + reason.getMessage()
                        + "): is another program using the port? Is it an address of this machine?",
                e);
    }

    /** @param rehearsal called when the node starts or stops serving, if it takes part in a warm-up election */
    static SalesNode start(NodeSettings settings, Optional<Runnable> rehearsal) throws StartException {
        Election election = settings.election().build();
        SalesNode node = new SalesNode(settings, election.config(), rehearsal);
        try {
            // before the database is opened, because it may belong to another node or process. If an election ran here
            // without this server's log, the disk may have replaced a lost one.
            boolean knownDisk = election.control().checkData();
            node.assemble(election.config(), knownDisk);
            return node;
        } catch (ElectionStartException | DatabaseException | IllegalArgumentException e) {
            node.close();
            throw new StartException(e.getMessage(), e);
        } catch (UncheckedIOException e) {
            node.close();
            throw cannotListen(settings, e);
        }
    }

    private void assemble(ElectionConfig config, boolean knownDisk) throws ElectionStartException, StartException {
        openLog(config, knownDisk);
        Optional<DemoControls> demo = settings.demoControls
                ? Optional.of(
                        new DemoControls(System.out, Optional.ofNullable(settings.demoAddress), settings.demoPages))
                : Optional.empty();
        Services services = new Services(
                data,
                log,
                new CorrectedClock(
                        Clock.systemUTC(), System::nanoTime, () -> log.clocks().correction()),
                settings.zone,
                settings.sessionTtl,
                settings.accountRules(),
                Passwords.DEFAULT_COST,
                recentEvents,
                demo);
        http = SalesHttp.start(settings.httpSettings(), services, health());
        parts.push(http);
        URI url = settings.http.advertised(http.port());

        ElectionBuilder builder = log.attachTo(settings.election().listener(this::onElection), url);
        demo.ifPresent(controls -> builder.attach(controls.attachment()));
        if (settings.trace != null) {
            addTrace(builder);
        }
        election = builder.build();
        log.connect(election);
        // closed after the election and before HTTP, so that the last clients receive the outcome of their requests
        parts.push(log);
        election.start();
        runningElection = election;
        parts.push(election);
        log.started();
        whyMute = election.whyMute();
        housekeeping = new Housekeeping(data, log, settings, () -> {
            whyMute = election.whyMute();
            publishState();
        });
        parts.push(housekeeping);
        // closed first: the others must receive the state before the connection ends
        parts.push(this::publishState);
        http.markRehearsed();
    }

    NodeHealth health() {
        return new NodeHealth() {
            @Override
            public Optional<String> failure() {
                return Optional.ofNullable(failure.getNow(null));
            }

            @Override
            public Optional<String> whyMute() {
                return whyMute;
            }

            @Override
            public Optional<String> whyLogIsUnfit() {
                return Optional.of(operatorLog.ineligibleReason()).filter(why -> !why.isEmpty());
            }

            @Override
            public Optional<Instant> nodeCertificateEnd() {
                // HTTP answers before the election starts
                return Optional.ofNullable(runningElection)
                        .flatMap(it -> it.control().certificateEnd());
            }
        };
    }

    private void openLog(ElectionConfig config, boolean knownDisk) {
        if (settings.store != null) {
            SharedDatabase shared = SharedDatabase.open(settings.storeWithPassword(), settings.cluster);
            data = shared;
            log = new SharedLog(config, shared, operatorLog);
        } else {
            SalesDatabase own = SalesDatabase.open(
                    settings.data.resolve("sales.db"), config.self().toString());
            data = own;
            log = new ReplicatedLog(
                    config, own, settings.data, settings.log, knownDisk, operatorLog, failure::complete);
        }
        parts.push(data);
    }

    private void addTrace(ElectionBuilder builder) throws StartException {
        try {
            builder.trace(TraceLog.open(settings.trace, TRACE_BYTES, TRACES_KEPT));
        } catch (IOException e) {
            throw new StartException("--trace: " + settings.trace + " cannot be written: " + e.getMessage(), e);
        }
    }

    /** Called on the election's listener thread only. */
    private void onElection(ElectionEvent event) {
        recentEvents.add(event);
        operatorLog.logEvent(event);
        if (event.kind() == ElectionEvent.Kind.HALTED) {
            failure.complete(event.reason());
        } else if (event.kind() == ElectionEvent.Kind.EXPLAIN
                && event.explanation().key().equals(Explanation.NON_VOTING)
                && !event.explanation().toString().equals(lastMute)) {
            // the node looks healthy from outside, and only an operator can help
            lastMute = event.explanation().toString();
            LOG.warn("{} cannot vote, lead or copy data: {}", event.node(), lastMute);
        }
        log.onElection(event);
    }

    private void onServingChanged() {
        onChange.run();
        Housekeeping known = housekeeping;
        if (known != null) {
            known.wake();
        }
    }

    /** Reports to the other nodes why this one cannot lead, when that changes: their logs explain events with it. */
    private void publishState() {
        String state = stopping ? "it is stopped" : log.trouble().orElse(operatorLog.ineligibleReason());
        if (failure.isDone()) {
            state = "it gives up: " + failure.join();
        }
        if (!state.equals(publishedState.getAndSet(state))) {
            log.reportState(state);
        }
    }

    int httpPort() {
        return http.port();
    }

    Election election() {
        return election;
    }

    /** The database of this node; null if it is a shared one. */
    SalesDatabase database() {
        return data instanceof SalesDatabase own ? own : null;
    }

    NodeLog log() {
        return log;
    }

    /** Completes with the reason if this node has failed; it then only waits to be closed. */
    CompletableFuture<String> failure() {
        return failure;
    }

    /**
     * Hands over the lead, if this node has it, to keep the interruption short, and stops. HTTP stops after the
     * election, so that the last clients receive the outcome of their requests.
     */
    @Override
    public synchronized void close() {
        operatorLog.markStopping();
        stopping = true;
        handOver();
        while (!parts.isEmpty()) {
            try {
                parts.pop().close();
            } catch (Exception e) {
                LOG.warn("while stopping: {}", e.getMessage());
            }
        }
    }

    private void handOver() {
        if (!parts.isEmpty() && !failure.isDone() && log.serving()) {
            try {
                election.handOff(0).get(HAND_OFF_SECONDS, TimeUnit.SECONDS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } catch (TimeoutException e) {
                LOG.info("no node took the lead over within {} s", HAND_OFF_SECONDS);
            } catch (ExecutionException e) {
                LOG.info("nobody took the lead over: {}", e.getMessage());
            }
        }
    }
}
