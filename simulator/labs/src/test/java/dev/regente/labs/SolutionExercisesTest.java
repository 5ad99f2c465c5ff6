package dev.regente.labs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import com.fasterxml.jackson.databind.JsonNode;
import dev.regente.labs.source.PythonSource;
import dev.regente.labs.text.LocalizedTexts;
import dev.regente.sim.core.Choices;
import dev.regente.sim.process.KernelProgramRegistry;
import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.scenario.NodeLabels;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.textbook.ElectionRounds;
import dev.regente.sim.textbook.Round;
import dev.regente.sim.textbook.RoundRecorder;
import dev.regente.sim.trace.RunTraceWriter;
import dev.regente.sim.view.TraceFile;
import dev.regente.sim.yaml.ScenarioYaml;
import dev.regente.support.Programs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The reference solutions run seeded random exercises, and all that is said about them agrees with the trace. */
@Tag("slow")
class SolutionExercisesTest {
    private static final int EXERCISES = Boolean.getBoolean("regente.long") ? 600 : 36;

    private final Map<String, Integer> seen = new TreeMap<>();

    /** Elections begin at whole seconds. {@code winner} is null if a crash interrupts one, so that any node may win. */
    private record Exercise(String yaml, Integer winner) {}

    @ParameterizedTest
    @ValueSource(strings = {"bully", "ring", "list-ring"})
    void javaSolutionIsToldTruly(String lab) throws Exception {
        String kernel = Course.lab(lab).kernel();
        List<Class<?>> classes = Course.compile(List.of(Course.solution(lab)), kernel, new LocalizedTexts(false))
                .loadClasses();
        ClassLoader before = Thread.currentThread().getContextClassLoader();
        Thread.currentThread().setContextClassLoader(classes.get(0).getClassLoader());
        try {
            checkExercises(lab, "class:" + kernel);
        } finally {
            Thread.currentThread().setContextClassLoader(before);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"bully", "ring", "list-ring"})
    void pythonSolutionIsToldTruly(String lab, @TempDir Path folder) throws Exception {
        Programs.require("python3", "apt-get install python3");
        String name = PythonSource.fileNameOf(Course.lab(lab).kernel());
        Path file = Files.writeString(folder.resolve(name), Course.text("/" + lab + "/" + name));
        try (KernelProgramRegistry programs = KernelProgramRegistry.open(List.of("solution=" + file))) {
            checkExercises(lab, "process:solution");
            assertThat(programs.describeUnusedPrograms()).isEmpty();
        }
    }

    private void checkExercises(String lab, String algorithm) {
        boolean handlesCrashes = !lab.equals("ring");
        for (int seed = 0; seed < EXERCISES; seed++) {
            Exercise exercise = draw(seed, algorithm, handlesCrashes);
            assertThatCode(() -> check(exercise, !lab.equals("bully")))
                    .as("seed %d:%n%s", seed, exercise.yaml())
                    .doesNotThrowAnyException();
        }
        assertThat(seen.keySet())
                .contains("turnaround")
                .containsAll(handlesCrashes ? NarrationCheck.SENTENCES.keySet() : List.of("sends", "leads", "follows"));
        assertThat(seen.values()).as("%s", seen).allMatch(count -> count >= 5);
    }

    private static Exercise draw(int seed, String algorithm, boolean withCrashes) {
        SplittableRandom random = new SplittableRandom(seed);
        // The ids are even, so that a shifted one is no id.
        List<Integer> ids = new ArrayList<>(random.ints(1, 15)
                .distinct()
                .limit(random.nextInt(3, 7))
                .mapToObj(id -> 2 * id)
                .toList());
        if (seed % 3 == 1) {
            ids.set(random.nextInt(ids.size()), 0);
        }
        boolean smallest = seed % 3 == 2;
        List<Integer> running = new ArrayList<>(ids);
        running.sort(smallest ? null : Collections.reverseOrder());
        List<Integer> down =
                withCrashes && random.nextBoolean() ? List.of(running.remove(random.nextInt(2))) : List.of();
        List<Integer> starters = random.ints(2, 0, running.size())
                .distinct()
                .mapToObj(running::get)
                .toList();
        int story = withCrashes ? seed % 4 : 0;
        String secondCrash = "{ at: 900ms, crash: %d }, { at: 1s, elect: %d }"
                .formatted(running.get(0), running.get(random.nextInt(1, running.size())));
        String faults = List.of(
                        "",
                        secondCrash,
                        secondCrash + ", { at: 2s, restart: " + running.get(0) + " }",
                        "{ at: %d500us, crash: %d }"
                                .formatted(random.nextInt(1, 5), running.get(random.nextInt(running.size()))))
                .get(story);
        return new Exercise(
                """
                until: 3s
                cluster: { algorithm: "%s", heartbeat: off, timeout: 2ms, ids: %s, down: %s, starters: %s, wins: %s }
                network: { latency: 1ms }
                faults: [%s]
                """.formatted(algorithm, ids, down, starters, smallest ? "smallest" : "highest", faults),
                story == 3 ? null : running.get(story % 2));
    }

    private void check(Exercise exercise, boolean isRing) {
        Scenario scenario = ScenarioYaml.read("exercise", exercise.yaml());
        List<JsonNode> events = new ArrayList<>();
        RoundRecorder recorder = new RoundRecorder(scenario, isRing);
        RunTraceWriter trace =
                new RunTraceWriter(line -> events.add(TraceFile.parseLine(line)), null, scenario).withoutStates();
        new ScenarioRun(scenario).run(Choices.seeded(1), List.of(recorder, trace));
        events.removeIf(line -> !line.has("kind"));
        ElectionRounds rounds = recorder.buildElectionRounds();
        NarrationCheck narration = new NarrationCheck(rounds, events);
        narration
                .check(!NodeLabels.of(scenario).equals(NodeLabels.SAME))
                .forEach(fact -> seen.merge(fact.kind(), 1, Integer::sum));
        assertThat(rounds.isRing()).isEqualTo(isRing);
        assertThat(listArrows(rounds.laps()))
                .containsExactlyInAnyOrderElementsOf(listArrows(rounds.all()).stream()
                        .filter(arrow -> isRing && !arrow.label().type().equals("Ack"))
                        .toList());
        if (exercise.winner() != null) {
            assertThat(rounds.answer().leaders()).containsExactly(exercise.winner());
            assertThat(rounds.answer().allAgreeOnLeader()).isTrue();
        }
        if (!rounds.answer().leaders().isEmpty()) {
            assertThat(rounds.answer().turnaroundNanos()).isEqualTo(narration.measureTurnarounds());
            seen.merge("turnaround", 1, Integer::sum);
        }
    }

    private static List<Round.Arrow> listArrows(List<Round> panels) {
        return panels.stream().flatMap(panel -> panel.arrows().stream()).toList();
    }
}
