package dev.regente.labs.judge;

import dev.regente.election.kernel.Kernel;
import dev.regente.labs.definition.Lab;
import dev.regente.labs.text.LocalizedTexts;
import dev.regente.sim.algorithm.paper.Setting;
import java.util.List;
import java.util.function.Consumer;

/**
 * Creates instances of a student's {@linkplain Kernel kernel}. A new instance is created each time a node starts,
 * either in this JVM or in a separate process.
 */
@FunctionalInterface
public interface KernelFactory {
    /** Creates a kernel for the node that {@code setting} describes. */
    Kernel<?> createKernel(Setting setting);

    /** Called when a run begins, to discard the state of earlier runs. */
    default void beginRun(Lab lab, Lab.Test test, long seed) {}

    /**
     * Called when a run has ended.
     *
     * @throws UnfinishedRunException if the kernels ran in a process that ended too early
     */
    default void endRun() {}

    /** Returns warnings for the student from the runs so far. They do not fail any test. */
    default List<String> warnings(LocalizedTexts texts) {
        return List.of();
    }

    /**
     * Passes those {@link #warnings} that can explain a slow run to {@code listener} as soon as they arise, on the thread of
     * the run. It may get a warning more than once.
     */
    default void reportWarningsTo(Consumer<String> listener, LocalizedTexts texts) {}
}
