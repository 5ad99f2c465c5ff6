package dev.regente.kit;

import dev.regente.election.confirmation.ElectionKernel;
import dev.regente.election.kernel.Kernel;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.protocol.ElectionSettings;
import dev.regente.election.protocol.Nominator;
import dev.regente.sim.core.Program;
import dev.regente.sim.election.ElectionProgram;
import dev.regente.sim.election.ElectionSystem;
import dev.regente.sim.run.SystemRun;
import dev.regente.sim.run.SystemUnderTest;
import dev.regente.sim.scenario.Scenario;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Set;

/** The library's election with a defect that the simulator's built-in checks must notice. */
enum PlantedDefect implements SystemUnderTest {
    NONE,
    /** From 2 s on its clock, the nominator begins no election, so the cluster falls silent. */
    STOPS_WITHOUT_TIMER,
    /** Likewise, but the nominator is asked again and again. */
    STOPS_WITH_TIMER,
    /** Likewise, but only until 20 s on its clock, so that an election is late. */
    STALLS,
    /** Every leader allows for only half of the drift that the nodes are set to tolerate. */
    HALF_OF_THE_DRIFT;

    private static final long STOP_NANOS = 2_000_000_000L;
    private static final long RESUME_NANOS = 20_000_000_000L;

    @Override
    public String description() {
        return "the election library with a planted defect";
    }

    @Override
    public SystemRun open(Scenario scenario) {
        SystemRun election = new ElectionSystem().withoutEarlyChecks().open(scenario);
        Program planted = new PlantedProgram(this, (ElectionProgram) election.program());
        InvocationHandler withProgram = (proxy, method, arguments) ->
                method.getName().equals("program") ? planted : method.invoke(election, arguments);
        return createProxy(SystemRun.class, withProgram);
    }

    private record PlantedProgram(PlantedDefect defect, ElectionProgram real) implements Program {
        @Override
        public List<Part<?>> parts(NodeId node) {
            ElectionSettings settings = real.settings().apply(node);
            Kernel<?> kernel = new ElectionKernel(
                    defect == HALF_OF_THE_DRIFT
                            ? settings.withDriftPpm(settings.times().driftPpm() / 2)
                            : settings,
                    confirmation ->
                            defect.plant(real.nomination().nominatorFactory().apply(confirmation), confirmation),
                    Set.of());
            return List.of(new Part<>(ElectionProgram.PART, kernel));
        }

        @Override
        public boolean keepsOnlyLast(String part, String store) {
            return real.keepsOnlyLast(part, store);
        }

        @Override
        public String messageType(String part, Object message) {
            return real.messageType(part, message);
        }
    }

    private Nominator plant(Nominator real, Nominator.Confirmation confirmation) {
        if (this == NONE || this == HALF_OF_THE_DRIFT) {
            return real;
        }
        return createProxy(Nominator.class, (proxy, method, arguments) -> {
            if (!method.getName().equals("begin")
                    || !isStopped(confirmation.node().now())) {
                return method.invoke(real, arguments);
            }
            if (this != STOPS_WITHOUT_TIMER) {
                confirmation.backOff("planted");
            }
            return null;
        });
    }

    private boolean isStopped(long nowNanos) {
        return nowNanos > STOP_NANOS && (this != STALLS || nowNanos < RESUME_NANOS);
    }

    private static <T> T createProxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }
}
