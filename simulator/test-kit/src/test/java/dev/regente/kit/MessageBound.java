package dev.regente.kit;

import dev.regente.election.protocol.ElectionMessage;
import dev.regente.election.protocol.ElectionMessage.RingMessage;
import dev.regente.sim.core.Checker;
import dev.regente.sim.core.Occurrence;
import dev.regente.sim.core.World;
import dev.regente.sim.scenario.Scenario;
import dev.regente.support.Seeds;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Set;

/**
 * Checks {@code messages-are-bounded}: whatever fails, n nodes send at most 60 n² messages within one timeout. A classic ring
 * may send n times as many, because it does not merge the elections that different nodes have started.
 *
 * <p>In a classic ring, a message that does not reach its initiator circulates for up to eight laps. So there the bound holds for
 * first laps, and the same number again is allowed for each further lap.
 *
 * <p>Such a formula may lack a rare term. From new seeds, only ten times as many messages count as a storm.
 */
final class MessageBound implements Checker {
    private static final int MAX_LAPS = 8;

    private final int nodes;
    private final boolean isClassicRing;
    private final long timeoutNanos;
    private final long bound;
    private final Deque<Long> recent = new ArrayDeque<>();
    private final Deque<Long> recentOfFurtherLaps = new ArrayDeque<>();

    MessageBound(Scenario scenario) {
        this.nodes = scenario.cluster().ids().size();
        this.isClassicRing = usesClassicRing(scenario.cluster());
        this.timeoutNanos = scenario.cluster().timeoutNanos();
        this.bound = 60L * nodes * nodes * (isClassicRing ? nodes : 1) * (Seeds.areNew() ? 10 : 1);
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
        return Set.of("messages-are-bounded");
    }

    @Override
    public void after(Occurrence o, World world) {
        for (Occurrence.Sent sent : o.sent()) {
            boolean isFurtherLap = hasMadeALap(o.message()) || hasMadeALap(sent.message());
            (isFurtherLap ? recentOfFurtherLaps : recent).add(world.now());
        }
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
        while (!sent.isEmpty() && world.now() - sent.peek() > timeoutNanos) {
            sent.remove();
        }
        if (sent.size() > most) {
            world.violation("messages-are-bounded", o.node(), sent.size() + " messages within one timeout");
        }
    }
}
