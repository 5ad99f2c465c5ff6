package dev.regente.sim.algorithm;

import dev.regente.sim.scenario.Scenario;
import java.util.List;
import java.util.Optional;

/**
 * The name that {@link AlgorithmCatalog} had in release 0.5.
 *
 * @deprecated use {@link AlgorithmCatalog}
 */
@Deprecated
public final class Algorithms {
    private Algorithms() {}

    /** See {@link AlgorithmCatalog#listBuiltInAlgorithms}. */
    public static List<SimulatedAlgorithm> all() {
        return AlgorithmCatalog.listBuiltInAlgorithms();
    }

    /** See {@link AlgorithmCatalog#usesKernelClass}. */
    public static boolean namesKernelClass(Scenario.Cluster cluster) {
        return AlgorithmCatalog.usesKernelClass(cluster);
    }

    /** See {@link AlgorithmCatalog#processName}. */
    public static Optional<String> processName(Scenario.Cluster cluster) {
        return AlgorithmCatalog.processName(cluster);
    }

    /** See {@link AlgorithmCatalog#usesUserKernel}. */
    public static boolean namesOwnKernel(Scenario.Cluster cluster) {
        return AlgorithmCatalog.usesUserKernel(cluster);
    }

    /** See {@link AlgorithmCatalog#find}. */
    public static Optional<SimulatedAlgorithm> find(Scenario.Cluster cluster) {
        return AlgorithmCatalog.find(cluster);
    }
}
