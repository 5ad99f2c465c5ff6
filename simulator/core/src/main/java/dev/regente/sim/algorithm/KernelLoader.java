package dev.regente.sim.algorithm;

import dev.regente.election.kernel.Kernel;
import dev.regente.sim.algorithm.paper.Setting;
import java.util.List;
import java.util.function.Function;

/**
 * Loads {@linkplain Kernel kernels} that users wrote, by the name of a Java class or of an external program. The
 * implementation is found with {@link java.util.ServiceLoader}; the browser build has no implementation.
 */
public interface KernelLoader {

    /**
     * Returns a factory that creates instances of the kernel class {@code className}.
     *
     * @throws dev.regente.sim.scenario.ScenarioException if there is no such class or it is not a kernel; the message
     *     says what to do
     */
    Function<Setting, Kernel<?>> findKernelClass(String className);

    /**
     * Returns a factory of kernels that run in the external program called {@code name}.
     *
     * @throws dev.regente.sim.scenario.ScenarioException if the user has given no program of that name on the command
     *     line, or the program does not start
     */
    Function<Setting, Kernel<?>> findProgram(String name);

    /** Returns the names of the records that a kernel class declares, which are taken to be its messages. */
    default List<String> listMessageTypes(String className) {
        return List.of();
    }
}
