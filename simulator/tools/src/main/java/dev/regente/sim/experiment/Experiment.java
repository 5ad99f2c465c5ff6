package dev.regente.sim.experiment;

import dev.regente.sim.core.Choices;
import dev.regente.sim.files.ScenarioSource;
import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.scenario.ScenarioSetting;
import java.util.Comparator;
import java.util.List;
import java.util.ServiceLoader;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * A measurement that runs in the simulator and produces a Markdown report. The same settings always produce the same
 * report. Implementations are loaded by {@link ServiceLoader}: list the class in {@code
 * META-INF/services/dev.regente.sim.experiment.Experiment}.
 */
public interface Experiment {

    /** Returns the name by which {@code sim experiment} selects this experiment, in lower case with hyphens. */
    String name();

    /** Returns a one-line description. */
    String summary();

    /**
     * Runs the experiment, which may take minutes.
     *
     * @return the report in Markdown. It must start with a heading, below which the caller inserts the command line
     *     that produced the report
     * @throws IllegalArgumentException if the settings are not valid; the message says what to change
     */
    String run(Settings settings);

    /**
     * The settings of an experiment.
     *
     * @param seed the seed of all random numbers
     * @param runs the number of repetitions; 0 for the default of the experiment
     * @param progress receives lines about the progress
     * @param attachments receives the name and content of each file that accompanies the report, such as a table or a
     *     chart. The report may link to these files, but the caller need not save them
     */
    record Settings(long seed, int runs, Consumer<String> progress, BiConsumer<String, String> attachments) {
        /** Returns the number of runs that the user requested, or {@code standard} if the user requested none. */
        public int runsOr(int standard) {
            return runs == 0 ? standard : runs;
        }
    }

    /**
     * Runs a scenario once.
     *
     * @param yaml the scenario, as YAML text
     * @param settings settings that override those in {@code yaml}, such as {@code cluster.nodes=5}
     * @throws IllegalStateException if a property is violated
     */
    static ScenarioRun.Outcome simulate(String yaml, long seed, String... settings) {
        List<ScenarioSetting> changes =
                Stream.of(settings).map(ScenarioSetting::parse).toList();
        ScenarioRun run = new ScenarioRun(new ScenarioSource("the experiment", yaml).scenario(changes));
        ScenarioRun.Outcome outcome = run.run(Choices.unrecorded(seed));
        if (!outcome.held()) {
            throw new IllegalStateException(changes + ", seed " + seed + ": " + outcome.firstFailure());
        }
        return outcome;
    }

    /** Returns all experiments on the class path, sorted by name. */
    static List<Experiment> all() {
        return ServiceLoader.load(Experiment.class).stream()
                .map(ServiceLoader.Provider::get)
                .sorted(Comparator.comparing(Experiment::name))
                .toList();
    }

    /**
     * Returns the experiment with the given name.
     *
     * @throws IllegalArgumentException if there is none; the message lists all names
     */
    static Experiment named(String name) {
        return all().stream()
                .filter(experiment -> experiment.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("there is no experiment \"" + name
                        + "\"; available experiments: "
                        + String.join(", ", all().stream().map(Experiment::name).toList())));
    }
}
