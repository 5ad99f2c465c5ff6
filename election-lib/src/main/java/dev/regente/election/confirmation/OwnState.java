package dev.regente.election.confirmation;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.StateFields;
import org.jspecify.annotations.Nullable;

/** What a node knows of itself. The parts of the {@link FoundingKernel} share it. */
final class OwnState {
    FoundingRecord stored = FoundingRecord.NEW;
    /** The identity of the data directory. */
    long disk;
    /** Whether the data directory was ever found to be a copy. */
    boolean isCopy;
    /** Whether this node has voted or known a leader since its start, so that the {@link Planner} no longer decides. */
    boolean isSettled;

    // See FoundingAsk.Progress.
    @Nullable
    NodeId leader;

    Voters changed = Voters.UNKNOWN;
    long term;

    boolean hasChangedMembers() {
        return !changed.isUnknown();
    }

    Voters voters() {
        return hasChangedMembers() ? changed : stored.voters();
    }

    void saveOrRestoreFields(StateFields state) {
        stored = state.value("stored", stored, FoundingRecord::toValue, FoundingRecord::fromValue);
        disk = state.number("disk", disk);
        isCopy = state.flag("copy", isCopy);
        isSettled = state.flag("settled", isSettled);
        leader = state.node("leader", leader);
        changed = Voters.decode(state.text("changed", changed.encode()));
        term = state.number("term", term);
    }
}
