package dev.regente.sim.algorithm;

import dev.regente.election.kernel.Kernel;
import dev.regente.sim.algorithm.paper.Setting;
import java.util.function.Function;

/**
 * The name that {@link KernelLoader} had in release 0.5. An implementation is found only if it is registered as a
 * service under the new name.
 *
 * @deprecated use {@link KernelLoader}
 */
@Deprecated
public interface KernelClasses extends KernelLoader {

    /** See {@link KernelLoader#findKernelClass}. */
    Function<Setting, Kernel<?>> find(String className);

    @Override
    default Function<Setting, Kernel<?>> findKernelClass(String className) {
        return find(className);
    }
}
