package dev.regente.sim.sweep;

import dev.regente.sim.algorithm.Algorithms;
import dev.regente.sim.determinism.KernelLint;
import dev.regente.sim.determinism.OwnKernel;
import dev.regente.sim.files.ScenarioSource;
import dev.regente.sim.process.NamedPrograms;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.scenario.ScenarioException;
import dev.regente.sim.scenario.ScenarioFormat;
import dev.regente.sim.scenario.ScenarioSetting;
import dev.regente.sim.scenario.Sha256;
import dev.regente.sim.scenario.Sweep;
import dev.regente.sim.yaml.ScenarioYaml;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Defines which scenario and seed each run of a sweep uses. Runs are numbered from zero: the seed varies fastest, then
 * the last axis, then the one before it. Run {@code i} depends only on the scenario, the grid and {@code i}, not on
 * shards, cores or machines. Every grid point uses the same seeds, so that points can be compared pairwise.
 */
public final class SweepPlan {
    private static final int MAX_RUNS = 1_000_000_000;
    private static final int DIGITS = 16;

    private final ScenarioSource source;
    private final List<ScenarioSetting> settings;
    private final Sweep sweep;
    private final Scenario base;
    private final int runs;
    private final String digest;
    private final String gridDigest;
    private final String program;
    private final Set<String> warnings = new LinkedHashSet<>();

    /**
     * Creates a plan.
     *
     * @param settings for all runs; they override the scenario
     * @param sweep the grid, or null for that of the scenario
     */
    public SweepPlan(ScenarioSource source, List<ScenarioSetting> settings, Sweep sweep) {
        this.source = source;
        this.settings = List.copyOf(settings);
        this.base = source.scenario(settings);
        this.sweep = sweep == null ? base.sweep() : sweep;
        long count;
        try {
            count = Math.multiplyExact(this.sweep.points(), this.sweep.seeds());
        } catch (ArithmeticException e) {
            count = Long.MAX_VALUE;
        }
        if (count > MAX_RUNS) {
            throw new IllegalArgumentException("a sweep has at most " + MAX_RUNS + " runs; use fewer values or seeds");
        }
        this.runs = (int) count;
        this.sweep.axes().forEach(this::checkForDecimalCommas);
        Map<String, String> own = checkPoints();
        if (source.files() != null) {
            source.files().texts().forEach((file, text) -> own.put("file " + file, digestOf(text)));
        }
        this.digest = digestOf(base.digest() + this.sweep + (own.isEmpty() ? "" : own));
        this.gridDigest = digestOf(base.with(Sweep.NONE).digest() + this.sweep.axes() + own);
        this.program = CodeChecksum.checksum(scenario(0));
    }

    /** Warns about a probable decimal comma: commas separate values, so {@code 0,5%} means the two values 0 and 5%. */
    private void checkForDecimalCommas(Sweep.Axis axis) {
        List<String> values = axis.values();
        for (int i = 1; i < values.size(); i++) {
            if (values.get(i - 1).matches("\\d+") && values.get(i).matches("\\d+[a-z%/]+")) {
                warnings.add(axis.key() + " takes the values " + String.join(" and ", values.subList(i - 1, i + 1))
                        + "; if you mean " + values.get(i - 1) + "." + values.get(i) + ", write it with a point");
            }
        }
    }

    /**
     * Checks that every point is a valid scenario: a fault may name a node that a smaller cluster does not have.
     *
     * @return the digests of the user's own kernels, so that a changed kernel does not continue the sweep of the old
     *     one
     */
    private Map<String, String> checkPoints() {
        Map<String, String> kernels = new TreeMap<>();
        String profiting = null;
        String waiting = null;
        for (int point = 0; point < sweep.points(); point++) {
            try {
                List<ScenarioSetting> here = settings(point);
                Scenario scenario = source.scenario(here);
                warnings.addAll(source.findIgnoredSettings(scenario, here));
                String algorithm = scenario.cluster().algorithm();
                if (profiting == null && Fairness.benefitsFromClosedConnections(scenario)) {
                    profiting = algorithm;
                } else if (waiting == null && Fairness.waitsForTimeout(scenario)) {
                    waiting = algorithm;
                }
                if (Algorithms.namesKernelClass(scenario.cluster()) && !kernels.containsKey(algorithm)) {
                    Optional<Class<?>> kernel = OwnKernel.findClass(scenario);
                    kernels.put(algorithm, kernel.map(KernelLint::computeDigest).orElse("none"));
                    kernel.ifPresent(type -> warnings.addAll(OwnKernel.findWarnings(type)));
                }
                Algorithms.processName(scenario.cluster())
                        .ifPresent(name -> kernels.put(
                                algorithm,
                                NamedPrograms.findAndStart(name)
                                        .launch()
                                        .digest()
                                        .substring(0, DIGITS)));
            } catch (ScenarioException e) {
                throw new ScenarioException("the sweep's point " + values(point) + ": " + e.getMessage());
            }
        }
        if (profiting != null && waiting != null) {
            warnings.add(Fairness.warning(profiting, waiting));
        }
        return kernels;
    }

    private static String digestOf(String text) {
        return Sha256.of(text.getBytes(StandardCharsets.UTF_8)).substring(0, DIGITS);
    }

    /** The name of the scenario. */
    public String name() {
        return base.name();
    }

    /** The scenario with its settings and the grid, as canonical YAML: everything to repeat the sweep. */
    String text() {
        List<Sweep.Axis> axes = sweep.axes().stream().map(this::withFiles).toList();
        String text = ScenarioYaml.write(base.with(new Sweep(axes, sweep.firstSeed(), sweep.lastSeed())));
        return ScenarioYaml.write(ScenarioYaml.read("the sweep", text)); // with the full names of its axes
    }

    /**
     * Returns the axis with references to data files replaced by their content. Its points keep the file names as
     * labels.
     */
    private Sweep.Axis withFiles(Sweep.Axis axis) {
        Set<String> files =
                source.files() == null ? Set.of() : source.files().texts().keySet();
        List<String> values = new ArrayList<>();
        for (String value : axis.values()) {
            List<ScenarioSetting> all = new ArrayList<>(settings);
            all.add(new ScenarioSetting(axis.key(), value));
            values.add(
                    files.stream().anyMatch(value::contains)
                            ? ScenarioFormat.value(source.scenario(all), axis.key())
                            : value);
        }
        return new Sweep.Axis(axis.key(), values, axis.names());
    }

    /** The number of runs. */
    public int runs() {
        return runs;
    }

    /** A digest of the scenario, the settings and the grid, which identifies the sweep. */
    public String digest() {
        return digest;
    }

    /** A digest of all but the seeds: sweeps that share it have the same scenario at each point. */
    String gridDigest() {
        return gridDigest;
    }

    /** The number of points of the grid. */
    int points() {
        return (int) sweep.points();
    }

    /** Returns the number of the run with this seed at this point; -1 if the sweep has no such seed. */
    int run(int point, long seed) {
        return seed < sweep.firstSeed() || seed > sweep.lastSeed()
                ? -1
                : (int) (point * sweep.seeds() + (seed - sweep.firstSeed()));
    }

    /** A checksum of the code that computes the runs. */
    String program() {
        return program;
    }

    /** Returns the point of the grid for run {@code i}. */
    public int point(int i) {
        return (int) (i / sweep.seeds());
    }

    /** Returns the seed of run {@code i}. */
    public long seed(int i) {
        return sweep.firstSeed() + i % sweep.seeds();
    }

    /**
     * Warnings about settings without effect, and about code of the user's own kernels that may make runs depend on
     * more than {@code i}.
     */
    public List<String> warnings() {
        return List.copyOf(warnings);
    }

    /** Returns the name of each axis' value at a point, in the order of the axes. */
    public Map<String, String> values(int point) {
        return at(point, Sweep.Axis::names);
    }

    private Map<String, String> at(int point, Function<Sweep.Axis, List<String>> valuesOrNames) {
        Map<String, String> found = new LinkedHashMap<>();
        long period = sweep.points();
        for (Sweep.Axis axis : sweep.axes()) {
            int size = axis.values().size();
            period /= size;
            found.put(axis.key(), valuesOrNames.apply(axis).get((int) (point / period % size)));
        }
        return found;
    }

    /** Returns the scenario at a point, with the seed in its file. */
    public Scenario scenario(int point) {
        return source.scenario(settings(point));
    }

    private List<ScenarioSetting> settings(int point) {
        List<ScenarioSetting> all = new ArrayList<>(settings);
        at(point, Sweep.Axis::values).forEach((key, value) -> all.add(new ScenarioSetting(key, value)));
        return all;
    }
}
