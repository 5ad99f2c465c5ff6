package dev.regente.sim.explore.system;

import dev.regente.sim.algorithm.AlgorithmCatalog;
import dev.regente.sim.explore.Bounds;
import dev.regente.sim.explore.CounterexampleFile;
import dev.regente.sim.explore.Explorable;
import dev.regente.sim.explore.kernel.KernelModel;
import dev.regente.sim.explore.search.Model;
import dev.regente.sim.files.BundledScenarios;
import dev.regente.sim.files.RunFiles;
import dev.regente.sim.files.ScenarioSource;
import dev.regente.sim.run.RunFile;
import dev.regente.sim.scenario.Proposition;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.scenario.ScenarioException;
import dev.regente.sim.scenario.Units;
import dev.regente.sim.yaml.ScenarioYaml;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The system that the user has asked the model checker to explore, with its model and bounds. The user may name a
 * built-in {@link Explorable} system, a scenario, or the state of a recorded run at a given time.
 *
 * @param name the name as the user gave it
 * @param scenario the lines of the scenario if it came from a file, otherwise empty
 * @param ownKernel true if the nodes run a user-written kernel class
 * @param bounds the limits of the state space that the user gave, completed with the system's defaults
 * @param coverage which expectations of the scenario the model checks, and which settings it ignores
 */
public record ExploreTarget(
        String name,
        List<String> scenario,
        boolean ownKernel,
        Bounds bounds,
        Model<?> model,
        ExplorationCoverage coverage) {

    /**
     * Resolves a name to a target. The name is tried as an explorable system, as {@code RUN-FILE@TIME}, as a scenario
     * file and as a bundled scenario, in this order.
     */
    public static ExploreTarget find(String name, Bounds bounds) throws IOException {
        ExploreTarget target = find(name, bounds, what -> true);
        if (target.model instanceof KernelModel model && model.cluster() instanceof ScenarioCluster cluster) {
            // Only a new search gets these bounds. A counterexample is replayed within those in its file.
            Bounds wider = DetectorBounds.allowSuspicions(cluster, target.bounds);
            return wider.equals(target.bounds) ? target : find(name, wider, what -> true);
        }
        return target;
    }

    /** Returns the {@link #coverage} without the checks that, as the search has shown, could not have failed. */
    public ExplorationCoverage coverageAfterSearch() {
        return model instanceof KernelModel searched && searched.cluster() instanceof ScenarioCluster cluster
                ? coverage.afterSearch(cluster.scenario(), searched)
                : coverage;
    }

    private static ExploreTarget find(String name, Bounds bounds, Predicate<Proposition> wanted) throws IOException {
        var system = Explorable.named(name);
        if (system.isPresent()) {
            Bounds all = bounds.or(system.get().standard());
            return new ExploreTarget(name, List.of(), false, all, system.get().open(all), ExplorationCoverage.NONE);
        }
        Optional<Path> recording = findRecording(name);
        if (recording.isPresent()) {
            RunFile file = RunFiles.load(recording.get());
            Bounds all = bounds.or(ScenarioModelFactory.defaultBounds(file.scenario()));
            long nanos = Units.parseNanos(name.substring(name.lastIndexOf('@') + 1));
            ExplorationCoverage coverage = ExplorationCoverage.of(file.scenario(), all, wanted);
            KernelModel model = ScenarioModelFactory.createModelFromRun(file, nanos, all, coverage.checked());
            return new ExploreTarget(
                    name,
                    List.of(),
                    AlgorithmCatalog.usesKernelClass(file.scenario().cluster()),
                    model.bounds(),
                    model,
                    coverage);
        }
        ScenarioSource source;
        try {
            source = ScenarioSource.find(name);
        } catch (ScenarioException e) {
            List<String> names = Explorable.all().stream().map(Explorable::name).toList();
            throw new ScenarioException(e.getMessage() + "; explore also accepts these systems: " + names);
        }
        boolean file = Files.isRegularFile(Path.of(name));
        return createForScenario(
                source,
                source.checkedScenario(List.of()),
                file ? source.text().lines().toList() : List.of(),
                bounds,
                wanted);
    }

    /** Returns the file that a name of the form {@code RUN-FILE@TIME} refers to; empty for any other name. */
    public static Optional<Path> findRecording(String name) {
        int at = name.lastIndexOf('@');
        return at > 0 ? Optional.of(Path.of(name.substring(0, at))).filter(Files::isRegularFile) : Optional.empty();
    }

    /** Returns the target on which a saved counterexample was found. */
    public static ExploreTarget of(CounterexampleFile file) throws IOException {
        // Check only the recorded property, because the violation of another expectation could end the replay before
        // its last step.
        Predicate<Proposition> wanted = what -> what.toString().equals(file.property());
        Optional<ScenarioSource> found = findScenario(file);
        if (found.isEmpty()) {
            return find(file.system(), file.bounds(), wanted);
        }
        ScenarioSource source = found.get();
        List<String> lines = source.text().lines().toList();
        Scenario scenario = file.hasFormerDefaults()
                ? ScenarioYaml.readWithFormerDefaults(source.name(), lines)
                : ScenarioYaml.readRecorded(source.name(), lines);
        return createForScenario(source, scenario, file.scenario(), file.bounds(), wanted);
    }

    /** Returns the scenario that the file contains, or the bundled one that it names; empty for any other system. */
    private static Optional<ScenarioSource> findScenario(CounterexampleFile file) {
        if (!file.scenario().isEmpty()) {
            return Optional.of(new ScenarioSource("the scenario in the file", String.join("\n", file.scenario())));
        }
        return Explorable.named(file.system()).isPresent()
                ? Optional.empty()
                : BundledScenarios.find(file.system()).map(text -> new ScenarioSource(file.system(), text));
    }

    private static ExploreTarget createForScenario(
            ScenarioSource source,
            Scenario scenario,
            List<String> lines,
            Bounds bounds,
            Predicate<Proposition> wanted) {
        Bounds all = bounds.or(ScenarioModelFactory.defaultBounds(scenario));
        ExplorationCoverage coverage = ExplorationCoverage.of(scenario, all, wanted);
        boolean hasFiles = source.files() != null && !source.files().texts().isEmpty();
        return new ExploreTarget(
                source.name(),
                hasFiles ? ScenarioYaml.write(scenario).lines().toList() : lines,
                AlgorithmCatalog.usesKernelClass(scenario.cluster()),
                all,
                ScenarioModelFactory.createModel(scenario, all, coverage.checked()),
                coverage);
    }
}
