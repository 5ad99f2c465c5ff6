import com.fasterxml.jackson.databind.ObjectMapper;
import dev.regente.election.kernel.Kernel;
import dev.regente.election.kernel.NodeId;
import dev.regente.sim.algorithm.*;
import dev.regente.sim.algorithm.paper.*;
import dev.regente.sim.core.*;
import dev.regente.sim.files.ScenarioSource;
import dev.regente.sim.run.*;
import dev.regente.sim.scenario.*;
import dev.regente.sim.stats.*;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.*;
import java.util.function.Function;

/** A researcher's program for release 0.5.0. It loads a scenario, runs it, and writes a summary to study.txt. */
public class Study {
    private static final String YAML = """
            name: ring of five
            until: 1s
            cluster: { algorithm: le-lann, safety: classic, nodes: 5, heartbeat: off }
            network: { latency: 1ms }
            """;

    private final List<String> lines = new ArrayList<>();

    public static void main(String[] args) throws IOException {
        Path folder = Path.of(args[0]);
        Study study = new Study();
        Scenario scenario = study.load(Files.writeString(folder.resolve("ring.yaml"), YAML));
        study.describeAlgorithm(scenario);
        study.wrapKernels();
        study.step(scenario);
        study.record(scenario);
        study.summarize(study.sweep(folder.resolve("rows.jsonl")));
        Files.writeString(folder.resolve("study.txt"), String.join("\n", study.lines) + "\n");
    }

    private void print(String label, Object... values) {
        lines.add(label + ": " + Arrays.toString(values).replace("\r", "").replace("\n", "|"));
    }

    private Scenario load(Path file) throws IOException {
        Scenario scenario = ScenarioSource.find(file.toString()).scenario();
        print("name", PlainText.fileName(scenario.name()), PlainText.lines("one\ntwo"));
        print("until", ScenarioFormat.value(scenario, "until"), YamlTree.parse("until", "2s").as(Units::nanos));
        print("given", ScenarioFormat.given(scenario, List.of("until", "seed")));
        print("schema", ScenarioFormat.schema().contains("\"cluster\""));
        print("units", Units.duration(1_500_000), Units.ppb("2%"), Units.share(5_000_000));
        List<String> keys = List.of("nodes", "timeout");
        print("spelling", SimilarWord.of("nodse", keys), SimilarWord.hint("timeuot", keys));
        return scenario;
    }

    private void describeAlgorithm(Scenario scenario) {
        PaperAlgorithm algorithm = (PaperAlgorithm) Algorithms.find(scenario.cluster()).orElseThrow();
        print("algorithm", algorithm.name(), Algorithms.all().contains(algorithm), algorithm.takesDetector());
        for (SimulatedAlgorithm each : Algorithms.all()) {
            if (each instanceof PaperAlgorithm paper && List.of("le-lann", "invitation").contains(each.name())) {
                print(paper.name(), paper.closed(), paper.startsUnasked());
            }
        }
        for (String name : List.of("le-lann", "class:Mine", "process:mine")) {
            Scenario.Cluster cluster = parse(YAML.replace("le-lann", "'" + name + "'")).cluster();
            print(
                    name,
                    Algorithms.namesKernelClass(cluster),
                    Algorithms.namesOwnKernel(cluster),
                    Algorithms.processName(cluster));
        }
        Simulation simulation = new Simulation(scenario.conditions(), algorithm.program(scenario), Choices.seeded(1));
        Set<String> messages = new TreeSet<>();
        while (simulation.step(scenario.untilNanos())) {
            for (Waiting waiting : simulation.waitingList()) {
                if (simulation.waitingContent(waiting.id()) instanceof CountedMessage message) {
                    messages.add(algorithm.purpose(message) + " with ids: " + algorithm.ids(message));
                }
            }
        }
        print("messages", messages, new TreeMap<>(algorithm.report(simulation)));
    }

    private void wrapKernels() {
        KernelClasses classes = new KernelClasses() {
            @Override
            public Function<Setting, Kernel<?>> find(String className) {
                return LeLann::new;
            }

            @Override
            public Function<Setting, Kernel<?>> findProgram(String name) {
                throw new ScenarioException("no program " + name);
            }
        };
        print("own kernel", classes.find("Mine") != null);

        Scenario scenario = parse("cluster: { algorithm: chang-roberts, safety: classic, nodes: 3, detector: perfect }");
        Scenario plain = parse("cluster: { algorithm: chang-roberts, safety: classic, nodes: 3 }");
        Program inner = Algorithms.find(plain.cluster()).orElseThrow().program(plain);
        ClassicProgram.Maker maker = (node, first) -> cast(inner.parts(node).get(0).kernel());
        Program program = new ClassicProgram(scenario.cluster(), true, maker);
        print(
                "oracle",
                program.parts(NodeId.of(1)).get(0).kernel() instanceof DetectorKernel,
                program.connections(NodeId.of(1), scenario.cluster().ids()).size(),
                DetectorKernel.UNLIMITED_NANOS);
    }

    @SuppressWarnings("unchecked")
    private static <M> Kernel<M> cast(Kernel<?> kernel) {
        return (Kernel<M>) kernel;
    }

    private static Scenario parse(String yaml) {
        return ScenarioFormat.read(YamlTree.parse("study", yaml));
    }

    private void step(Scenario scenario) {
        Stepper stepper = new Stepper(scenario, Choices.seeded(1));
        while (stepper.step()) {
            if (stepper.elects()) {
                NodeId node = stepper.last().node();
                print("elected", node.number(), Units.duration(stepper.simulation().now()), stepper.reaches(99));
                print("state", stepper.state(node).equals(stepper.stateBefore(node)), stepper.broken());
                print("choices", stepper.choicesBefore() <= stepper.choices().recording().size());
            }
        }
        print("end", stepper.isOver(), stepper.held(), stepper.expectations());
    }

    private void record(Scenario scenario) {
        ScenarioRun run = new ScenarioRun(scenario);
        RunFile file = RunFile.parse(RunFile.of(run, run.run()).write());
        file.requireNoMoves("a study");
        RunTrail trail = file.trail();

        RunTrail.Recorder recorder = new RunTrail.Recorder();
        Simulation again = run.prepare(Choices.replay(file.choices())).watch(recorder);
        recorder.begin(again);
        again.run(scenario.untilNanos());
        print("replay", recorder.firstDifference(trail), recorder.trail().hashes().equals(trail.hashes()));
        print("trail", trail.every(), trail.apart().size(), trail.hashes().isEmpty());
        print("ingredients", trail.ingredients(recorder.trail()).isPresent(), trail.ingredients(RunTrail.NONE));

        RunFile copy = new RunFile(
                file.scenario(),
                file.choices(),
                file.fingerprint(),
                file.violation(),
                trail,
                RunFile.thisProgram(),
                RunFile.thisJava(),
                List.of());
        print("copy", copy.write().equals(file.write()));

        TextLines text = new TextLines(List.of("name ring", "nodes 2", "a", "b", "c"));
        print("text", text.follows("name"), text.value("name"), text.block(text.count("nodes")), text.rest());
    }

    private Path sweep(Path file) throws IOException {
        List<String> rows = new ArrayList<>();
        Sample sent = new Sample();
        ResultTable table = new ResultTable("nodes", "sent");
        int held = 0;
        for (String nodes : List.of("3", "5", "8")) {
            YamlTree tree = ScenarioFormat.with(
                    YamlTree.parse("study", YAML), "cluster.nodes", YamlTree.setting("nodes", nodes, null));
            for (long seed = 1; seed <= 2; seed++) {
                ScenarioRun.Outcome outcome = new ScenarioRun(ScenarioFormat.read(tree).withSeed(seed)).run();
                Map<String, Object> row = new LinkedHashMap<>(RunReport.of(outcome));
                row.put("point", Map.of("cluster.nodes", nodes));
                rows.add(new ObjectMapper().writeValueAsString(row));
                sent.add(RunReport.metrics(row).get("electionMessages.sent"));
                table.row(nodes, RunReport.count(outcome, Traffic.Count::sent, SystemRun.Purpose.ELECTION));
                held += outcome.held() ? 1 : 0;
            }
        }
        Interval mean = sent.meanInterval();
        print("sent", mean, Numbers.plain(mean.halfWidth()), mean.contains(30), Numbers.plain(sent.deviation()));
        print("held", new Proportion(held, table.size()).interval(), new Interval(2, 1, 4));
        print("csv", table.csv(), ResultTable.csv(List.of("a,b", 1)));
        print("json", table.jsonLines());
        print("latex", table.latex());
        print("markdown", table.markdown());
        return Files.write(file, rows);
    }

    private void summarize(Path rows) throws IOException {
        String metric = "electionMessages.sent";
        RunSummary summary = RunSummary.of(rows);
        summary.keepOnly("cluster.nodes", List.of("3", "8"));
        summary.rename("cluster.nodes", "8", RunSummary.withoutQuotes("\"large\""));
        print("metrics", summary.metrics().contains(metric), new RunSummary().metrics());
        print("table", summary.table(List.of(metric)).csv());
        print("short table", summary.shortTable(List.of(metric)).csv());
        print("incomplete", summary.incomplete(List.of(metric)));
        print("mean chart", summary.chart(metric, "cluster.nodes").svg().contains("cluster nodes"));
        print("distribution", summary.distribution(metric).svg().contains("share of all runs"));

        Axis axis = Axis.of("latency", List.of("1ms", "2s"));
        print("axis", axis, axis.unit() == Axis.Unit.MILLIS);
        print("suffixes", Arrays.stream(Axis.Unit.values()).map(Axis.Unit::suffix).toList());
        List<Chart.Point> points = List.of(new Chart.Point(1, 12), new Chart.Point(2, 72));
        String svg = new Chart("messages", "ring", "sent")
                .classes(List.of("small", "large"))
                .logarithmic(false, true)
                .line("theory", points)
                .points("measured", points)
                .svg();
        print("chart", svg.contains("small"), svg.contains("theory"), svg.contains("measured"));
    }
}
