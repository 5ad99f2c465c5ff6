package dev.regente.sim.explore.system;

import dev.regente.sim.algorithm.Algorithms;
import dev.regente.sim.explore.Bounds;
import dev.regente.sim.explore.Explorable;
import dev.regente.sim.explore.ExploreFile;
import dev.regente.sim.explore.kernel.KernelModel;
import dev.regente.sim.explore.search.Model;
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
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * The system to explore: one with a name, a scenario, or a moment of a recorded run.
 *
 * @param name the name as given
 * @param scenario the lines of a scenario that came from a file; else empty
 * @param ownKernel whether the kernel is a class of the user's own
 * @param bounds the given bounds, completed by those of the system
 * @param coverage what the model checks and uses of the scenario
 */
public record ExploreTarget(
        String name, List<String> scenario, boolean ownKernel, Bounds bounds, Model<?> model, Coverage coverage) {

    /** Finds an explorable system, {@code RUN-FILE@TIME}, a scenario file or a bundled scenario. */
    public static ExploreTarget find(String name, Bounds bounds) throws IOException {
        return find(name, bounds, what -> true, UnaryOperator.identity());
    }

    private static ExploreTarget find(
            String name, Bounds bounds, Predicate<Proposition> wanted, UnaryOperator<Scenario> asExplored)
            throws IOException {
        var system = Explorable.named(name);
        if (system.isPresent()) {
            Bounds all = bounds.or(system.get().standard());
            return new ExploreTarget(name, List.of(), false, all, system.get().open(all), Coverage.NONE);
        }
        int at = name.lastIndexOf('@');
        if (at > 0 && Files.isRegularFile(Path.of(name.substring(0, at)))) {
            RunFile file = RunFiles.load(Path.of(name.substring(0, at)));
            Bounds all = bounds.or(ScenarioModels.standard(file.scenario()));
            long nanos = Units.nanos(name.substring(at + 1));
            Coverage coverage = Coverage.of(file.scenario(), all, wanted);
            KernelModel model = ScenarioModels.from(file, nanos, all, coverage.checked());
            return new ExploreTarget(
                    name,
                    List.of(),
                    Algorithms.namesKernelClass(file.scenario().cluster()),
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
        return open(source, file ? source.text().lines().toList() : List.of(), bounds, wanted, asExplored);
    }

    /** Returns the system of a counterexample file. */
    public static ExploreTarget of(ExploreFile file) throws IOException {
        // another expectation could end the replay before its last step
        Predicate<Proposition> wanted = what -> what.toString().equals(file.property());
        if (file.scenario().isEmpty()) {
            return find(file.system(), file.bounds(), wanted, file::asExplored);
        }
        String text = String.join("\n", file.scenario()) + "\n";
        return open(
                new ScenarioSource("the scenario in the file", text),
                file.scenario(),
                file.bounds(),
                wanted,
                file::asExplored);
    }

    private static ExploreTarget open(
            ScenarioSource source,
            List<String> lines,
            Bounds bounds,
            Predicate<Proposition> wanted,
            UnaryOperator<Scenario> asExplored) {
        Scenario scenario = asExplored.apply(source.scenario());
        Bounds all = bounds.or(ScenarioModels.standard(scenario));
        Coverage coverage = Coverage.of(scenario, all, wanted);
        boolean hasFiles = source.files() != null && !source.files().texts().isEmpty();
        return new ExploreTarget(
                source.name(),
                hasFiles ? ScenarioYaml.write(scenario).lines().toList() : lines,
                Algorithms.namesKernelClass(scenario.cluster()),
                all,
                ScenarioModels.open(scenario, all, coverage.checked()),
                coverage);
    }
}
