package dev.regente.sim.algorithm;

import dev.regente.sim.core.Program;
import dev.regente.sim.core.World;
import dev.regente.sim.run.SystemRun;
import dev.regente.sim.scenario.Assumption;
import dev.regente.sim.scenario.Scenario;
import java.util.Map;
import java.util.Set;

/**
 * An election algorithm that a scenario selects by its name in {@code cluster.algorithm}. Each node runs the algorithm
 * as a kernel (a deterministic state machine) named {@value #PART}. The kernels report the leader by publishing the
 * notifications in {@link dev.regente.election.protocol.ElectionNotice}: {@code Elected} and {@code Revoked} when the
 * node gains and loses leadership, and {@code LeaderChanged} when the node accepts another leader, itself, or none.
 */
public interface SimulatedAlgorithm {

    /** The name under which the election kernel runs on each node, next to any other kernels. */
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
    SystemRun.Purpose purposeOf(Object message);

    /**
     * Returns how many node ids a message carries, which is used to compute the bit complexity. Returns 0 if the
     * algorithm sends no ids.
     */
    int countCarriedIds(Object message);

    /**
     * Returns the properties that the algorithm claims to have, each with the assumptions that it needs; see {@code
     * docs/simulator/scenario-format.md} for the names. A property that is not listed is never claimed.
     */
    Map<String, Set<Assumption>> claims();

    /**
     * Returns the claims in the given scenario, whose settings may make the algorithm rely on more than its paper does.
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
