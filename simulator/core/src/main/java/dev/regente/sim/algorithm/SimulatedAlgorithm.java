package dev.regente.sim.algorithm;

import dev.regente.election.kernel.Kernel;
import dev.regente.sim.core.Program;
import dev.regente.sim.core.World;
import dev.regente.sim.run.SystemRun;
import dev.regente.sim.scenario.Assumption;
import dev.regente.sim.scenario.Scenario;
import java.util.Map;
import java.util.Set;

/**
 * An election algorithm that a scenario selects by its name in {@code cluster.algorithm}. Each node runs the algorithm
 * as a {@linkplain Kernel kernel} named {@value #PART}. The kernels report the leader by publishing the notifications
 * in {@link dev.regente.election.protocol.ElectionNotice}: {@code Elected} and {@code Revoked} when the node gains and
 * loses leadership, and {@code LeaderChanged} when the node accepts another leader, itself, or none.
 */
public interface SimulatedAlgorithm {

    /** The name of the election kernel among the parts of a node. A part is one of the kernels that the node runs. */
    String PART = "election";

    /** Returns the value of {@code cluster.algorithm} that selects this algorithm. */
    String name();

    /** Returns one line that says what the algorithm is and where it was published. */
    String description();

    /**
     * Creates the program that the nodes of the given scenario run. Every run needs a new program.
     *
     * @throws dev.regente.sim.scenario.ScenarioException if the algorithm cannot run the given scenario; the message
     *     says what to change
     */
    Program createProgram(Scenario scenario);

    /** Returns the category under which a message is counted. It is the same for all messages of one type. */
    SystemRun.Purpose classifyMessage(Object message);

    /**
     * Returns how many node ids a message carries, or 0 if the algorithm sends no ids. The report uses this number to
     * compute the bit complexity, that is, how many bits the algorithm sends.
     */
    int countCarriedIds(Object message);

    /**
     * Returns the properties that the algorithm guarantees, such as {@code one-leader-at-a-time}, each with the
     * assumptions that it needs. The algorithm does not guarantee a property that is not listed. See {@code
     * docs/simulator/scenario-format.md} for the names.
     */
    Map<String, Set<Assumption>> claims();

    /**
     * Returns the properties that the algorithm guarantees in the given scenario. Some settings of a scenario make a
     * property need more assumptions than {@link #claims()} lists.
     */
    default Map<String, Set<Assumption>> claims(Scenario scenario) {
        return claims();
    }

    /** Returns whether the kernels use an oracle that reports which nodes are down ({@code cluster.detector}). */
    boolean supportsOracleDetector();

    /** Returns whether the kernels learn that a connection has closed, even without an oracle. */
    default boolean noticesClosedConnections() {
        return false;
    }

    /**
     * Returns whether the algorithm supports two features of textbook exercises: starting an election on demand (the
     * scenario's {@code elect} action), and numbering nodes from 0. Only the textbook Bully and ring algorithms do.
     */
    default boolean supportsTextbookExercises() {
        return false;
    }

    /** Returns the figures that the algorithm adds to the final report of a run, such as {@code phases}. */
    default Map<String, Object> reportMetrics(World world) {
        return Map.of();
    }
}
