package dev.regente.election;

import dev.regente.election.clocks.ClockComparison;
import dev.regente.election.confirmation.ElectionKernel;
import dev.regente.election.confirmation.TermRecord;
import dev.regente.election.eligibility.CheckThreads;
import dev.regente.election.eligibility.EligibilityWatch;
import dev.regente.election.eligibility.Objections;
import dev.regente.election.kernel.Ask;
import dev.regente.election.kernel.Explanation;
import dev.regente.election.kernel.Kernel;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Notice;
import dev.regente.election.kernel.Roster;
import dev.regente.election.lease.kernel.RegisterKernel;
import dev.regente.election.loop.Durations;
import dev.regente.election.loop.NanoClock;
import dev.regente.election.members.MemberService;
import dev.regente.election.protocol.Configuration;
import dev.regente.election.protocol.ElectionAsk;
import dev.regente.election.protocol.ElectionMessage;
import dev.regente.election.protocol.ElectionNotice;
import dev.regente.election.recording.RecordingKernel;
import dev.regente.election.runtime.ElectionMeter;
import dev.regente.election.runtime.KernelHost;
import dev.regente.election.runtime.KernelSetup;
import dev.regente.election.runtime.NamedElectionHost;
import dev.regente.election.runtime.NodeLoop;
import dev.regente.election.storage.NodeStorage;
import dev.regente.election.storage.StorageException;
import dev.regente.election.storage.Store;
import dev.regente.election.tcp.MeshException;
import dev.regente.election.tcp.Question;
import dev.regente.election.wire.ElectionCodec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One node's part in the election of a cluster.
 *
 * <pre>{@code
 * try (Election election = Election.builder("orders")
 *         .node(1)
 *         .peers("1=10.0.0.1:7101,2=10.0.0.2:7101,3=10.0.0.3:7101")
 *         .data(Path.of("data/n1"))
 *         .onElected(lead -> worker.start(lead.token()))
 *         .onRevoked((lead, reason) -> worker.stop())
 *         .build()
 *         .start()) {
 *     election.runIfLeader(token -> orders.write(order, token));
 * }
 * }</pre>
 *
 * <p>Thread-safe. Callbacks run one at a time on a thread of their own, in the order of the events; a slow one delays the next
 * ones, but never the election. Exceptions of callbacks are logged.
 */
public final class Election implements LeaderElection, AutoCloseable {
    /** The name of the kernel, if the election has a node of its own. */
    static final String DEFAULT_KERNEL_NAME = "election";

    static final String TERM_STORE = DEFAULT_KERNEL_NAME + "-" + TermRecord.STORE;
    private static final Logger LOG = LoggerFactory.getLogger(Election.class);

    /** With a register, a new one for each node. */
    private volatile ElectionConfig config;

    private final List<Attachment<?>> attachments;
    private final Callbacks callbacks;
    private final ElectionState state;
    private final ElectionControl control = new ElectionControl(this);
    /** A new one for each node. */
    private volatile Kernel<ElectionMessage> kernel;
    /** The node that this election shares with others, or null if it has a node of its own. */
    private final @Nullable ElectionNode sharedNode;

    private final String kernelName;
    /** The service of each node, as of its last connection. */
    private final Map<NodeId, Service> services = new ConcurrentHashMap<>();

    /** Starts the node of this election; null if it shares one. */
    private final @Nullable NodeStarter starter;

    private volatile @Nullable NodeLoop loop;
    /** The host of the kernel on this node. */
    private volatile @Nullable KernelHost<ElectionMessage> host;

    private volatile @Nullable Objections objections;
    /** Answers operators; null if the members cannot change. On the loop. */
    private volatile @Nullable MemberService memberService;

    private final ElectionMembers members;

    private volatile boolean ended;

    Election(ElectionConfig config, Callbacks callbacks, List<Attachment<?>> attachments) {
        this(config, callbacks, attachments, DEFAULT_KERNEL_NAME, null);
    }

    /** Creates an election for a node that has others too: see {@link #openOn}. */
    Election(ElectionConfig config, Callbacks callbacks, String name, ElectionNode sharedNode) {
        this(config, callbacks, List.of(), name, sharedNode);
    }

    private Election(
            ElectionConfig config,
            Callbacks callbacks,
            List<Attachment<?>> attachments,
            String kernelName,
            ElectionNode sharedNode) {
        this.config = config;
        this.attachments = attachments;
        this.members = new ElectionMembers(this, attachments);
        this.callbacks = callbacks;
        this.kernelName = kernelName;
        this.sharedNode = sharedNode;
        this.starter = sharedNode == null ? new NodeStarter(config, new NodeParts()) : null;
        this.state = new ElectionState(config.self(), callbacks, new CallbackQueue(), this::giveUp);
        this.kernel = config.kernel();
        if (callbacks.service != null) {
            services.put(config.self(), callbacks.service);
        }
        callbacks.checkLevel(config.safety());
    }

    /** The callback thread of the node. */
    private final class CallbackQueue implements ElectionState.CallbackQueue {
        @Override
        public void add(String name, Runnable callback) {
            loop.callback(name, callback);
        }

        @Override
        public Runnable prepare(String name, Runnable callback) {
            return loop.preparedCallback(name, callback);
        }
    }

    /** Gives up a lead. Called on the callback thread, for which the loop does not wait. */
    private void giveUp(Lead lead, Duration pause) {
        loop.run(() -> {
            // this lead may have ended meanwhile; a later lead has its own onElected call, and must not end here
            if (state.leads(lead)) {
                LOG.warn(
                        "{}: gives up the {} because onElected failed, and does not stand for {}",
                        config.self(),
                        lead,
                        Durations.text(pause));
                host.requestNow(new ElectionAsk.StepDown(Durations.nanos(pause), "onElected failed"));
            }
        });
    }

    private void runOn(NodeLoop nodeLoop, KernelHost<ElectionMessage> kernelHost) {
        Objections earlier = objections;
        objections = new Objections(checks(nodeLoop), state::leads, kernelHost::requestNow);
        if (earlier != null) {
            objections.continueAfter(earlier);
        }
        loop = nodeLoop;
        host = kernelHost;
        memberService = kernel instanceof ElectionKernel confirmed && sharedNode == null
                ? new MemberService(config.self(), confirmed, nodeLoop, callbacks.memberRights, members)
                : null;
    }

    /** Takes part on a node that has other elections too. Returns false if it does not run. */
    boolean openOn(NodeLoop nodeLoop, Store term) {
        NamedElectionHost election = nodeLoop.createElection(setup(term), config.profile(callbacks.service));
        runOn(nodeLoop, election);
        return nodeLoop.open(election, this::beginChecks);
    }

    /** Takes the number that the register has given to this node. */
    void numbered(NodeId id) {
        Service own = services.remove(config.self());
        if (own != null) {
            services.put(id, own);
        }
        config = config.numbered(id);
        state.setSelf(id);
    }

    /** Takes part on the node that takes the place of a failed one, with a kernel that knows only its record. */
    void continueOn(NodeLoop nodeLoop, Store term) {
        kernel = config.kernel();
        openOn(nodeLoop, term);
        state.reopen();
    }

    /** The eligibility checks of this node; none if it can never lead. */
    private List<EligibilityWatch> checks(NodeLoop nodeLoop) {
        List<EligibilityWatch> checks = new ArrayList<>();
        // an observer may get a vote later
        if (config.roster().member(config.self()).role() != Roster.Role.WITNESS) {
            if (sharedNode != null) {
                sharedNode.check().ifPresent(checks::add);
            }
            if (callbacks.check != null) {
                String checkName = config.self() + (sharedNode == null ? "" : " in '" + kernelName + "'");
                CheckThreads threads =
                        sharedNode == null ? ElectionNode.checkThreads(nodeLoop, config) : sharedNode.checkThreads();
                checks.add(new EligibilityWatch(checkName, callbacks.check, nodeLoop.timers(), threads, nodeLoop::run));
            }
        }
        return checks;
    }

    /**
     * Returns a builder for a node.
     *
     * @param cluster the name of the cluster; nodes of other clusters are refused
     */
    public static ElectionBuilder builder(String cluster) {
        return new ElectionBuilder(cluster);
    }

    /**
     * Warms up the code for the first real fail-over: three nodes in this process elect leaders over loopback, for about this
     * long with each algorithm. Useful once in a process, before the first start.
     *
     * @return the number of leads; 0 if this machine is too busy, or has no loopback
     * @deprecated use {@link ElectionControl#rehearse}
     */
    @Deprecated
    public static int rehearse(Duration duration) {
        return ElectionControl.rehearse(duration);
    }

    /**
     * Opens the data directory, listens, and takes part in the election. May be called again after a failure and after {@link
     * #stop}, but not after {@link #close}.
     *
     * @return this
     * @throws ElectionStartException if the node cannot start; nothing of it is left running
     */
    public Election start() throws ElectionStartException {
        if (starter == null) {
            throw new IllegalStateException("an election is started once");
        }
        config.advice().forEach(line -> LOG.warn("{}: {}", config.self(), line));
        try {
            starter.start("election");
            return this;
        } catch (ElectionStartException e) {
            loop = null;
            throw e;
        }
    }

    /** The node of an election that does not share one. */
    private final class NodeParts implements NodeStarter.Parts {
        private boolean isKernelUsed;

        @Override
        public void numbered(ElectionConfig numbered) {
            Election.this.numbered(numbered.self());
            isKernelUsed = true;
        }

        @Override
        public NodeLoop create(NodeStorage storage, NodeLoop.Owner owner, @Nullable NodeLoop failed)
                throws StorageException, MeshException {
            if (isKernelUsed) {
                kernel = config.kernel();
            }
            isKernelUsed = true;
            if (failed == null) {
                ended = false;
                state.reopen();
                services.keySet().removeIf(node -> !node.equals(config.self()));
            }
            checkAttachments();
            KernelSetup<ElectionMessage> election = setup(storage.records(TERM_STORE));
            List<KernelSetup<?>> kernels = new ArrayList<>();
            for (Attachment<?> attachment : attachments) {
                kernels.add(attachment.open(storage, Election.this));
            }
            // the election's kernel starts last, so that the attached kernels are ready for its first event
            kernels.add(election);
            NodeLoop created = new NodeLoop(
                    config.network(storage.identity(), attachments.isEmpty(), Map.of(), callbacks.service),
                    kernels,
                    null,
                    owner,
                    failed);
            attachments.forEach(attachment -> attachment.runOn(created));
            runOn(created, created.host(election));
            if (memberService != null && config.data().isPresent()) {
                created.callAllPeers();
            }
            return created;
        }

        /** Publishes the start, and schedules the eligibility checks. */
        @Override
        public void started() {
            state.reopen();
            state.started(NanoClock.nanos());
            // runs next on the loop: after the start, and before the kernel's record is written, so before any
            // candidacy
            loop.run(Election.this::beginChecks);
            callbacks.firstRequests.forEach(first -> host.request(() -> first));
        }

        @Override
        public void suspend() {
            state.suspend();
        }

        @Override
        public void stopped(String reason, boolean startsAgain) {
            state.broken(reason, startsAgain, NanoClock.nanos());
        }

        /** An attached kernel cannot be created anew: the application must build another election, or end its process. */
        @Override
        public boolean canStartAgain() {
            return attachments.isEmpty();
        }
    }

    /** Checks the names before any store is opened: two attachments of one name would use the same files. */
    private void checkAttachments() {
        Set<String> names = new TreeSet<>();
        for (Attachment<?> attachment : attachments) {
            if (!names.add(attachment.name())) {
                throw new IllegalArgumentException("two attachments are called " + attachment.name());
            }
        }
    }

    /** Returns the kernel of this election, with metrics and a trace if the application wants them. */
    KernelSetup<ElectionMessage> setup(Store term) {
        Kernel<ElectionMessage> observed = kernel;
        if (callbacks.trace != null) {
            observed = new RecordingKernel<>(
                    observed,
                    new RecordingKernel.Subject(
                            config.cluster(),
                            config.self().number(),
                            config.roster().ids().stream().map(NodeId::number).toList(),
                            kernelName,
                            ElectionEvent.word(config.algorithm()),
                            ElectionEvent.word(config.safety())),
                    message -> message.body().type(),
                    callbacks.trace);
        }
        return new KernelSetup<>(
                kernelName,
                observed,
                new ElectionCodec(),
                Map.of(TermRecord.STORE, term),
                new Listener(),
                callbacks.metrics == Callbacks.AllMetrics.NONE
                        ? null
                        : new ElectionMeter(
                                callbacks.metrics, config.heartbeat().toNanos()),
                kernel instanceof ElectionKernel confirmed ? confirmed : null);
    }

    /** Gets the notices and explanations of this election's kernel. */
    private final class Listener implements KernelSetup.Listener {
        @Override
        public void published(Notice notice, long nanos) {
            ElectionEvent event = state.published(notice, nanos);
            if (notice instanceof ElectionNotice.Elected) {
                objections.elected();
            }
            if (notice instanceof ElectionNotice.ChangeEnded it && memberService != null) {
                memberService.changeEnded(it.refused());
            } else if (notice instanceof ElectionNotice.MembersChanged it) {
                members.changed(it);
            }
            if (callbacks.warmsUp && notice instanceof ElectionNotice.LeaderChanged) {
                WarmUp.begin(config);
            }
            if (event != null) {
                attachments.forEach(attachment -> attachment.pass(event));
            }
        }

        @Override
        public void explained(Explanation explanation, long nanos) {
            logConflict(explanation);
            loop.optionalCallback("listener", () -> state.explained(explanation, nanos));
        }

        private void logConflict(Explanation explanation) {
            if (explanation.key().equals("stale-disk") && kernel instanceof ElectionKernel confirmed) {
                LOG.error("{} neither leads nor votes any more: {}", config.self(), confirmed.whyMute());
            } else if (explanation.key().equals("other-history")) {
                List<Explanation.Detail> details = explanation.details();
                LOG.warn(
                        "{} ignores {}: {}",
                        config.self(),
                        details.get(0).value(),
                        details.get(1).value());
            }
        }

        @Override
        public void connected(NodeId peer, String profile) {
            if (memberService != null && members.haveChanged() && loop.comparesHistory(peer)) {
                host.requestNow(new ElectionAsk.TellMembers(peer));
            }
            try {
                services.remove(peer);
                Service.parse(profile).ifPresent(service -> services.put(peer, service));
                host.requestNow(new ElectionAsk.Learn(ElectionConfig.member(peer, profile)));
            } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
                LOG.warn("{}: {} says of itself what this version does not understand", config.self(), peer);
            }
        }

        @Override
        public String describe() {
            return explainKernel().toString();
        }

        @Override
        public String asked(String question, Question.Asker asker) {
            return memberService == null ? "" : memberService.answer(question, asker);
        }

        @Override
        public void clockStopped(long nanos) {
            host.requestNow(new ElectionAsk.ClockGap(nanos));
        }
    }

    /** Returns the name of this election on its {@link ElectionNode}; empty for an election on a node of its own. */
    public String name() {
        return sharedNode == null ? "" : kernelName;
    }

    /** Returns the configuration of this node. */
    public ElectionConfig config() {
        return config;
    }

    /** Returns the port on which this node listens. */
    public int port() {
        return running().port();
    }

    @Override
    public Leadership leadership() {
        return state.leadership();
    }

    @Override
    public Leadership awaitLeader(Duration atMost) throws InterruptedException {
        return state.awaitLeader(atMost);
    }

    /**
     * Whether this node leads, computed at this moment. At {@link Safety#LEASED} no two nodes return true at one instant. But
     * the lead may end before the next line of the program runs: only a token protects a write.
     */
    @Override
    public boolean isLeader() {
        return state.validLead() != null;
    }

    @Override
    public Optional<Lead> lead() {
        return Optional.ofNullable(state.validLead());
    }

    /**
     * Returns the address of the leader's application, if this node knows a leader that {@linkplain ElectionBuilder#advertise
     * advertises} one. Redirect callers there if this node cannot serve them.
     */
    public Optional<Service> leaderService() {
        return leadership().leader().map(services::get);
    }

    /** Returns the members that this node knows, with their addresses. */
    List<Configuration.Member> knownMembers() {
        return members.members();
    }

    /** Returns the addresses of the applications that nodes told this one, by node. A node may have ended since. */
    public Map<NodeId, Service> services() {
        return new TreeMap<>(services);
    }

    /** Work that needs the lead. */
    @FunctionalInterface
    public interface LeaderWork<X extends Exception> {
        /** Does the work. Send {@code token} with every write. */
        void run(long token) throws X;
    }

    @Override
    public <X extends Exception> void runIfLeader(LeaderWork<X> work) throws X {
        Lead lead = state.validLead();
        if (lead == null) {
            Leadership known = state.leadership();
            throw new NotLeaderException("node " + config.self().number() + " does not lead"
                    + known.leader()
                            .filter(leader -> !known.self())
                            .map(leader -> "; node " + leader.number() + " does")
                            .orElse("; no leader is known"));
        }
        work.run(lead.tokenOrZero());
    }

    /**
     * Gives the lead to another node, which then still has to win.
     *
     * @param target its number, or 0 for the best follower
     * @return the result; a refusal is a result with its reason, never an exception. Completed on the callback thread, in order
     *     with the callbacks; on another thread if a callback made the call, which may wait for it, or if the node has stopped
     */
    public CompletableFuture<HandOffResult> handOff(int target) {
        NodeId to = target == 0 ? null : NodeId.of(target);
        CompletableFuture<HandOffResult> answer = new CompletableFuture<>();
        if (config.safety() == Safety.CLASSIC) {
            answer.complete(new HandOffResult(false, to, "no-hand-off-at-classic"));
            return answer;
        }
        NodeLoop running = running();
        // a callback that waits for the result blocks the callback thread, so another thread must complete it
        Executor executor = running.inCallback()
                ? ForkJoinPool.commonPool()
                : work -> running.callback("the answer to a hand-off", work);
        running.runOr(
                () -> state.handOff(to, answer, executor, () -> host.requestNow(new ElectionAsk.HandOff(to))),
                () -> answer.complete(new HandOffResult(false, to, "stopped")));
        return answer;
    }

    /** Gives up the lead, if this node has it. The node is then no candidate for this long. */
    public void stepDown(Duration duration) {
        control.request(new ElectionRequest.StepDown(duration, "asked"));
    }

    /**
     * Returns why this voter may not vote now, for instance after it lost its disk, and what to do about it. Empty if it may vote, and on
     * an observer.
     */
    public Optional<String> whyMute() {
        NodeLoop running = loop;
        return running != null && kernel instanceof ElectionKernel confirmed
                ? running.query(() -> Optional.ofNullable(confirmed.whyMute())).flatMap(why -> why)
                : Optional.empty();
    }

    /**
     * Explains the state of the election: why this node leads, which node leads and since when, or why there is no leader; with the
     * state of each connection. Returns {@code does-not-answer} if the event loop does not answer within a second.
     */
    public Explanation explain() {
        NodeLoop running = loop;
        Optional<Explanation> stopped = whyNotRunning(running);
        if (stopped.isPresent()) {
            return stopped.get();
        }
        Optional<Explanation> kernelState = running.query(this::explainKernel);
        if (kernelState.isEmpty()) {
            // the node may have stopped meanwhile
            return whyNotRunning(running).orElse(Explanation.of("does-not-answer"));
        }
        Explanation answer = kernelState.get();
        Map<NodeId, String> links = running.links(host);
        if (config.leaseStore() != null) {
            answer = running.explainRegister(answer, kernelName, links);
        } else if (answer.key().equals("no-leader")) {
            Roster roster = members.roster();
            long reachable = roster.voters().stream()
                    .filter(voter -> voter.equals(config.self()) || "connected".equals(links.get(voter)))
                    .count();
            answer = state.withLastExplanation(answer, NanoClock.nanos())
                    .with("voters", roster.voters().size())
                    .with("needed", roster.quorum())
                    .with("reachable", reachable);
        }
        Optional<String> clockProblem = clocks().problem();
        if (clockProblem.isPresent()) {
            answer = answer.with("clocks", clockProblem.get());
        }
        String failure = callbacks.electedFailure();
        if (failure != null) {
            answer = answer.with("onElectedFailed", failure);
        }
        for (Map.Entry<NodeId, String> link : links.entrySet()) {
            answer = answer.with(link.getKey().toString(), link.getValue());
        }
        return answer;
    }

    /** Returns why this node does not take part; empty if it does. */
    private Optional<Explanation> whyNotRunning(NodeLoop running) {
        String stopped = state.stopped();
        if (stopped != null) {
            return Optional.of(Explanation.of("stopped").with("reason", stopped));
        } else if (running == null && !isClosed()) {
            return Optional.of(Explanation.of("not-started"));
        } else if (running == null || ended || !running.isRunning()) {
            return Optional.of(Explanation.of("stopped").with("reason", "closed"));
        } else {
            return Optional.empty();
        }
    }

    private Explanation explainKernel() {
        if (kernel instanceof ElectionKernel confirmed) {
            return confirmed.explainState(NanoClock.nanos());
        } else if (kernel instanceof RegisterKernel candidate) {
            return candidate.explainState(NanoClock.nanos());
        }
        Leadership known = state.leadership();
        return Explanation.of("classic")
                .with("leader", known.leader().map(NodeId::toString).orElse("none"))
                .with("promise", "none");
    }

    /**
     * Compares the wall clocks of the nodes at this moment. Nodes ask each other for the time when they connect, and every ten
     * seconds after that. Clocks may differ by {@link ElectionBuilder#clockTolerance}; a larger difference is logged.
     */
    public ClockComparison clocks() {
        NodeLoop running = loop;
        return running == null
                ? ClockComparison.of(config.self(), Map.of(), config.clockTolerance())
                : running.compareClocks(config.clockTolerance());
    }

    @Override
    public Optional<Duration> clockOffset() {
        return clocks().offset();
    }

    /** Shows and changes the members of the cluster while it runs. */
    public Members members() {
        return new Members(config, config.self());
    }

    /** Returns functions that few applications need: requests to the election and to attached kernels, and for tests. */
    public ElectionControl control() {
        return control;
    }

    /** @deprecated use {@link ElectionControl#checkData} */
    @Deprecated
    public boolean checkData() throws ElectionStartException {
        return control.checkData();
    }

    /** @deprecated use {@link ElectionControl#request(ElectionRequest)} */
    @Deprecated
    public boolean request(ElectionRequest request) {
        return control.request(request);
    }

    /** @deprecated use {@link ElectionControl#request(Attachment, Ask)} */
    @Deprecated
    public boolean ask(Attachment<?> attachment, Ask ask) {
        return control.request(attachment, ask);
    }

    /** @deprecated use {@link ElectionControl#request(Attachment, Supplier)} */
    @Deprecated
    public boolean ask(Attachment<?> attachment, Supplier<Ask> ask) {
        return control.request(attachment, ask);
    }

    /** @deprecated use {@link ElectionControl#isolate} */
    @Deprecated
    public void isolate(boolean isolated) {
        control.isolate(isolated);
    }

    /**
     * Returns the event loop of its node.
     *
     * @throws IllegalStateException before the start
     */
    NodeLoop running() {
        NodeLoop running = loop;
        if (running == null) {
            throw new IllegalStateException("the election was not started");
        }
        return running;
    }

    /**
     * Releases the lead, so that another node need not wait for its end, calls the callbacks, and stops. An {@link
     * ElectionNode} goes on without this election. Returns when all of that is done, unless called from a callback; an
     * interrupted thread waits as well, and stays interrupted. Waits for a callback for at most 5 seconds, and then names it in
     * the log. May be called more than once; a call before {@link #start} prevents the start.
     */
    @Override
    public void close() {
        if (sharedNode != null) {
            sharedNode.close(this);
            return;
        }
        stopNode(starter.close());
    }

    /**
     * Leaves the election as {@link #close} does, but {@link #start} can take part in it again. Does nothing before the start.
     *
     * @throws IllegalStateException for an election of an {@link ElectionNode}, which is closed and opened instead
     */
    public void stop() {
        if (starter == null) {
            throw new IllegalStateException("an election of a node with many is closed, and opened again");
        }
        stopNode(starter.stop());
    }

    private void stopNode(@Nullable NodeLoop running) {
        if (running != null) {
            running.stop(
                    () -> {
                        host.requestNow(new ElectionAsk.Close());
                        markEnded();
                    },
                    isLeader() ? NodeLoop.LINGER_NANOS : 0);
        }
    }

    private boolean isClosed() {
        return starter != null && starter.isClosed();
    }

    // --- for ElectionNode and ElectionControl

    /**
     * Returns the host of the kernel.
     *
     * @throws IllegalStateException before the start
     */
    KernelHost<ElectionMessage> host() {
        running();
        return host;
    }

    String kernelName() {
        return kernelName;
    }

    boolean hasEnded() {
        return ended;
    }

    Objections objections() {
        return objections;
    }

    NodeLoop loop() {
        return loop;
    }

    /** Starts the eligibility checks. On the loop. */
    void beginChecks() {
        objections.start();
    }

    /** Whether this node has left the election because its record cannot be written. On the loop. */
    boolean isHalted() {
        return kernel instanceof ElectionKernel confirmed && confirmed.hasStorageFailed();
    }

    ElectionState state() {
        return state;
    }

    /** Marks the election as ended, after the last request to its kernel. On the loop. */
    void markEnded() {
        ended = true;
        objections.stop();
        state.closed("closed");
    }
}
