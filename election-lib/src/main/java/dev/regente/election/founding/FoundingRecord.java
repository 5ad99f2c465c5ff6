package dev.regente.election.founding;

import dev.regente.election.kernel.Value;

/**
 * What a data directory remembers of its cluster.
 *
 * @param voters the voters with which a former member has run, or those of the cluster that a new node has seen. Once
 *     a leader has changed the members, the last voters on which the cluster and the settings agreed
 * @param stoppedBy the voters of the larger cluster for which this node has stopped for good (rule F6), or {@link
 *     Voters#UNKNOWN}
 */
record FoundingRecord(Standing standing, Voters voters, Lineage lineage, Voters stoppedBy) {
    static final FoundingRecord NEW = new FoundingRecord(Standing.NEW, Voters.UNKNOWN, Lineage.UNKNOWN);

    /** How far the data directory has taken part in a cluster. */
    enum Standing {
        /** It has seen no cluster. */
        NEW,
        /** It has seen a cluster with other voters than those in its settings, so it never founds one. */
        SAW_CLUSTER,
        /** It has followed a leader, but still waits for the vote that its settings give it. */
        AWAITS_VOTE,
        /** It has voted, or followed a leader. */
        MEMBER
    }

    FoundingRecord(Standing standing, Voters voters, Lineage lineage) {
        this(standing, voters, lineage, Voters.UNKNOWN);
    }

    boolean isFormerMember() {
        return standing == Standing.AWAITS_VOTE || standing == Standing.MEMBER;
    }

    boolean isStopped() {
        return !stoppedBy.isUnknown();
    }

    FoundingRecord with(Standing other) {
        return new FoundingRecord(other, voters, lineage, stoppedBy);
    }

    FoundingRecord with(Voters agreed) {
        return new FoundingRecord(standing, agreed, lineage, stoppedBy);
    }

    FoundingRecord with(Lineage learned) {
        return new FoundingRecord(standing, voters, learned, stoppedBy);
    }

    FoundingRecord asStoppedBy(Voters larger) {
        return new FoundingRecord(standing, voters, lineage, larger);
    }

    Value.Rec toValue() {
        return Value.rec("founding-record")
                .with("standing", standing.name())
                .with("voters", voters.encode())
                .with("lineage", lineage.encode())
                .with("stoppedBy", stoppedBy.encode());
    }

    static FoundingRecord fromValue(Value value) {
        Value.Rec rec = (Value.Rec) value;
        return new FoundingRecord(
                Standing.valueOf(rec.text("standing")),
                Voters.decode(rec.text("voters")),
                Lineage.decode(rec.text("lineage")),
                Voters.decode(rec.text("stoppedBy")));
    }
}
