package dev.regente.sim.election;

import dev.regente.election.protocol.ElectionMessage;
import dev.regente.election.protocol.ElectionMessage.RingMessage;
import dev.regente.sim.core.Checker;
import dev.regente.sim.core.Occurrence;
import dev.regente.sim.core.World;
import dev.regente.sim.scenario.PropertyType;
import dev.regente.sim.scenario.Scenario;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Set;

/**
 * Checks {@code messages-are-bounded}: whatever fails, n nodes send at most a multiple of n² messages within one timeout, or
 * within 30 heartbeats if that is shorter. A classic ring may send n times as many, because it does not merge the elections
 * that different nodes have started.
 *
 * <p>In a classic ring, a message that does not reach its initiator circulates for up to eight laps. So there the bound holds for
 * first laps, and the same number again is allowed for each further lap.
 */
public final class MessageBoundCheck implements Checker {
    /** The multiple of n² that holds in the runs from fixed seeds. */
    public static final int TIGHT = 60;

    /** The multiple for any other run. The formula may lack a rare term, so only ten times as many messages are a storm. */
    public static final int LOOSE = 10 * TIGHT;

    private static final int MAX_LAPS = 8;
    private static final int MAX_HEARTBEATS = 30;

    private final int nodes;
    private final boolean isClassicRing;
    private final long windowNanos;
    private final int multiple;
    private final int multiplePerDisturbance;
    private final Deque<Long> recent = new ArrayDeque<>();
    private final Deque<Long> recentOfFurtherLaps = new ArrayDeque<>();
    private final Deque<Long> recentDisturbances = new ArrayDeque<>();

    /**
     * Creates the check.
     *
     * @param multiple how many times n² messages may be sent
     * @param multiplePerDisturbance what each fault, repair and request within the same time adds to {@code multiple}
     */
    public MessageBoundCheck(Scenario.Cluster cluster, int multiple, int multiplePerDisturbance) {
        this.nodes = cluster.ids().size();
        this.isClassicRing = usesClassicRing(cluster);
        this.windowNanos = cluster.heartbeatNanos() == 0
                ? cluster.timeoutNanos()
                : Math.min(cluster.timeoutNanos(), MAX_HEARTBEATS * cluster.heartbeatNanos());
        this.multiple = multiple;
        this.multiplePerDisturbance = multiplePerDisturbance;
    }

    private static boolean usesClassicRing(Scenario.Cluster cluster) {
        return switch (cluster.algorithm()) {
            case "list-ring", "chang-roberts", "chang-roberts-starters" -> true;
            case "ring" -> cluster.safety().equals("classic") || cluster.heartbeatNanos() == 0;
            default -> false;
        };
    }

    @Override
    public Set<String> checkedProperties() {
        return Set.of(PropertyType.MESSAGES_ARE_BOUNDED.key());
    }

    @Override
    public void after(Occurrence o, World world) {
        if (o.isFaultOrRepair() || o.kind() == Occurrence.Kind.ASKED) {
            recentDisturbances.add(world.now());
        }
        if (o.sent().isEmpty()) {
            return;
        }
        Long now = world.now();
        for (Occurrence.Sent sent : o.sent()) {
            boolean isFurtherLap = hasMadeALap(o.message()) || hasMadeALap(sent.message());
            (isFurtherLap ? recentOfFurtherLaps : recent).add(now);
        }
        long allowed = multiple + (long) multiplePerDisturbance * countRecent(recentDisturbances, world);
        long bound = allowed * nodes * nodes * (isClassicRing ? nodes : 1);
        check(recent, bound, o, world);
        check(recentOfFurtherLaps, (MAX_LAPS - 1) * bound, o, world);
    }

    private boolean hasMadeALap(Object message) {
        return isClassicRing
                && message instanceof ElectionMessage election
                && election.body() instanceof RingMessage lap
                && lap.hopsLeft() > 0
                && lap.hopsLeft() <= (MAX_LAPS - 1) * nodes;
    }

    private void check(Deque<Long> sent, long most, Occurrence o, World world) {
        if (countRecent(sent, world) > most) {
            world.violation(
                    PropertyType.MESSAGES_ARE_BOUNDED.key(), o.node(), sent.size() + " messages within one timeout");
            sent.clear();
        }
    }

    private int countRecent(Deque<Long> times, World world) {
        while (!times.isEmpty() && world.now() - times.peek() > windowNanos) {
            times.remove();
        }
        return times.size();
    }
}
