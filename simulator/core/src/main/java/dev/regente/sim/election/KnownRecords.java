package dev.regente.sim.election;

import dev.regente.election.kernel.Explanation;
import dev.regente.election.kernel.Roster;
import dev.regente.election.kernel.Value;
import dev.regente.election.protocol.Configuration;
import dev.regente.election.protocol.ElectionAsk;
import dev.regente.election.protocol.ElectionMessage;
import dev.regente.election.protocol.ElectionNotice;
import dev.regente.election.protocol.RegisterRow;
import dev.regente.election.ring.ClassicRing;
import dev.regente.sim.algorithm.paper.Bully1982;
import dev.regente.sim.algorithm.paper.EchoExtinction;
import dev.regente.sim.algorithm.paper.Invitation;
import dev.regente.sim.algorithm.paper.Measured;
import dev.regente.sim.algorithm.paper.NfdS;
import dev.regente.sim.algorithm.paper.RaftLike;
import dev.regente.sim.algorithm.paper.RingMessage;
import dev.regente.sim.algorithm.paper.Sale;
import dev.regente.sim.algorithm.paper.ViewChange;
import dev.regente.sim.core.Occurrence;
import dev.regente.sim.core.RecordReader;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Lists the components of every record that the built-in algorithms use, so that runs can be hashed without reflection,
 * which the browser build lacks.
 */
public final class KnownRecords implements RecordReader {
    // never iterated: its order is undefined
    private final Map<Class<?>, Function<Object, Object[]>> readers = new HashMap<>();

    /** Called by the service loader. */
    public KnownRecords() {
        // saved states, disk writes and explanations
        add(Value.Num.class, r -> values(r.value()));
        add(Value.Text.class, r -> values(r.value()));
        add(Value.Seq.class, r -> values(r.items()));
        add(Value.Rec.class, r -> values(r.name(), withoutHistory(r)));
        add(Explanation.class, r -> values(r.key(), r.details()));
        add(Explanation.Detail.class, r -> values(r.name(), r.value()));
        add(Occurrence.Written.class, r -> values(r.store(), r.ticket(), r.record()));
        // the messages, requests and notices of the election library
        add(ElectionMessage.class, r -> values(r.identity(), r.boot(), r.content()));
        add(ElectionMessage.Release.class, r -> values(r.leader(), r.term()));
        add(
                ElectionMessage.Greeting.class,
                r -> values(r.leader(), r.term(), r.promisedTerm(), r.knownIdentity(), r.isNew(), r.asks()));
        add(ElectionMessage.Heartbeat.class, r -> values(r.term(), r.stampNanos(), r.active(), r.release()));
        add(ElectionMessage.HeartbeatAck.class, r -> values(r.toBoot(), r.term(), r.stampNanos(), r.mayLead()));
        add(ElectionMessage.HeartbeatNack.class, r -> values(r.toBoot(), r.term(), r.promisedTerm(), r.barredNanos()));
        add(ElectionMessage.PreCheck.class, r -> values(r.round(), r.release()));
        add(
                ElectionMessage.PreCheckAnswer.class,
                r -> values(r.toBoot(), r.round(), r.yes(), r.leader(), r.term(), r.barredNanos(), r.promisedTerm()));
        add(ElectionMessage.Vote.class, r -> values(r.term(), r.release()));
        add(ElectionMessage.VoteGranted.class, r -> values(r.toBoot(), r.term()));
        add(
                ElectionMessage.VoteRefused.class,
                r -> values(r.toBoot(), r.term(), r.promisedTerm(), r.leader(), r.barredNanos()));
        add(ElectionMessage.Election.class, r -> values(r.round()));
        add(ElectionMessage.Alive.class, r -> values(r.toBoot(), r.round(), r.withinNanos()));
        add(ElectionMessage.Cannot.class, r -> values(r.toBoot(), r.round(), r.reason()));
        add(ElectionMessage.RingMessage.class, r -> values(r.kind(), r.hop(), r.hopsLeft(), r.node(), r.ids()));
        add(ElectionMessage.LapId.class, r -> values(r.initiator(), r.boot(), r.seq()));
        add(
                ElectionMessage.LapEntry.class,
                r -> values(
                        r.node(),
                        r.priority(),
                        r.eligible(),
                        r.yes(),
                        r.leader(),
                        r.term(),
                        r.barredNanos(),
                        r.promisedTerm(),
                        r.proven()));
        add(ElectionMessage.Nominate.class, r -> values(r.id(), r.hop(), r.hopsLeft(), r.leftNanos(), r.entries()));
        add(
                ElectionMessage.Nominated.class,
                r -> values(r.id(), r.hop(), r.hopsLeft(), r.leftNanos(), r.nominee(), r.aboveTerm(), r.withinNanos()));
        add(ElectionMessage.HopAck.class, r -> values(r.toBoot(), r.hop()));
        add(ElectionMessage.HandOffRequest.class, r -> values(r.term()));
        add(ElectionMessage.HandOffDeclined.class, r -> values(r.toBoot(), r.term(), r.reason()));
        add(ElectionMessage.HandOff.class, r -> values(r.term(), r.nextTerm()));
        add(ElectionMessage.ReplaceRequest.class, r -> values());
        add(
                ElectionMessage.ReplaceAccepted.class,
                r -> values(r.toIdentity(), r.toBoot(), r.promisedTerm(), r.leaseNanos()));
        add(ElectionMessage.ReplaceRefused.class, r -> values(r.toBoot(), r.reason()));
        add(ElectionMessage.ChangeRow.class, r -> values(r.request(), r.expected(), r.next()));
        add(ElectionMessage.RowAnswer.class, r -> values(r.request(), r.row()));
        add(ElectionMessage.HoldsRow.class, r -> values(r.row(), r.stampNanos()));
        add(ElectionMessage.ReleasesRow.class, r -> values(r.row(), r.target()));
        add(ElectionMessage.Introduction.class, r -> values(r.priority(), r.mayLead(), r.term()));
        add(RegisterRow.class, r -> values(r.term(), r.holder(), r.identity(), r.version()));
        add(ElectionMessage.Heir.class, r -> values(r.node(), r.boot(), r.term()));
        add(ElectionMessage.Resigned.class, r -> values(r.term(), r.heir()));
        add(ElectionMessage.Marked.class, r -> values(r.configuration(), r.body()));
        // The message's membership history and disk identity are not hashed, because they follow from earlier events,
        // and runs recorded by release 0.3 lack them.
        add(ElectionMessage.NewMembers.class, r -> values(r.members()));
        add(Configuration.class, r -> values(r.term(), r.version(), r.members()));
        add(Configuration.Id.class, r -> values(r.term(), r.version()));
        add(Configuration.Member.class, r -> values(r.id(), r.role(), r.priority(), r.address(), r.identity()));
        add(ElectionAsk.ChangeMembers.class, r -> values(r.members()));
        add(ElectionNotice.MembersChanged.class, r -> values(r.configuration(), r.isFirstDisk()));
        add(ElectionNotice.ChangeEnded.class, r -> values(r.refused()));
        add(ElectionAsk.HandOff.class, r -> values(r.target()));
        add(ElectionAsk.OfferHandOff.class, r -> values());
        add(ElectionAsk.DeclineHandOff.class, r -> values(r.target(), r.reason()));
        add(ElectionAsk.StepDown.class, r -> values(r.forNanos(), r.reason()));
        add(ElectionAsk.Eligible.class, r -> values(r.eligible(), r.reason()));
        add(ElectionAsk.TermFloor.class, r -> values(r.term()));
        add(ElectionAsk.Learn.class, r -> values(r.peer()));
        add(ElectionAsk.ClockGap.class, r -> values(r.nanos()));
        add(ElectionAsk.Expired.class, r -> values(r.token()));
        add(ElectionAsk.Replace.class, r -> values(r.force()));
        add(ElectionAsk.TellMembers.class, r -> values(r.peer()));
        add(ElectionAsk.Session.class, r -> values(r.peer(), r.number()));
        add(ElectionAsk.CloneIsRunning.class, r -> values(r.toldBy()));
        add(ElectionAsk.DiskProblem.class, r -> values(r.reason()));
        add(ElectionAsk.NewCluster.class, r -> values());
        add(ElectionAsk.Close.class, r -> values());
        add(Roster.Member.class, r -> values(r.id(), r.role(), r.priority()));
        add(ClassicRing.Start.class, r -> values());
        add(ElectionNotice.Suspected.class, r -> values(r.peer(), r.reason()));
        add(ElectionNotice.Trusted.class, r -> values(r.peer()));
        add(ElectionNotice.LeaderChanged.class, r -> values(r.leader(), r.term(), r.hearsay(), r.reason()));
        add(ElectionNotice.Elected.class, r -> values(r.token()));
        add(ElectionNotice.LeadUntil.class, r -> values(r.token(), r.untilNanos()));
        add(ElectionNotice.AtRisk.class, r -> values(r.token(), r.untilNanos()));
        add(ElectionNotice.Revoked.class, r -> values(r.token(), r.reason()));
        add(ElectionNotice.HandOffWanted.class, r -> values(r.target(), r.token()));
        add(ElectionNotice.HandOffEnded.class, r -> values(r.target(), r.done(), r.reason()));
        add(ElectionNotice.ReplaceEnded.class, r -> values(r.done(), r.reason()));
        add(ElectionNotice.DiskReturned.class, r -> values(r.peer()));
        add(ElectionNotice.Halted.class, r -> values(r.reason()));
        // the messages of the published algorithms
        add(Bully1982.Message.class, r -> values(r.procedure(), r.number(), r.answer(), r.yes()));
        add(EchoExtinction.Message.class, r -> values(r.kind(), r.id()));
        add(Invitation.Message.class, r -> values(r.kind(), r.node(), r.counter()));
        add(Measured.class, r -> values(r.name(), r.value()));
        add(Sale.Recorded.class, r -> values(r.id()));
        add(NfdS.Heartbeat.class, r -> values(r.number()));
        add(RaftLike.Message.class, r -> values(r.kind(), r.term(), r.granted()));
        add(ViewChange.Message.class, r -> values(r.kind(), r.view()));
        add(RingMessage.Id.class, r -> values(r.type(), r.id()));
        add(RingMessage.Elected.class, r -> values(r.id()));
        add(RingMessage.Directed.class, r -> values(r.type(), r.id(), r.forward()));
        add(RingMessage.Probe.class, r -> values(r.id(), r.phase(), r.hop(), r.forward()));
        add(RingMessage.Reply.class, r -> values(r.id(), r.phase(), r.forward()));
        add(RingMessage.Drawn.class, r -> values(r.round(), r.drawn(), r.hop(), r.unique()));
    }

    private <R extends Record> void add(Class<R> type, Function<R, Object[]> reader) {
        readers.put(type, record -> reader.apply(type.cast(record)));
    }

    /**
     * Returns the fields of a saved record. For a membership configuration the field {@code history} is omitted, so
     * that runs recorded by release 0.3 keep their hashes.
     */
    private static Map<String, Value> withoutHistory(Value.Rec rec) {
        if (!rec.name().equals("configuration") || !rec.has("history")) {
            return rec.fields();
        }
        Map<String, Value> fields = new TreeMap<>(rec.fields());
        fields.remove("history");
        return fields;
    }

    private static Object[] values(Object... values) {
        return values;
    }

    @Override
    public Function<Object, Object[]> reader(Class<?> type) {
        return readers.get(type);
    }
}
