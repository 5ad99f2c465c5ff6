package dev.regente.kit;

import dev.regente.sim.core.Checker;
import dev.regente.sim.core.Occurrence;
import dev.regente.sim.core.World;
import dev.regente.sim.scenario.LibrarySettings;
import dev.regente.sim.scenario.Scenario;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Set;

/**
 * Checks {@code messages-are-bounded}: whatever fails, n nodes send at most 60 n² messages within one timeout. A classic ring
 * may send n times as many, because it does not merge the elections that different nodes have started.
 */
final class MessageBound implements Checker {
    private final long timeoutNanos;
    private final long bound;
    private final Deque<Long> recent = new ArrayDeque<>();

    MessageBound(Scenario scenario) {
        int nodes = scenario.cluster().ids().size();
        this.timeoutNanos = scenario.cluster().timeoutNanos();
        this.bound = 60L * nodes * nodes * (LibrarySettings.usesClassicRing(scenario.cluster()) ? nodes : 1);
    }

    @Override
    public Set<String> checkedProperties() {
        return Set.of("messages-are-bounded");
    }

    @Override
    public void after(Occurrence o, World world) {
        o.sent().forEach(sent -> recent.add(world.now()));
        while (!recent.isEmpty() && world.now() - recent.peek() > timeoutNanos) {
            recent.remove();
        }
        if (recent.size() > bound) {
            world.violation("messages-are-bounded", o.node(), recent.size() + " messages within one timeout");
        }
    }
}
