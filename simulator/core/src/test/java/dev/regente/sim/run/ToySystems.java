package dev.regente.sim.run;

import dev.regente.election.kernel.NodeId;
import dev.regente.sim.core.Checker;
import dev.regente.sim.core.Occurrence;
import dev.regente.sim.core.Program;
import dev.regente.sim.core.Toys;
import dev.regente.sim.core.World;
import dev.regente.sim.scenario.Scenario;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Wraps the small test kernels as simulated systems. The "hasty" system is also registered in META-INF/services. */
public final class ToySystems {
    private ToySystems() {}

    /** Nodes that ping each other; {@code atEnd} is called at the end of the run. */
    public static SystemUnderTest pingAck(Consumer<World> atEnd) {
        return new SystemUnderTest() {
            @Override
            public String name() {
                return "ping-ack";
            }

            @Override
            public String description() {
                return "a toy";
            }

            @Override
            public SystemRun open(Scenario scenario) {
                return new PingRun(Toys.pingAck(scenario.cluster().ids(), true), atEnd);
            }
        };
    }

    private record PingRun(Program program, Consumer<World> consumer) implements SystemRun, Checker {
        @Override
        public List<Checker> checkers() {
            return List.of(this);
        }

        @Override
        public void after(Occurrence occurrence, World world) {}

        @Override
        public void atEnd(World world) {
            consumer.accept(world);
        }
    }

    /** The hasty election, which breaks its invariant. */
    public static final class HastySystem implements SystemUnderTest {
        @Override
        public String name() {
            return "hasty";
        }

        @Override
        public String description() {
            return "a toy";
        }

        @Override
        public SystemRun open(Scenario scenario) {
            return new HastyRun(Toys.hasty(scenario.cluster().ids()));
        }
    }

    private record HastyRun(Program program) implements SystemRun {
        @Override
        public Optional<NodeId> leader(World world) {
            return world.nodes().stream()
                    .filter(world::isUp)
                    .filter(id -> id.equals(
                            world.kernel(id, "hasty", Toys.Hasty.class).leader()))
                    .findFirst();
        }
    }
}
