package dev.regente.election.ring;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.StateFields;
import dev.regente.election.protocol.ElectionMessage.Lap;
import dev.regente.election.protocol.ElectionMessage.Nominated;
import java.util.Comparator;
import java.util.TreeMap;

/**
 * Remembers the newest ring message (lap) of each initiator (the node that started it), so that none is handled twice.
 */
final class SeenLaps {
    /** Orders the messages of one initiator: a nomination comes after the lap that led to it. */
    private static final Comparator<Seen> ORDER =
            Comparator.comparingInt(Seen::boot).thenComparingLong(Seen::seq).thenComparing(Seen::nominated);

    private final TreeMap<NodeId, Seen> newest = new TreeMap<>();

    private record Seen(int boot, long seq, boolean nominated) {}

    /** Records a lap and returns true, unless it is a repetition or another branch of a lap that was already seen. */
    boolean recordIfNew(Lap lap) {
        Seen news = new Seen(lap.id().boot(), lap.id().seq(), lap instanceof Nominated);
        Seen before = newest.get(lap.id().initiator());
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
                rec -> new Seen(rec.integer("boot"), rec.num("seq"), rec.flag("nominated")));
    }
}
