package dev.regente.sales.log;

import dev.regente.election.Attachment;
import dev.regente.election.Election;
import dev.regente.election.ElectionConfig;
import dev.regente.election.ElectionEvent;
import dev.regente.election.Leadership;
import dev.regente.election.kernel.Ask;
import dev.regente.election.kernel.ClockComparison;
import dev.regente.election.kernel.MemberChanges;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Notice;
import dev.regente.election.kernel.Roster;
import dev.regente.election.kernel.Value;
import dev.regente.election.observe.QueuedLog;
import dev.regente.sales.domain.Decision;
import java.net.URI;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * The base class of the two implementations of {@link SalesLog}, {@link ReplicatedLog} and {@link SharedLog}. It
 * connects the log to the election, and keeps what the nodes report to each other: their HTTP addresses, their last log
 * indexes, and why they cannot lead. Call {@link #createContact}, {@link #connectToElection}, {@link #onElectionStarted} and
 * {@link #close} in that order.
 */
public abstract class AbstractSalesLog implements SalesLog, AutoCloseable {
    private static final QueuedLog LOG = QueuedLog.of(AbstractSalesLog.class).onAllThreads();
    private static final Leadership NO_LEADER = new Leadership(Optional.empty(), 0, false, false, Instant.EPOCH);

    final NodeId self;
    final NodeStatusListener listener;
    private final ElectionConfig config;
    private final Map<NodeId, URI> http = new ConcurrentHashMap<>();
    private final Set<NodeId> connected = ConcurrentHashMap.newKeySet();
    private final Map<NodeId, Long> logEnds = new ConcurrentHashMap<>();
    /**
     * A random number that identifies this process. It comes from {@code SecureRandom} because it also serves as the
     * {@link #secret} that authenticates forwarded requests.
     */
    private final long process = new SecureRandom().nextLong();

    private final Map<NodeId, Long> processes = new ConcurrentHashMap<>();
    private final AtomicLong lastTerm = new AtomicLong();
    private Attachment<PeerMessage> contact;
    /** The election of this node. It is null until {@link #connectToElection} sets it. */
    private volatile Election election;

    AbstractSalesLog(ElectionConfig config, NodeStatusListener listener) {
        this.config = config;
        this.self = config.self();
        this.listener = listener;
    }

    /**
     * Creates the attachment through which the nodes report to each other.
     *
     * @param ownHttp this node's advertised HTTP address
     */
    public Attachment<?> createContact(URI ownHttp) {
        http.put(self, ownHttp);
        contact = Attachment.of("contact", new PeerMessagingKernel(ownHttp.toString(), process), new PeerMessageCodec())
                .followsMembers(MemberChanges.IGNORED)
                .listener(this::onContactNotice);
        return contact;
    }

    /** Gives this log its election. Before this call the log knows no leader, and refuses all requests. */
    public void connectToElection(Election running) {
        election = running;
    }

    /** Called after the election has started. */
    public abstract void onElectionStarted();

    /** Called with each event of the election, on its listener thread. */
    public void onElectionEvent(ElectionEvent event) {
        lastTerm.accumulateAndGet(leadership().term(), Math::max);
    }

    @Override
    public abstract void close();

    // ---- the election

    final Election election() {
        return election;
    }

    /** Returns the current leadership as this node knows it. */
    Leadership leadership() {
        Election known = election;
        return known == null ? NO_LEADER : known.leadership();
    }

    /** Compares the wall clocks of the nodes at this moment. */
    public final ClockComparison compareClocks() {
        Election known = election;
        return known == null ? ClockComparison.of(self, Map.of(), config.clockTolerance()) : known.clocks();
    }

    /**
     * Queues a request for one of the kernels that are attached to the election. The supplier creates the request
     * later, on the election's event loop. Returns false if the node is not running or is overloaded.
     */
    boolean sendToKernel(Attachment<?> kernel, Supplier<Ask> request) {
        return election != null && kernel.request(request);
    }

    // ---- the other nodes

    final void onContactNotice(Notice notice) {
        if (notice instanceof PeerMessagingNotice.Link link) {
            if (link.up()) {
                connected.add(link.peer());
            } else {
                connected.remove(link.peer());
            }
            listener.onLinkChanged(link.peer(), link.up());
        } else if (notice instanceof PeerMessagingNotice.Received received) {
            NodeId from = received.from();
            if (received.message() instanceof PeerMessage.Address address) {
                Long before = processes.put(from, address.process());
                try {
                    http.put(from, URI.create(address.http()));
                } catch (IllegalArgumentException e) {
                    LOG.warn("{} reported an invalid HTTP address. Check --advertise and --http on that node", from);
                }
                if (before != null && before != address.process()) {
                    onPeerRestarted(from);
                }
                listener.onPeerReported(from, address.process(), address.state());
            } else if (received.message() instanceof PeerMessage.LogEnd extent) {
                logEnds.put(from, extent.lastIndex());
            } else if (received.message() instanceof PeerMessage.OperatorCommand command) {
                submitOperatorCommand(from, command.payload());
            } else {
                onSnapshotMessage(from, received.message());
            }
        }
    }

    /**
     * Called when a peer has restarted. {@link #reportedLastIndex} still returns what the peer reported before the
     * restart.
     */
    void onPeerRestarted(NodeId peer) {}

    /**
     * Called when a peer asks for a part of a database snapshot, or sends a part. Does nothing by default, because only
     * {@link ReplicatedLog} uses snapshots.
     */
    void onSnapshotMessage(NodeId from, PeerMessage message) {}

    private void submitOperatorCommand(NodeId from, Value.Bytes payload) {
        submit(payload)
                .whenComplete((decision, failure) -> LOG.info(
                        "Result of an operator's command from {}: {}",
                        from,
                        failure != null
                                ? "failed: " + failure.getMessage()
                                : decision instanceof Decision.Declined declined
                                        ? "declined: " + declined.detail()
                                        : "done"));
    }

    final boolean send(NodeId to, PeerMessage message) {
        return sendToKernel(contact, () -> new PeerMessagingRequest.Send(to, message));
    }

    /** Publishes this node's last log index to its peers, within about a second. */
    final boolean reportLogEnd(long lastIndex) {
        return sendToKernel(contact, () -> new PeerMessagingRequest.ReportLogEnd(lastIndex));
    }

    /** Tells the peers why this node cannot lead. An empty text means that it can. */
    public final void reportIneligibleReason(String state) {
        sendToKernel(contact, () -> new PeerMessagingRequest.ReportState(state));
    }

    /**
     * Sends an operator's command to the {@linkplain SalesLog coordinator}. The message may be lost, so the caller must
     * repeat it until the command's effect is visible in the database.
     */
    public final void sendToCoordinator(Value.Bytes payload) {
        leadership()
                .leader()
                .filter(leader -> !leader.equals(self))
                .ifPresent(leader -> send(leader, new PeerMessage.OperatorCommand(payload)));
    }

    /** Returns the last log index that a peer has reported. */
    final OptionalLong reportedLastIndex(NodeId node) {
        Long end = logEnds.get(node);
        return end == null ? OptionalLong.empty() : OptionalLong.of(end);
    }

    // ---- status

    /** Returns this node's fencing token while it accepts requests as the leader; otherwise 0. */
    abstract long servingToken();

    /** Returns how many milliseconds ago this node's data was last known to be up to date, or empty if it never was. */
    abstract OptionalLong ageMillis();

    /** Returns the last log index of the given node, as far as this node knows it. */
    abstract OptionalLong lastIndex(NodeId node);

    /** Returns why this running node cannot work as the leader; empty if it is healthy. */
    public abstract Optional<String> unhealthyReason();

    @Override
    public final long secret() {
        return process;
    }

    @Override
    public final boolean isPeerSecret(long secret) {
        return secret != 0 && processes.containsValue(secret);
    }

    @Override
    public final boolean isServing() {
        return servingToken() != 0;
    }

    @Override
    public final ClusterStatus status() {
        Leadership known = leadership();
        long token = servingToken();
        return new ClusterStatus(
                self,
                known.leader(),
                known.leader().isPresent() ? known.term() : lastTerm.get(),
                token,
                token != 0,
                ageMillis(),
                currentMembers().entrySet().stream()
                        .map(each -> createNodeStatus(each.getKey(), each.getValue()))
                        .toList(),
                unhealthyReason().or(this::describeIfNotMember),
                compareClocks());
    }

    @Override
    public final Optional<String> describeMissingMajority() {
        List<NodeId> voters = listVoters();
        long reachable = voters.stream()
                .filter(id -> id.equals(self) || connected.contains(id))
                .count();
        int needed = voters.size() / 2 + 1;
        return reachable >= needed
                ? Optional.empty()
                : Optional.of("only " + reachable + " of " + voters.size() + " servers "
                        + (reachable == 1 ? "is" : "are") + " reachable, and " + needed + " are needed");
    }

    final List<NodeId> listVoters() {
        return currentMembers().keySet().stream()
                .filter(member -> member.role() != Roster.Role.OBSERVER)
                .map(Roster.Member::id)
                .toList();
    }

    private Optional<String> describeIfNotMember() {
        return currentMembers().keySet().stream().anyMatch(member -> member.id().equals(self))
                ? Optional.empty()
                : Optional.of(
                        "it is not a member of the cluster: it was removed, or has not been added yet. Its log says what to do");
    }

    private Map<Roster.Member, String> currentMembers() {
        Election known = election;
        if (known != null) {
            return known.control().members();
        }
        Map<Roster.Member, String> configured = new LinkedHashMap<>();
        config.roster()
                .members()
                .forEach(each -> configured.put(each, config.addresses().get(each.id())));
        return configured;
    }

    private ClusterStatus.Node createNodeStatus(Roster.Member member, String address) {
        return new ClusterStatus.Node(
                member.id(),
                address,
                member.role().name().toLowerCase(Locale.ROOT),
                member.priority(),
                lastIndex(member.id()),
                Optional.ofNullable(http.get(member.id())));
    }
}
