package dev.regente.sim.textbook;

import dev.regente.election.kernel.NodeId;
import dev.regente.sim.algorithm.AlgorithmCatalog;
import dev.regente.sim.algorithm.SimulatedAlgorithm;
import dev.regente.sim.core.Occurrence;
import dev.regente.sim.core.World;
import dev.regente.sim.scenario.NodeLabels;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.textbook.Round.Step;
import java.util.List;

/**
 * Adds to the steps of a run what only a reader of its algorithm knows: the reasons, and who waits for what. The kernels
 * cannot report this themselves, because their explanations are part of the fingerprints of recorded runs.
 */
interface Narrator {
    /** Returns the narrator of a scenario's algorithm; for most algorithms, one that adds nothing. */
    static Narrator of(Scenario scenario) {
        Scenario.Cluster cluster = scenario.cluster();
        NodeLabels labels = NodeLabels.of(scenario);
        return switch (findAlgorithmName(scenario)) {
            case "bully" -> new BullyNarrator(cluster.ids(), labels);
            case "ring", "list-ring" -> new RingNarrator(cluster.ids(), labels, true);
            case "chang-roberts", "chang-roberts-starters" -> new RingNarrator(cluster.ids(), labels, false);
            case "", "le-lann" -> new Narrator() {};
            default -> AlgorithmCatalog.isRing(cluster) ? new PhaseNarrator() : new Narrator() {};
        };
    }

    /** Returns the name of the algorithm, or an empty text for another system, or if a majority confirms the leader. */
    static String findAlgorithmName(Scenario scenario) {
        Scenario.Cluster cluster = scenario.cluster();
        if (!scenario.system().equals("election")) {
            return "";
        }
        return AlgorithmCatalog.find(cluster)
                .map(SimulatedAlgorithm::name)
                .orElse(cluster.safety().equals("classic") ? cluster.algorithm() : "");
    }

    /** Returns the steps of an event, other than sending, with their reasons. Called for each event of a node. */
    default List<Step> explain(Occurrence event, World world, List<Step> steps) {
        return steps;
    }

    /** Returns the step that sends a message, with its reason. */
    default Step explainSend(Occurrence event, Occurrence.Sent sent, Step step) {
        return step;
    }

    /** Returns who waits for what at this moment. */
    default List<Step> listWaits(World world) {
        return List.of();
    }

    /** Returns whether the node has dropped out of the election. */
    default boolean isPassive(NodeId node) {
        return false;
    }
}
