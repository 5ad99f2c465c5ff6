package dev.regente.election.confirmation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.kernel.Ask;
import dev.regente.election.kernel.Event;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Notice;
import dev.regente.election.kernel.Restored;
import dev.regente.election.kernel.Roster;
import dev.regente.election.kernel.Value;
import dev.regente.election.nomination.BullyNominator;
import dev.regente.election.protocol.ElectionMessage;
import dev.regente.election.protocol.ElectionMessage.Body;
import dev.regente.election.protocol.ElectionMessage.Heartbeat;
import dev.regente.election.protocol.ElectionMessage.HeartbeatAck;
import dev.regente.election.protocol.ElectionMessage.Marked;
import dev.regente.election.protocol.ElectionMessage.NewMembers;
import dev.regente.election.protocol.ElectionMessage.PreVote;
import dev.regente.election.protocol.ElectionMessage.PreVoteAnswer;
import dev.regente.election.protocol.ElectionMessage.Vote;
import dev.regente.election.protocol.ElectionMessage.VoteGranted;
import dev.regente.election.protocol.ElectionSettings;
import dev.regente.election.protocol.MemberList;
import dev.regente.election.protocol.Nominator;
import dev.regente.election.protocol.RecordedEffects;
import dev.regente.election.protocol.RecordedEffects.Sent;
import dev.regente.election.protocol.RoundTimes;
import dev.regente.election.protocol.Rule;
import dev.regente.election.protocol.SafetyLevel;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The kernel of node 3, to which a test sends single events. The disk of each node has the node's number as its
 * identity, and the timeout and the lease are 500 ms. After each event the state moves to a new kernel, which shows
 * that all of it is saved and restored.
 */
final class ScriptedKernel {
    static final NodeId N1 = NodeId.of(1);
    static final NodeId N2 = NodeId.of(2);
    static final NodeId N3 = NodeId.of(3);
    static final long MILLI = 1_000_000;

    final RecordedEffects effects = new RecordedEffects();
    ElectionSettings settings = RoundTimes.settings(N3, Roster.of(3), SafetyLevel.LEASED);
    Set<Rule> removed = Set.of();
    Function<Nominator.Confirmation, Nominator> algorithm = BullyNominator::new;
    ElectionKernel kernel;

    /** While this is set, no write becomes durable. */
    boolean holdsWrites;

    /** What the last event has published. */
    List<Notice> notices = List.of();

    /** The keys of the explanations that the last event has given. */
    List<String> reasons = List.of();

    /** Returns the record of a disk that may vote, knows nodes 1 and 2, and has never voted. */
    static TermRecord admitted() {
        TermRecord empty = TermRecord.createEmpty(N3, 3);
        return empty.with(empty.disk().asAdmitted().withPeer(N1, 1, 0).withPeer(N2, 2, 0));
    }

    /** Returns the voters with these numbers, such as "1 2 3". */
    static List<MemberList.Member> voters(String numbers) {
        return Stream.of(numbers.split(" "))
                .map(Integer::valueOf)
                .map(id -> new MemberList.Member(NodeId.of(id), Roster.Role.VOTER, 0, "host" + id, id))
                .toList();
    }

    /** Makes the next start one without a data directory. */
    void keepNothing() {
        settings = new ElectionSettings(
                N3,
                settings.roster(),
                settings.safety(),
                settings.times(),
                settings.preemption(),
                false,
                true,
                settings.staggers());
    }

    /** Starts a process, which is connected to nodes 1 and 2. */
    List<Sent> start(TermRecord record, Ask... first) {
        return start(record, 0, first);
    }

    /** Starts a process on a disk that is the copy with this number. */
    List<Sent> start(TermRecord record, long copy, Ask... first) {
        kernel = new ElectionKernel(settings, algorithm, removed);
        effects.timers().keySet().forEach(effects::stopTimer);
        kernel.on(
                new Event.Started<>(new Restored(Map.of(TermRecord.STORE, List.of(record.toValue())), copy), 3),
                effects);
        Stream.of(first).forEach(ask -> kernel.on(new Event.Asked<>(ask), effects));
        kernel.on(new Event.LinkUp<>(N1), effects);
        return on(new Event.LinkUp<>(N2));
    }

    /** Returns what the kernel sends for this event, and once its writes are durable. */
    List<Sent> on(Event<ElectionMessage> event) {
        kernel.on(event, effects);
        moveState();
        while (!holdsWrites && !effects.written().isEmpty()) {
            kernel.on(new Event.Durable<>(effects.lastTicket()), effects);
            moveState();
        }
        notices = effects.published();
        reasons = effects.reasons();
        return effects.sent();
    }

    private void moveState() {
        ElectionKernel used = kernel;
        kernel = new ElectionKernel(settings, algorithm, removed);
        Value initial = kernel.save();
        kernel.restore(used.save());
        assertThat(kernel.save()).isEqualTo(used.save());
        used.restore(initial);
        assertThat(used.save()).isEqualTo(initial);
    }

    List<Sent> ask(Ask request) {
        return on(new Event.Asked<>(request));
    }

    /** Delivers a message of a peer that has the same members as this node. */
    List<Sent> receive(int from, Body body) {
        MemberList members = kernel.memberList();
        boolean isMarked = members != null && !(body instanceof NewMembers) && !(body instanceof Marked);
        return receive(from, from, 1, isMarked ? new Marked(members.id(), body) : body);
    }

    List<Sent> receive(int from, long disk, int boot, Body body) {
        return on(new Event.Received<>(NodeId.of(from), new ElectionMessage(disk, boot, body)));
    }

    /** Lets time pass until this timer, which must be running, fires. */
    List<Sent> fire(String timer) {
        assertThat(effects.timers()).containsKey(timer);
        effects.pass(Math.max(0, effects.timers().get(timer)));
        effects.stopTimer(timer);
        return on(new Event.TimerFired<>(timer));
    }

    int boot() {
        return kernel.termRecord().boot();
    }

    /** Ends the wait after the start, lets these peers agree to the pre-vote, and returns the term of the campaign. */
    long campaign(int... agreeing) {
        long round = ((PreVote) fire(Follower.START_GRACE).get(0).body()).round();
        for (int peer : agreeing) {
            receive(peer, new PreVoteAnswer(boot(), round, true, null, 0, 0, 0));
        }
        return kernel.termRecord().promisedTerm();
    }

    /** Makes this node the leader with the support of node 1, and returns its token. */
    long lead() {
        long term = campaign(1);
        receive(1, new VoteGranted(boot(), term));
        acknowledge(1, term);
        assertThat(isLeader()).isTrue();
        return term;
    }

    List<Sent> acknowledge(int from, long term) {
        return receive(from, new HeartbeatAck(boot(), term, effects.now(), true));
    }

    List<Sent> heartbeat(int from, long term) {
        return receive(from, new Heartbeat(term, effects.now(), true, null));
    }

    boolean isLeader() {
        return kernel.isLeader(effects.now());
    }

    /** Returns whether this node gives node 1 its vote in this term. */
    boolean votes(long term) {
        return receive(1, new Vote(term, null)).contains(new Sent(1, new VoteGranted(1, term)));
    }

    /** Returns the nodes that get a message of this type. */
    static List<Integer> receivers(List<Sent> sent, Class<? extends Body> type) {
        return sent.stream()
                .filter(each -> type.isInstance(each.body()))
                .map(Sent::to)
                .toList();
    }
}
