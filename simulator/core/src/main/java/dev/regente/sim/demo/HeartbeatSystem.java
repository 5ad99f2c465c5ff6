package dev.regente.sim.demo;

import dev.regente.election.kernel.NodeId;
import dev.regente.sim.core.Program;
import dev.regente.sim.core.World;
import dev.regente.sim.run.OptionalKeys;
import dev.regente.sim.run.SystemRun;
import dev.regente.sim.run.SystemUnderTest;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.scenario.ScenarioException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A minimal system without an election, for benchmarks of the simulator: every node sends heartbeats to the first node
 * at a fixed rate.
 */
public final class HeartbeatSystem implements SystemUnderTest {
    @Override
    public String name() {
        return "heartbeats";
    }

    @Override
    public String description() {
        return "all nodes send heartbeats to the first node, without an election; for benchmarks of the simulator";
    }

    @Override
    public Map<String, String> findUnreadKeys(Scenario scenario) {
        return OptionalKeys.listAllBut(scenario, false, List.of("heartbeat"));
    }

    @Override
    public boolean hasPeriodicTimers(Scenario.Cluster cluster) {
        return true;
    }

    @Override
    public SystemRun open(Scenario scenario) {
        long interval = scenario.cluster().heartbeatNanos();
        if (interval == 0) {
            throw new ScenarioException(
                    "the system \"heartbeats\" cannot run while cluster.heartbeat is off; set it, for example to 100ms");
        }
        NodeId first = scenario.cluster().ids().get(0);
        Program program = createProgram(first, interval);
        return new SystemRun() {
            @Override
            public Program program() {
                return program;
            }

            @Override
            public Optional<NodeId> leader(World world) {
                return Optional.of(first);
            }

            @Override
            public Purpose purpose(String messageType) {
                return Purpose.LIVENESS;
            }
        };
    }

    /** Returns a program in which all nodes send heartbeats to the node {@code first}. */
    public static Program createProgram(NodeId first, long intervalNanos) {
        return new Program() {
            @Override
            public List<Part<?>> parts(NodeId node) {
                return List.of(new Part<>("beat", new HeartbeatKernel(node, first, intervalNanos)));
            }

            @Override
            public List<NodeId> connections(NodeId node, List<NodeId> all) {
                return node.equals(first) ? all : List.of(first);
            }
        };
    }
}
