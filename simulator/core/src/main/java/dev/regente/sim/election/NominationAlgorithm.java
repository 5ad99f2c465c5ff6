package dev.regente.sim.election;

import dev.regente.election.kernel.Kernel;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.nomination.BullyNominator;
import dev.regente.election.nomination.ClassicBully;
import dev.regente.election.nomination.ClassicRingSettings;
import dev.regente.election.nomination.ListRing;
import dev.regente.election.nomination.RandomNominator;
import dev.regente.election.nomination.RingNominator;
import dev.regente.election.protocol.ElectionMessage;
import dev.regente.election.protocol.ElectionSettings;
import dev.regente.election.protocol.Nominator;
import dev.regente.sim.algorithm.AlgorithmCatalog;
import dev.regente.sim.algorithm.SimulatedAlgorithm;
import dev.regente.sim.scenario.Scenario.Starters;
import dev.regente.sim.scenario.ScenarioException;
import dev.regente.sim.scenario.SpellingSuggestions;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The library's algorithms for nomination, that is, for choosing the node that tries to become the leader next.
 * Scenarios select them by name.
 *
 * <p>Normally the nominated node must then be confirmed by a majority. At the safety level {@code classic} there is no
 * such confirmation, and the algorithm alone elects the leader.
 */
public enum NominationAlgorithm {
    /** Nominates the highest-ranked node that answers. */
    BULLY,
    /**
     * Sends a message around the ring, and nominates the highest-ranked node that the message visits. At the level
     * {@code classic}, this is the textbook ring algorithm, whose message collects a list of ids.
     */
    RING,
    /**
     * Lets each node wait for a random time, and nominates the node whose wait ends first. This algorithm serves as a
     * baseline for comparing the others, and is not available at the level {@code classic}.
     */
    RANDOM;

    /** Returns a factory for the {@link Nominator} that implements this algorithm on one node. */
    public Function<Nominator.Confirmation, Nominator> nominatorFactory() {
        return switch (this) {
            case BULLY -> BullyNominator::new;
            case RING -> RingNominator::new;
            case RANDOM -> RandomNominator::new;
        };
    }

    /**
     * Creates the {@linkplain Kernel kernel} that one node runs at the safety level {@code classic}.
     *
     * @param initial the node that is the leader when the run starts, or null if there is none
     * @param starters which nodes hold an election when their process starts
     * @param hopNanos how long a node of a ring waits for its successor to answer; 0 selects a quarter of the timeout
     */
    Kernel<ElectionMessage> createClassicKernel(
            ElectionSettings settings, NodeId initial, Starters starters, long hopNanos) {
        boolean starts = starters.starts(settings.self(), false);
        return switch (this) {
            case BULLY -> new ClassicBully(settings, initial, chooseFirstElectionMode(starters.given(), starts));
            case RING -> {
                long hopTimeout = hopNanos == 0 ? settings.timeoutNanos() / 4 : hopNanos;
                yield new ListRing(ClassicRingSettings.of(settings, starts, hopTimeout), initial);
            }
            case RANDOM -> throw new IllegalStateException("random has no classic form");
        };
    }

    private static ClassicBully.FirstElectionTiming chooseFirstElectionMode(boolean given, boolean starts) {
        if (!given) {
            return ClassicBully.FirstElectionTiming.WHEN_CONNECTED;
        }
        return starts ? ClassicBully.FirstElectionTiming.AT_ONCE : ClassicBully.FirstElectionTiming.AFTER_OTHERS;
    }

    /** Returns the algorithm that has the given name in scenario files. */
    static NominationAlgorithm fromScenarioName(String algorithm) {
        List<String> names =
                Arrays.stream(values()).map(NominationAlgorithm::scenarioName).toList();
        int found = names.indexOf(algorithm);
        if (found < 0) {
            List<String> all = Stream.concat(
                            Stream.concat(names.stream(), Stream.of(ElectionSystem.DATABASE)),
                            AlgorithmCatalog.listBuiltInAlgorithms().stream().map(SimulatedAlgorithm::name))
                    .toList();
            throw new ScenarioException("there is no algorithm \"" + algorithm + "\" (cluster.algorithm)"
                    + SpellingSuggestions.formatSuggestion(algorithm, all) + " (known: " + String.join(", ", all)
                    + ", class:fully.qualified.Kernel, process:NAME)");
        }
        return values()[found];
    }

    /** Returns the name of this algorithm in scenario files. */
    public String scenarioName() {
        return name().toLowerCase(Locale.ROOT);
    }
}
