package dev.regente.election.protocol;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Value;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The earlier versions of a cluster's member list ({@link MemberList}). The history may be incomplete, because its
 * size is limited and release 0.3 neither stores nor forwards it.
 *
 * @param steps the versions before the present one, the oldest first
 * @param removed the ids of former members, in the order of their removal
 */
public record History(List<Step> steps, List<NodeId> removed) {
    /** The maximum number of steps that are kept. */
    public static final int MOST_STEPS = 32;
    /** The maximum number of removed ids that are kept. */
    public static final int MOST_REMOVED = 64;
    /** The empty history. */
    public static final History NONE = new History(List.of(), List.of());

    /**
     * A summary of one version of the member list.
     *
     * @param digest a hash of the members
     * @param soleVoter the only voter, or null if there were several
     */
    public record Step(int digest, @Nullable NodeId soleVoter) {}

    /** Keeps the newest steps and removed ids, up to their limits. */
    public History {
        steps = keepLast(steps, MOST_STEPS);
        removed = keepLast(removed, MOST_REMOVED);
    }

    private static <T> List<T> keepLast(List<T> all, int most) {
        return List.copyOf(all.subList(Math.max(0, all.size() - most), all.size()));
    }

    /**
     * Returns the history of the next version.
     *
     * @param present the version that is replaced
     * @param earlier the ids that are or were members
     * @param next the members of the next version
     */
    History append(Step present, Collection<NodeId> earlier, Collection<NodeId> next) {
        List<Step> moreSteps = new ArrayList<>(steps);
        moreSteps.add(present);
        List<NodeId> gone = new ArrayList<>(removed);
        earlier.stream().filter(each -> !gone.contains(each)).forEach(gone::add);
        gone.removeAll(next);
        return new History(moreSteps, gone);
    }

    Value toValue() {
        List<Value> numbers = new ArrayList<>();
        for (Step each : steps) {
            numbers.add(Value.of(each.digest));
            numbers.add(Value.of(each.soleVoter == null ? 0 : each.soleVoter.number()));
        }
        // Store each step as two plain numbers, because the on-disk record that contains the history is limited to 4
        // KiB.
        return Value.rec("history").with("steps", new Value.Seq(numbers)).with("removed", Value.nodes(removed));
    }

    static History fromValue(Value.Rec rec) {
        List<Value> numbers = rec.seq("steps");
        List<Step> steps = new ArrayList<>();
        for (int i = 0; i + 1 < numbers.size(); i += 2) {
            int voter = toInt(numbers.get(i + 1));
            steps.add(new Step(toInt(numbers.get(i)), voter == 0 ? null : NodeId.of(voter)));
        }
        return new History(steps, rec.nodes("removed"));
    }

    private static int toInt(Value value) {
        return Math.toIntExact(((Value.Num) value).value());
    }
}
