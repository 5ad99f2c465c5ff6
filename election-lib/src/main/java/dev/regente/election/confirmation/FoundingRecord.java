package dev.regente.election.confirmation;

import dev.regente.election.kernel.Value;
import dev.regente.election.protocol.MemberList.Member;
import java.util.List;

/**
 * What a data directory remembers of its cluster.
 *
 * @param voters the voters with which a former member has run, or those that a new node has seen or plans to vote with.
 *     Once a leader has changed the members, the last voters on which the cluster and the settings agreed
 * @param stoppedBy the voters of the cluster for which this node has stopped for good, or {@link Voters#UNKNOWN}
 * @param isDropped whether it has stopped for a forced node (rule F5). Release 0.7 also stopped for a larger cluster
 * @param termFloor see {@link Decision#termFloor}
 */
public record FoundingRecord(
        Standing standing, Voters voters, Lineage lineage, Voters stoppedBy, boolean isDropped, long termFloor) {
    public static final FoundingRecord NEW =
            new FoundingRecord(Standing.NEW, Voters.UNKNOWN, Lineage.UNKNOWN, Voters.UNKNOWN, false, 0);

    /** How far the data directory has taken part in a cluster. The names are stored. */
    public enum Standing {
        /** It has seen no cluster. */
        NEW,
        /** It has seen a cluster with other voters than those in its settings, so it never founds one. */
        SAW_CLUSTER,
        /** It has followed a leader, but still waits for the vote that its settings give it. */
        AWAITS_VOTE,
        /** It has voted, or followed a leader. */
        MEMBER
    }

    /**
     * Returns the record that makes a node the only voter (rule F5).
     *
     * @param droppedDisks the identities of the other voters' disks, as far as the node knows them
     */
    public FoundingRecord forceAlone(Member self, List<Long> droppedDisks, long floor) {
        Voters alone = new Voters(List.of(self));
        return NEW.with(Standing.MEMBER)
                .with(alone)
                .with(lineage.forcedBy(alone, droppedDisks))
                .withTermFloor(floor);
    }

    public boolean isFormerMember() {
        return standing == Standing.AWAITS_VOTE || standing == Standing.MEMBER;
    }

    /** See {@link NodeReport#ranAs}. */
    Lineage ranAs() {
        return isFormerMember() ? lineage : Lineage.UNKNOWN;
    }

    boolean isStopped() {
        return !stoppedBy.isUnknown();
    }

    FoundingRecord with(Standing other) {
        return new FoundingRecord(other, voters, lineage, stoppedBy, isDropped, termFloor);
    }

    FoundingRecord with(Voters agreed) {
        return new FoundingRecord(standing, agreed, lineage, stoppedBy, isDropped, termFloor);
    }

    FoundingRecord with(Lineage learned) {
        return new FoundingRecord(standing, voters, learned, stoppedBy, isDropped, termFloor);
    }

    /** Never lowers the floor. */
    FoundingRecord withTermFloor(long term) {
        return new FoundingRecord(standing, voters, lineage, stoppedBy, isDropped, Math.max(termFloor, term));
    }

    FoundingRecord asDroppedBy(Voters forced) {
        return new FoundingRecord(standing, voters, lineage, forced, true, termFloor);
    }

    public Value.Rec toValue() {
        return Value.rec("founding-record")
                .with("standing", standing.name())
                .with("voters", voters.encode())
                .with("lineage", lineage.encode())
                .with("stoppedBy", stoppedBy.encode())
                .with("dropped", isDropped)
                .with("termFloor", termFloor);
    }

    public static FoundingRecord fromValue(Value value) {
        Value.Rec rec = (Value.Rec) value;
        return new FoundingRecord(
                Standing.valueOf(rec.text("standing")),
                Voters.decode(rec.text("voters")),
                Lineage.decode(rec.text("lineage")),
                Voters.decode(rec.text("stoppedBy")),
                rec.has("dropped") && rec.flag("dropped"),
                rec.has("termFloor") ? rec.num("termFloor") : 0);
    }
}
