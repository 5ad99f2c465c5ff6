package dev.regente.election.nomination;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.StateFields;
import dev.regente.election.protocol.ElectionMessage.Lap;
import dev.regente.election.protocol.ElectionMessage.Nominated;
import java.util.Comparator;
import java.util.TreeMap;

/** Remembers the newest {@linkplain dev.regente.election.nomination lap} of each initiator, so that none is handled twice. */
final class SeenLaps {
    /** Orders the messages of one initiator: a nomination comes after the lap that led to it. */
    private static final Comparator<SeenLap> ORDER = Comparator.comparingInt(SeenLap::boot)
            .thenComparingLong(SeenLap::seq)
            .thenComparing(SeenLap::nominated);

    private final TreeMap<NodeId, SeenLap> newest = new TreeMap<>();

    private record SeenLap(int boot, long seq, boolean nominated) {}

    /**
     * Records a lap and returns true if it is newer than all that were seen from its initiator. Returns false for an
     * older lap, and for a second copy of the same lap, which may have arrived by another route.
     */
    boolean recordIfNew(Lap lap) {
        SeenLap news = new SeenLap(lap.id().boot(), lap.id().seq(), lap instanceof Nominated);
        SeenLap before = newest.get(lap.id().initiator());
        if (before != null && ORDER.compare(before, news) >= 0) {
            return false;
        }
        newest.put(lap.id().initiator(), news);
        return true;
    }

    /**
     * Forgets a node whose data directory was replaced. Its count of starts begins at 1 again, so its new laps would
     * otherwise seem old.
     */
    void forget(NodeId initiator) {
        newest.remove(initiator);
    }

    /** Saves or restores the state of this object; see {@link StateFields}. */
    void saveOrRestoreFields(StateFields state) {
        state.byNode(
                "seen",
                "seen",
                newest,
                (rec, lap) ->
                        rec.with("boot", lap.boot()).with("seq", lap.seq()).with("nominated", lap.nominated()),
                rec -> new SeenLap(rec.integer("boot"), rec.num("seq"), rec.flag("nominated")));
    }
}
