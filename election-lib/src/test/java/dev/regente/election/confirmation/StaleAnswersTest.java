package dev.regente.election.confirmation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.kernel.Event;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Restored;
import dev.regente.election.kernel.Roster;
import dev.regente.election.nomination.BullyNominator;
import dev.regente.election.nomination.RingNominator;
import dev.regente.election.protocol.ElectionAsk;
import dev.regente.election.protocol.ElectionMessage;
import dev.regente.election.protocol.ElectionMessage.AckWithLease;
import dev.regente.election.protocol.ElectionMessage.Alive;
import dev.regente.election.protocol.ElectionMessage.Body;
import dev.regente.election.protocol.ElectionMessage.Cannot;
import dev.regente.election.protocol.ElectionMessage.HandOffDeclined;
import dev.regente.election.protocol.ElectionMessage.HeartbeatAck;
import dev.regente.election.protocol.ElectionMessage.HeartbeatNack;
import dev.regente.election.protocol.ElectionMessage.HopAck;
import dev.regente.election.protocol.ElectionMessage.Nominate;
import dev.regente.election.protocol.ElectionMessage.PreVoteAnswer;
import dev.regente.election.protocol.ElectionMessage.ReplaceAccepted;
import dev.regente.election.protocol.ElectionMessage.ReplaceRefused;
import dev.regente.election.protocol.ElectionMessage.RowAnswer;
import dev.regente.election.protocol.ElectionMessage.VoteGranted;
import dev.regente.election.protocol.ElectionMessage.VoteRefused;
import dev.regente.election.protocol.LeaseRow;
import dev.regente.election.protocol.NominatingNode;
import dev.regente.election.protocol.RecordedEffects;
import dev.regente.election.protocol.RoundTimes;
import dev.regente.election.protocol.SafetyLevel;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Each answer of the protocol arrives from an earlier term or round, and for an earlier process, at a moment at which
 * the current answer would decide something. Only the current one may have an effect.
 */
class StaleAnswersTest {
    /** Creates the answer to a process, in a term or round. */
    private interface Answer {
        Body create(int boot, long round);
    }

    /**
     * A node that waits for an answer.
     *
     * @param deliver passes an answer to the node, and returns what the node then sends, publishes and decides
     */
    private record Waiting(int boot, long round, RecordedEffects effects, Function<Body, List<?>> deliver) {
        boolean reactsTo(Body answer) {
            Map<String, Long> timers = Map.copyOf(effects.timers());
            return !deliver.apply(answer).isEmpty() || !timers.equals(effects.timers());
        }
    }

    private record Row(Supplier<Waiting> node, Answer answer) {
        @Override
        public String toString() {
            return answer.create(0, 0).getClass().getSimpleName();
        }
    }

    private static final long NOW = new RecordedEffects().now();

    static List<Row> rows() {
        long barred = 30 * ScriptedKernel.MILLI;
        return List.of(
                new Row(() -> campaignAgain(false), VoteGranted::new),
                new Row(() -> campaignAgain(false), (boot, term) -> new VoteRefused(boot, term, term, null, 0)),
                new Row(() -> campaignAgain(false), (boot, term) -> new VoteRefused(boot, term, 0, null, barred)),
                new Row(() -> campaignAgain(true), StaleAnswersTest::acknowledge),
                new Row(
                        () -> campaignAgain(true),
                        (boot, term) -> new AckWithLease(acknowledge(boot, term), 500 * ScriptedKernel.MILLI, 0)),
                new Row(() -> campaignAgain(true), (boot, term) -> new HeartbeatNack(boot, term, 0, barred)),
                new Row(() -> nominate(3), (boot, round) -> new PreVoteAnswer(boot, round, true, null, 0, 0, 0)),
                new Row(() -> nominate(2), (boot, round) -> new Alive(boot, round, barred)),
                new Row(() -> nominate(2), (boot, round) -> new Cannot(boot, round, "no-quorum")),
                new Row(StaleAnswersTest::sendLap, HopAck::new),
                new Row(StaleAnswersTest::replaceDisk, (boot, disk) -> new ReplaceAccepted(disk, boot, 0, 0)),
                new Row(() -> campaignAgain(true), (boot, term) -> new ReplaceRefused(boot, ReplaceRefused.RETURNED)),
                new Row(StaleAnswersTest::readLeaseStore, (boot, request) -> new RowAnswer(request, LeaseRow.FIRST)));
    }

    @ParameterizedTest
    @MethodSource("rows")
    void onlyTheCurrentAnswerHasAnEffect(Row row) {
        Waiting node = row.node().get();
        Body current = row.answer().create(node.boot(), node.round());
        assertThat(Stream.of(
                                row.answer().create(node.boot(), node.round() - 1),
                                row.answer().create(node.boot() - 1, node.round()))
                        .filter(stale -> !stale.equals(current)))
                .isNotEmpty()
                .noneMatch(node::reactsTo);
        assertThat(node.reactsTo(current)).isTrue();
    }

    /** This answer at most postpones the next request for leadership, so its age is not checked. */
    @Test
    void staleRefusalOfATransferDoesNotDisturbACampaign() {
        Waiting node = campaignAgain(false);
        assertThat(node.reactsTo(new HandOffDeclined(node.boot(), node.round() - 1, "busy")))
                .isFalse();
        assertThat(node.reactsTo(new VoteGranted(node.boot(), node.round()))).isTrue();
    }

    @Test
    void eachAnswerHasARow() {
        assertThat(Stream.of(ElectionMessage.class.getClasses())
                        .filter(type -> type.isRecord() && type != HandOffDeclined.class)
                        .filter(type -> Stream.of(type.getRecordComponents())
                                .anyMatch(part -> part.getName().equals("toBoot")))
                        .map(Class::getSimpleName))
                .isNotEmpty()
                .isSubsetOf(rows().stream().map(Row::toString).toList());
    }

    private static HeartbeatAck acknowledge(int boot, long term) {
        return new HeartbeatAck(boot, term, NOW, true);
    }

    /** The second process of a node campaigns in term 2, and depends on node 1 alone. */
    private static Waiting campaignAgain(boolean hasWon) {
        ScriptedKernel node = new ScriptedKernel();
        // Each process waits for one timeout, so the second campaign begins at NOW.
        node.effects.pass(-1_000);
        node.start(ScriptedKernel.admitted());
        node.campaign(1);
        node.start(node.kernel.termRecord());
        long term = node.campaign(1);
        assertThat(term).isEqualTo(2);
        assertThat(node.effects.now()).isEqualTo(NOW);
        node.on(new Event.LinkDown<>(ScriptedKernel.N2));
        if (hasWon) {
            node.receive(1, new VoteGranted(node.boot(), term));
        }
        return awaitNode1(node, term);
    }

    /** The identity of the new disk takes the place of a round. */
    private static Waiting replaceDisk() {
        ScriptedKernel node = new ScriptedKernel();
        node.start(TermRecord.createEmpty(ScriptedKernel.N3, 3), new ElectionAsk.Replace(false));
        node.receive(2, new ReplaceAccepted(3, node.boot(), 0, 0));
        return awaitNode1(node, 3);
    }

    private static Waiting awaitNode1(ScriptedKernel node, long round) {
        return new Waiting(
                node.boot(),
                round,
                node.effects,
                answer -> Stream.concat(node.receive(1, answer).stream(), node.notices.stream())
                        .toList());
    }

    /** Node 3 waits for its pre-vote, and node 2 for the answer of node 3. */
    private static Waiting nominate(int self) {
        NominatingNode node = new NominatingNode(self, BullyNominator::new);
        node.begin();
        if (self == 2) {
            node.agree(1);
        }
        return awaitPeer(node, self == 2 ? 3 : 1, node.round());
    }

    private static Waiting sendLap() {
        NominatingNode node = new NominatingNode(2, RingNominator::new);
        node.begin();
        return awaitPeer(node, 3, ((Nominate) node.effects.sent().get(0).body()).hop());
    }

    private static Waiting awaitPeer(NominatingNode node, int peer, long round) {
        node.effects.sent();
        return new Waiting(1, round, node.effects, answer -> {
            node.receive(peer, answer);
            return Stream.concat(node.effects.sent().stream(), node.decisions.stream())
                    .toList();
        });
    }

    private static Waiting readLeaseStore() {
        RecordedEffects effects = new RecordedEffects();
        NodeId store = NodeId.of(64);
        LeaseKernel kernel = new LeaseKernel(
                RoundTimes.settings(ScriptedKernel.N1, Roster.of(1), SafetyLevel.LEASED),
                store,
                BullyNominator::new,
                Set.of());
        kernel.on(new Event.Started<>(Restored.NOTHING, 1), effects);
        long request = ((ElectionMessage.ChangeRow) effects.sent().get(0).body()).request();
        return new Waiting(1, request, effects, answer -> {
            kernel.on(new Event.Received<>(store, new ElectionMessage(64, 1, answer)), effects);
            return effects.sent();
        });
    }
}
