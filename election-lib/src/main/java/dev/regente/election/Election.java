package dev.regente.election;

import dev.regente.election.kernel.ClockComparison;
import dev.regente.election.kernel.Explanation;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.lease.LeaseStore;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/**
 * One node's participation in the leader election of a cluster. This is the main entry point of the library.
 *
 * <pre>{@code
 * try (Election election = Election.builder("orders")
 *         .node(self)                             // 1, 2 or 3
 *         .peers(peers)                           // "1=10.0.0.1:7101,2=10.0.0.2:7101,3=10.0.0.3:7101"
 *         .data(directory)
 *         .security(Security.key(keyFile))        // made by "regente key"
 *         .whileLeader(lead -> work(lead))        // lasting work
 *         .build()
 *         .start()) {
 *     ...
 *     election.tryAsLeader(token -> write(order, token));     // a single action
 * }
 * }</pre>
 *
 * <p>Thread-safe. Callbacks run one at a time on a thread of their own, in the order of the events. That order also holds
 * across {@link #stop} and {@link #start}. A slow callback delays the next ones, but never the election. An exception that a
 * callback throws is logged. {@code docs/library/embedding-guide.md} describes the whole contract.
 */
public final class Election implements LeaderElection, AutoCloseable {
    private final Node node;
    private final LocalElection local;
    private final ElectionState state;
    private final ElectionControl control;

    Election(Node node, LocalElection local) {
        this.node = node;
        this.local = local;
        this.state = local.state;
        this.control = new ElectionControl(node, local);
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
     * Starts this node: opens the data directory or the {@linkplain LeaseStore lease store}, listens on the node's
     * port, and joins the election. May be called again after a failure and after {@link #stop}, even from a callback.
     *
     * @return this
     * @throws ElectionStartException if the node cannot start; no thread or socket is left open
     * @throws IllegalStateException if the election is already running, or was closed before or during this call
     */
    public Election start() throws ElectionStartException {
        requireStandaloneElection(
                "start() cannot be called on an election of an ElectionNode: open() has already started it, so"
                        + " remove the call");
        Attachment.checkNames(local.attachments);
        node.start();
        return this;
    }

    /**
     * Returns whether this node is the leader at this moment. At {@link Safety#LEASED}, no two nodes return true at the
     * same instant. But the leadership may end before the next line of the program runs, so only a fencing token
     * protects a write.
     */
    @Override
    public boolean isLeader() {
        return state.findValidLead() != null;
    }

    @Override
    public Optional<Lead> lead() {
        return Optional.ofNullable(state.findValidLead());
    }

    /** Work that may run only while this node is the leader. */
    @FunctionalInterface
    public interface LeaderWork<X extends Exception> {
        /** Does the work. Send {@code token} with every write. */
        void run(long token) throws X;
    }

    @Override
    public <X extends Exception> void runIfLeader(LeaderWork<X> work) throws X {
        Lead lead = state.findValidLead();
        if (lead == null) {
            Leadership known = state.leadership();
            throw new NotLeaderException("node " + config().self().number() + " does not lead"
                    + known.leader()
                            .filter(leader -> !known.self())
                            .map(leader -> "; node " + leader.number() + " does")
                            .orElse("; no leader is known"));
        }
        lead.runStep(work);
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
     * Returns the address of the leader's application, if this node knows a leader that {@linkplain
     * ElectionBuilder#advertise advertises} one. Redirect callers there if this node cannot serve them.
     */
    @Override
    public Optional<Service> leaderService() {
        return leadership().leader().map(local.collectAdvertisedServices()::get);
    }

    /** Returns the advertised application addresses of this node and of the nodes that are connected to it. */
    public Map<NodeId, Service> services() {
        ElectionDriver driver = local.last;
        Map<NodeId, Service> services = local.collectAdvertisedServices();
        services.keySet()
                .removeIf(id -> driver != null
                        && !id.equals(driver.config.self())
                        && !driver.loop().isConnected(id));
        return services;
    }

    /**
     * Returns the {@linkplain ElectionBuilder#instanceName names} of this node and of the others that it knows, some of
     * which may have stopped. Does not block.
     */
    public Map<NodeId, String> instanceNames() {
        ElectionDriver driver = local.last;
        return driver == null
                ? Map.of(config().self(), config().instanceName())
                : new TreeMap<>(driver.loop().instanceNames());
    }

    // --- giving up the leadership

    /** Transfers the leadership to the best follower, as {@link #handOff(int)} does for a given node. */
    public CompletableFuture<HandOffResult> handOff() {
        return handOff(0);
    }

    /**
     * Transfers the leadership to another node, for example before maintenance. Does not block. The result is
     * {@linkplain HandOffResult#done done} once this node has heard that the target leads. It waits for that for four
     * {@linkplain ElectionBuilder#timeout timeouts}, and longer if the lease store is slow. A transfer that is certain to
     * be refused does not stop the leader's task.
     *
     * <p>If this node has given up the leadership, the future also waits up to 3 seconds for {@code onRevoked} to return,
     * unless a callback has called this method.
     *
     * <p>From the {@linkplain ElectionBuilder#whileLeader(LeaderTask) leader's task} or one of its stop hooks, call
     * {@link #stepDown} instead. If they call this method, the successor waits for neither the task nor the hooks,
     * because the caller may be waiting for the result.
     *
     * <p>Throws {@code IllegalStateException} before {@link #start}. After {@link #close}, the transfer is refused.
     *
     * @param target the number of the node that is to take over, or 0 to let the leader choose the best follower
     * @return the result; a refused transfer is reported as a result with a reason, never as an exception
     */
    public CompletableFuture<HandOffResult> handOff(int target) {
        NodeId to = target == 0 ? null : NodeId.of(target);
        if (local.last == null && state.hasLeft()) {
            return CompletableFuture.completedFuture(new HandOffResult(false, to, "stopped"));
        }
        return config().safety() == Safety.CLASSIC
                ? CompletableFuture.completedFuture(new HandOffResult(false, to, "no-hand-off-at-classic"))
                : local.requireDriver().handOff(to);
    }

    /**
     * Gives up the leadership, if this node has it. The node is then not a candidate for the given time. Does not block.
     *
     * <p>The successor waits for the {@linkplain ElectionBuilder#whileLeader(LeaderTask) leader's task} and its stop hooks.
     * If the task itself calls this method, it is asked to stop as usual, and the successor waits only for the hooks.
     *
     * <p>Throws {@code IllegalStateException} before {@link #start}, and does nothing after {@link #close}.
     */
    public void stepDown(Duration duration) {
        control.request(new ElectionRequest.StepDown(duration, "asked"));
    }

    /**
     * Leaves the election, so that {@link #start} may be called again later. Otherwise it works like {@link #close},
     * except that all queued callbacks still run. Does nothing before the start.
     *
     * @throws IllegalStateException if this election belongs to an {@link ElectionNode}; close such an election
     *     instead, and open it again to rejoin
     */
    public void stop() {
        requireStandaloneElection(
                "stop() cannot be called on an election of an ElectionNode: call close() on the election"
                        + " instead, and open a new one to take part again");
        node.stop();
    }

    /** Throws with the given message if this election shares an {@link ElectionNode} with other elections. */
    private void requireStandaloneElection(String otherwise) {
        if (!name().isEmpty()) {
            throw new IllegalStateException(otherwise);
        }
    }

    /**
     * Leaves the election for good, and releases the leadership, so that another node can take over without waiting for
     * the lease to expire. Call it when the application shuts down. Afterwards this node does not lead, threads in
     * {@code awaitLeader} return, and no callback starts except a pending {@code onRevoked}. If this election belongs
     * to an {@link ElectionNode}, that node continues with its other elections.
     *
     * <p>This method blocks, even if the calling thread is interrupted. It first waits for the {@linkplain
     * ElectionBuilder#whileLeader(LeaderTask) leader's task} and for running scheduled jobs, even if the lease is lost;
     * see {@link ElectionBuilder#jobStopTimeout} for the limit. It then waits up to 5 seconds for the election to stop,
     * up to 5 more for the callbacks, and up to one more for queued log lines. A call from a callback skips the last
     * two waits.
     *
     * <p>While it waits for a job, this node is no candidate, but keeps a leadership that it has. So <b>no node runs
     * the task or begins another job</b> meanwhile. To shorten that time, let a long job watch {@link Lead#isLeaving}.
     * Or call {@code handOff().join()} first, so that a successor takes over the other work at once. After such a
     * transfer, the guard refuses the running job's writes as soon as the successor has sealed it, even if the job ends
     * within the limit.
     *
     * <p>If a job, the task or one of its stop hooks calls this method, neither the call nor the successor waits for
     * that caller, because the call would wait for itself. The same holds if such code calls {@code System.exit}. If a
     * callback calls {@code System.exit}, this method waits up to 5 seconds for the task and the jobs, and then logs
     * which of them are still running.
     *
     * <p>This method may be called more than once. A call before {@link #start} prevents the start. A database call
     * that is blocked keeps its thread until it returns.
     */
    @Override
    public void close() {
        node.close(local);
    }

    // --- diagnosis

    /**
     * Explains the state of the election: why this node leads, which node leads and since when, or why there is no
     * leader. The explanation also gives the state of each connection, and reports a stuck callback or task. Returns
     * {@code does-not-answer} if the event loop does not answer within a second.
     *
     * <p>{@link Explanation#toSentence} gives the result in plain English.
     */
    public Explanation explain() {
        Explanation answer = node.explain(() -> local.requireDriver().explain(), List.of(local));
        String failure = state.stopReason();
        // An election of an ElectionNode may have been closed while the node itself still runs.
        boolean hasLeft = state.hasLeft() && !answer.key().equals(Explanation.NOT_STARTED);
        return failure != null || hasLeft || answer.key().equals(Explanation.STOPPED)
                ? Explanation.of(Explanation.STOPPED).with("reason", failure == null ? "closed" : failure)
                : answer;
    }

    /**
     * Returns whether this node may vote and, if it may not, the reason. Never waits for the event loop or a disk, so a
     * health check may call it. If the loop has been blocked for seconds, the result is
     * {@link VotingState.Kind#NOT_RESPONDING}.
     */
    public VotingState votingState() {
        ElectionDriver driver = local.last;
        return driver == null ? VotingReport.STOPPED : driver.votingState();
    }

    /**
     * Returns why this voter cannot vote at present, and what to do about it. The text is the description of an
     * impaired {@link #votingState}. The result is empty if the node may vote, is an observer, or does not run.
     */
    public Optional<String> whyMute() {
        VotingState voting = votingState();
        return voting.isImpaired() && voting.kind() != VotingState.Kind.STOPPED
                ? Optional.of(voting.description())
                : Optional.empty();
    }

    /**
     * Compares the wall clocks of the nodes at this moment. Nodes ask each other for the time when they connect, and
     * every ten seconds after that. Clocks may differ by {@link ElectionBuilder#clockTolerance}; a larger difference is
     * logged.
     */
    public ClockComparison clocks() {
        ElectionDriver driver = local.last;
        Duration tolerance = config().clockTolerance();
        return driver == null
                ? ClockComparison.of(config().self(), Map.of(), tolerance)
                : driver.loop().compareClocks(tolerance);
    }

    @Override
    public Optional<Duration> clockOffset() {
        return clocks().offset();
    }

    /**
     * Returns the name of this election on its {@link ElectionNode}, or an empty string for a standalone election,
     * which was created with {@link ElectionBuilder#build}.
     */
    public String name() {
        return local.name;
    }

    /** Returns the configuration of this node. */
    public ElectionConfig config() {
        return local.config();
    }

    /** Returns the port on which this node listens. */
    public int port() {
        return node.requireGeneration().loop.port();
    }

    /** Returns an object that lists and changes the members of the running cluster. */
    public Members members() {
        return new Members(config(), config().self(), name());
    }

    /** Returns the advanced operations that few applications need, such as direct requests and hooks for tests. */
    public ElectionControl control() {
        return control;
    }

    LocalElection local() {
        return local;
    }
}
