package dev.regente.election.confirmation;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tells clusters of the same name apart, even when their settings have become equal (rule F6).
 *
 * <p>The first step is a checksum of the voters that founded the cluster. Two clusters cannot be founded with the same
 * voters and disks, because their majorities would overlap. Each replacement of the voters by an edit of the settings
 * adds a step; a change of members by a leader does not. {@link #forcedBy} adds several, with a marker among them.
 *
 * @param steps the latest steps, oldest first; empty if the lineage is unknown, as after an upgrade from release 0.6
 */
public record Lineage(List<Long> steps) {
    public static final Lineage UNKNOWN = new Lineage(List.of());

    private static final int MAX_STEPS = 32;
    private static final long FORCED = 1;

    /** Copies the list. */
    public Lineage {
        steps = List.copyOf(steps.subList(Math.max(0, steps.size() - MAX_STEPS), steps.size()));
    }

    public boolean isUnknown() {
        return steps.isEmpty();
    }

    /** Returns the text that greetings compare; empty if the lineage is unknown. */
    public String id() {
        return isUnknown() ? "" : Long.toHexString(lastStep());
    }

    /** Returns the {@link #id} of each earlier list of voters that an edit has replaced, since the last forced node. */
    public List<String> listEarlierIds() {
        return isUnknown()
                ? List.of()
                : steps.subList(steps.lastIndexOf(FORCED) + 1, steps.size() - 1).stream()
                        .map(Long::toHexString)
                        .toList();
    }

    private long lastStep() {
        return steps.get(steps.size() - 1);
    }

    static Lineage foundedBy(Voters voters) {
        return UNKNOWN.continuedBy(voters);
    }

    /** Returns the lineage after these voters took over. It is stored and sent, so the formula must not change. */
    Lineage continuedBy(Voters voters) {
        long step = isUnknown() ? 0 : lastStep();
        for (var id : voters.ids()) {
            step = Long.rotateLeft((step ^ id.number()) * 0x9E3779B97F4A7C15L, 29);
        }
        List<Long> longer = new ArrayList<>(steps);
        longer.add(step);
        return new Lineage(longer);
    }

    /**
     * Returns the lineage after a node was forced to go on alone. It names the dropped disks too, because their nodes
     * may have no lineage, or one that the forced node has missed.
     */
    Lineage forcedBy(Voters alone, List<Long> droppedDisks) {
        List<Long> longer = new ArrayList<>(steps);
        longer.addAll(droppedDisks.subList(0, Math.min(droppedDisks.size(), MAX_STEPS / 2)));
        long step = ~new Lineage(longer).continuedBy(alone).lastStep();
        longer.addAll(List.of(FORCED, step));
        return new Lineage(longer);
    }

    /** Returns whether the cluster goes back to a forced node. It then refuses nodes that show no lineage. */
    public boolean isForced() {
        return steps.contains(FORCED);
    }

    /** Returns whether a node was forced to go on without the one that has this lineage and this disk. */
    boolean hasDropped(Lineage other, long disk) {
        List<Long> before = steps.subList(0, Math.max(0, steps.lastIndexOf(FORCED)));
        return (!other.isUnknown() && before.contains(other.lastStep()))
                || (!other.isForced() && before.contains(disk));
    }

    /** Returns whether both lineages are known, and differ. */
    boolean differsFrom(Lineage other) {
        return !isUnknown() && !other.isUnknown() && lastStep() != other.lastStep();
    }

    /** Returns whether this lineage continues {@code earlier} by one or more steps. */
    boolean descendsFrom(Lineage earlier) {
        return differsFrom(earlier) && steps.contains(earlier.lastStep());
    }

    String encode() {
        return steps.stream().map(Long::toHexString).collect(Collectors.joining(","));
    }

    static Lineage decode(String text) {
        return text.isEmpty()
                ? UNKNOWN
                : new Lineage(Stream.of(text.split(",", -1))
                        .map(step -> Long.parseUnsignedLong(step, 16))
                        .toList());
    }
}
