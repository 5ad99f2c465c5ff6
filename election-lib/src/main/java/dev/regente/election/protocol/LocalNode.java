package dev.regente.election.protocol;

import dev.regente.election.kernel.Explanation;
import dev.regente.election.kernel.Host;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Notice;
import dev.regente.election.kernel.Roster;
import dev.regente.election.kernel.StateFields;
import dev.regente.election.kernel.Value;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * The context that all classes of the election's state machine share: this node's identity, settings and connections,
 * and access to its {@link Host}, which provides the clock, network and timers. Methods that use the host work only
 * during an event.
 *
 * <p>The numbered rules are in {@code docs/internals/protocol/confirmation.md}.
 */
public final class LocalNode {
    private final ElectionSettings settings;
    private final NodeId self;
    private final Set<Rule> removed;
    private final boolean statesLease;
    private List<NodeId> others;
    private List<NodeId> otherVoters;
    private int quorum;
    /** The id of the member list that is on this node's disk. Each message carries it (rule R14). */
    private MemberList.Id stored = MemberList.Id.FIRST;

    private final Set<NodeId> connectedPeers = new TreeSet<>();
    private final Deadlines deadlines;

    private Host<ElectionMessage> host;
    private Roster roster;
    /** The roster that was last saved, and its value. A trace saves the state after each event. */
    private transient Map.Entry<Roster, Value> savedRoster;

    private long identity;
    private int boot;
    private boolean started;

    /** Creates a node that enforces all rules except those in {@code removed}. */
    public LocalNode(ElectionSettings settings, Set<Rule> removed) {
        this(settings, removed, false);
    }

    /** Creates a node that adds its lease to each acknowledgement if {@code statesLease} is true. */
    public LocalNode(ElectionSettings settings, Set<Rule> removed, boolean statesLease) {
        this.statesLease = statesLease;
        this.settings = settings;
        this.self = settings.self();
        this.removed = EnumSet.noneOf(Rule.class);
        this.removed.addAll(removed);
        this.roster = settings.roster();
        this.quorum = roster.quorum();
        this.deadlines = new Deadlines(settings);
        updatePeerLists();
    }

    private void updatePeerLists() {
        others = roster.ids().stream().filter(id -> !id.equals(self)).toList();
        otherVoters = others.stream().filter(roster::votes).toList();
    }

    // ------------------------------------------------------------------ identity

    /** Returns the settings of this node. */
    public ElectionSettings settings() {
        return settings;
    }

    /** Returns how long the steps of an election may take. */
    public Deadlines deadlines() {
        return deadlines;
    }

    /** Returns the id of this node. */
    public NodeId self() {
        return self;
    }

    /** Returns the members as configured, with the roles and priorities that they have reported. */
    public Roster roster() {
        return roster;
    }

    /** Updates a member with the role and priority that it has reported. */
    public void updateMember(Roster.Member member) {
        roster = roster.with(member);
    }

    /** Replaces the member list (rule R14). */
    public void setMembers(Roster members) {
        roster = members;
        quorum = members.quorum();
        updatePeerLists();
    }

    /** Records that {@code memberList} is durable, so that all further messages carry its id. */
    public void setStoredMemberList(MemberList.Id memberList) {
        stored = memberList;
    }

    /**
     * Adds or updates a member. This is needed with a lease store, whose candidates are not configured in advance. The
     * size of a majority stays the same.
     */
    public void addOrUpdateMember(Roster.Member member) {
        if (roster.contains(member.id())) {
            updateMember(member);
        } else {
            List<Roster.Member> members = new ArrayList<>(roster.members());
            members.add(member);
            members.sort(Comparator.comparing(Roster.Member::id));
            roster = new Roster(members);
        }
        updatePeerLists();
    }

    /** Removes a member that {@link #addOrUpdateMember} has added. The size of a majority stays the same. */
    public void removeMember(NodeId id) {
        roster = new Roster(roster.members().stream()
                .filter(member -> !member.id().equals(id))
                .toList());
        updatePeerLists();
    }

    /** Returns the other voters, in configured order. */
    public List<NodeId> otherVoters() {
        return otherVoters;
    }

    /** Returns the size of a majority: more than half of the voters. */
    public int quorum() {
        return quorum;
    }

    /** Returns whether this node has a vote. */
    public boolean hasVote() {
        return roster.votes(self);
    }

    /** Returns whether {@code rule} is in force. */
    public boolean enforces(Rule rule) {
        return !removed.contains(rule);
    }

    /** Returns the random number of this node's data directory. */
    public long identity() {
        return identity;
    }

    /** Returns the connected peers, as far as this node knows. */
    public Set<NodeId> connectedPeers() {
        return connectedPeers;
    }

    /** Returns how many times this node has started. */
    public int boot() {
        return boot;
    }

    /** Sets the identity of the data directory, and how many times this node has started. */
    public void setIdentityAndBootNumber(long ownIdentity, int number) {
        identity = ownIdentity;
        boot = number;
    }

    /** Returns whether the boot number is durable. No message may be sent before that. */
    public boolean isStarted() {
        return started;
    }

    /** Marks the boot number as durable. */
    public void markStarted() {
        started = true;
    }

    // ------------------------------------------------------------------ host

    /** Sets the host for the event that is about to be handled. */
    public void beginEvent(Host<ElectionMessage> current) {
        host = current;
    }

    /** Returns the host passed with the event being handled. */
    public Host<ElectionMessage> host() {
        return host;
    }

    /** Returns the time of this node's clock, in nanoseconds. */
    public long now() {
        return host.now();
    }

    /** Sends a message to a peer. */
    public void send(NodeId to, ElectionMessage.Body body) {
        boolean isFirst = stored.equals(MemberList.Id.FIRST);
        ElectionMessage message =
                new ElectionMessage(identity, boot, isFirst ? body : new ElectionMessage.Marked(stored, body));
        ElectionSettings.Times times = settings.times();
        host.send(to, statesLease ? message.withSenderLease(times.leaseNanos(), times.driftPpm()) : message);
    }

    /** Sends a message to all other nodes. */
    public void sendToAll(ElectionMessage.Body body) {
        others.forEach(id -> send(id, body));
    }

    /** Sends a message to all other voters. */
    public void sendToVoters(ElectionMessage.Body body) {
        otherVoters.forEach(id -> send(id, body));
    }

    /** Starts a timer that fires after {@code nanos}. */
    public void startTimer(String timer, long nanos) {
        host.startTimer(timer, nanos, nanos);
    }

    /** Stops the named timer, if it is running. */
    public void stopTimer(String timer) {
        host.stopTimer(timer);
    }

    /** Publishes an event to the application and to the other protocols on this node. */
    public void publish(Notice notice) {
        host.publish(notice);
    }

    /** Publishes the reason for a decision, as a key with details; see {@link Explanation#of(String, Object...)}. */
    public void explain(String key, Object... details) {
        host.explain(Explanation.of(key, details));
    }

    // ------------------------------------------------------------------ state

    /** Saves or restores the state of this object. */
    public void saveOrRestoreFields(StateFields state) {
        identity = state.number("identity", identity);
        boot = state.integer("boot", boot);
        started = state.flag("started", started);
        Roster before = roster;
        roster = state.value("roster", roster, this::toValue, Roster::fromValue);
        if (!roster.equals(before)) {
            updatePeerLists();
        }
        if (state.optional("storedTerm", !stored.equals(MemberList.Id.FIRST))) {
            stored = new MemberList.Id(
                    state.number("storedTerm", stored.term()), state.number("storedVersion", stored.version()));
        } else {
            stored = MemberList.Id.FIRST;
        }
        quorum = state.optional("quorum", quorum != settings.roster().quorum())
                ? state.integer("quorum", quorum)
                : settings.roster().quorum();
        deadlines.saveOrRestoreFields(state);
    }

    private Value toValue(Roster members) {
        if (savedRoster == null || !savedRoster.getKey().equals(members)) {
            savedRoster = Map.entry(members, members.toValue());
        }
        return savedRoster.getValue();
    }

    /** Converts nanoseconds to milliseconds for an explanation. A negative duration becomes 0. */
    public static long toMillis(long nanos) {
        return Math.max(0, nanos) / 1_000_000;
    }
}
