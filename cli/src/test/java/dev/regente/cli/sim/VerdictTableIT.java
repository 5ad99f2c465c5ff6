package dev.regente.cli.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.doReturn;
import static org.mockito.Mockito.mock;

import dev.regente.cli.sim.VerdictRow.Verdict;
import dev.regente.kit.FaultKind;
import dev.regente.kit.FaultScenarios;
import dev.regente.kit.KernelRuns;
import dev.regente.kit.KernelTest;
import dev.regente.sim.cli.SimCommand;
import dev.regente.sim.process.KernelProgramRegistry;
import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.scenario.Fault;
import dev.regente.sim.scenario.ScenarioException;
import dev.regente.sim.yaml.ScenarioYaml;
import dev.regente.support.Programs;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.reflect.Constructor;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;

/** Gives each row of the table to each command and test API that accepts its kind of kernel. */
class VerdictTableIT {
    private static final CommandLine SIM = SimCommand.createCommandLine();

    private static KernelProgramRegistry programs;

    /** Makes the systems of {@link DefectiveElection} known to this test alone. */
    private static URLClassLoader withDefects;

    @TempDir
    Path folder;

    private String output;

    /** All commands share the kernel's processes, because starting them would take most of the time. */
    @BeforeAll
    static void start() throws IOException {
        URL services = VerdictRow.findResource("").toUri().toURL();
        withDefects =
                new URLClassLoader(new URL[] {services}, Thread.currentThread().getContextClassLoader());
        Thread.currentThread().setContextClassLoader(withDefects);
        programs = KernelProgramRegistry.open(List.of("scripted=\"" + Programs.require("node", "apt install nodejs")
                + "\" \"" + VerdictRow.findResource("scripted.mjs") + "\""));
        System.setProperty("regente.shrink", "0");
    }

    @AfterAll
    static void stop() throws IOException {
        Thread.currentThread().setContextClassLoader(withDefects.getParent());
        withDefects.close();
        if (programs != null) {
            programs.close();
        }
        System.clearProperty("regente.shrink");
    }

    @ParameterizedTest
    @MethodSource("dev.regente.cli.sim.VerdictRow#readAll")
    void allGiveTheVerdictOfTheRow(VerdictRow row) throws Exception {
        String file = Files.writeString(folder.resolve("row.yaml"), ScenarioYaml.write(row.createScenario()))
                .toString();
        if (row.isIdle()
                && !new ScenarioRun(row.createScenario()).findIdleLines().isEmpty()) {
            expect(row, "run", file);
            assertThat(output).startsWith("NOT CHECKED in any run: ");
            expect(row, "sweep", file, "--out=" + folder);
            assertThat(output).startsWith("NOT CHECKED in any run: ");
        } else {
            runReplayAndSweep(row, file);
        }
        search(row, file);
        useTestKit(row, file);
    }

    private void runReplayAndSweep(VerdictRow row, String file) {
        String recording = folder.resolve("row.run").toString();
        expect(row, "run", file, "--lang=en", "--record=" + recording);
        assertThat(output)
                .contains(
                        switch (row.verdict()) {
                            case PASSES ->
                                row.isIdle() || row.isExcused() || output.contains("not judged: L1 (")
                                        ? "what was checked held"
                                        : "all held";
                            case FAILS -> "NOT AS EXPECTED: ";
                            case REFUSED -> " cannot be checked: ";
                        });
        expectReason(row);
        if (row.isIdle()) {
            assertThat(output).containsPattern("(NOT CHECKED|did not happen|never reached): .*; \\w");

        } else if (row.verdict() == Verdict.PASSES) {
            assertThat(output).contains("as expected: ");
        }
        if (row.verdict() != Verdict.REFUSED) {
            expect(row, "replay", recording);
            assertThat(output).contains("identical to the recording");
        }
        expect(row, "sweep", file, "--seeds=1..1", "--jobs=1", "--keep=0", "--out=" + folder);
        if (row.isIdle()) {
            assertThat(output).contains("NOT CHECKED in any run: ");
        }
    }

    private void useTestKit(VerdictRow row, String file) throws ReflectiveOperationException {
        if (row.kind().equals("java")) {
            assertThat(judge(createKernelRuns(file)::check))
                    .as("@KernelTest: %s", output)
                    .isEqualTo(row.isIdle() ? Verdict.FAILS : row.verdict());
        }
        if (!row.kind().equals("process")) {
            // The row sets the clocks, so that the generator adds no fault of its own.
            FaultScenarios generator = FaultScenarios.ofNodes(3)
                    .faults(FaultKind.CLOCK_DRIFT)
                    .lasting(Duration.ofSeconds(1))
                    .set(row.listSettings().toArray(String[]::new));
            assertThat(judge(() -> generator.draw(1).check()))
                    .as("test kit: %s", output)
                    .isEqualTo(row.verdict());
            expectReason(row);
        }
    }

    @Test
    void eachCheckAndEachKindOfFaultHasAnIdleRow() throws IOException {
        List<VerdictRow> idle =
                VerdictRow.readAll().stream().filter(VerdictRow::isIdle).toList();
        List<Class<?>> missed = new ArrayList<>();
        idle.stream()
                .filter(row -> row.expectation().equals("sometimes: [up(2)]"))
                .flatMap(row -> new ScenarioRun(row.createScenario()).run().missedFaults().stream())
                .forEach(each -> missed.add(each.fault().getClass()));

        assertThat(idle).extracting(VerdictRow::expectation).containsAll(VerdictRow.listChecks());
        assertThat(missed)
                .containsAll(Stream.of(Fault.class.getDeclaredClasses())
                        .filter(Class::isRecord)
                        .toList());
    }

    private void expectReason(VerdictRow row) {
        if (row.verdict() == Verdict.FAILS && row.expectation().startsWith("eventually")) {
            assertThat(output).contains(" the deadline, ");
        }
    }

    private void search(VerdictRow row, String file) {
        List<String> command =
                new ArrayList<>(List.of("explore", file, "--threads=1", "--memory=32", "--failures=" + folder));
        if (row.search().startsWith("same")) {
            Stream.of(row.search().split(" ")).skip(1).forEach(command::add);
            expect(row, command.toArray(String[]::new));
            if (row.verdict() == Verdict.PASSES && row.expectation().startsWith("always")) {
                command.add("--strict");
                assertThat(sim(command)).as("%s", output).isEqualTo(row.isIdle() ? Verdict.FAILS : Verdict.PASSES);
            }
        } else if (row.search().equals("unchecked")) {
            command.add("--depth=1");
            assertThat(sim(command)).as("%s", output).isNotEqualTo(Verdict.REFUSED);
            assertThat(output).contains("NOT CHECKED: expect.").doesNotContain("all held", "checked: expect.");
        }
    }

    private void expect(VerdictRow row, String... command) {
        boolean isUntested = row.isIdle() && !command[0].equals("explore");
        assertThat(sim(List.of(command)))
                .as("%s: %s", command[0], output)
                .isEqualTo(isUntested ? Verdict.REFUSED : row.verdict());
    }

    private Verdict sim(List<String> command) {
        StringWriter text = new StringWriter();
        int status =
                SIM.setOut(new PrintWriter(text)).setErr(new PrintWriter(text)).execute(command.toArray(String[]::new));
        output = text.toString();
        return List.of(Verdict.values()).get(status);
    }

    private Verdict judge(Runnable test) {
        try {
            test.run();
            output = "passed";
            return Verdict.PASSES;
        } catch (AssertionError | ScenarioException e) {
            output = e.getMessage();
            return e instanceof AssertionError ? Verdict.FAILS : Verdict.REFUSED;
        }
    }

    /** Returns the argument of a test whose annotation names this scenario. */
    private static KernelRuns createKernelRuns(String file) throws ReflectiveOperationException {
        KernelTest annotation = mock(KernelTest.class);
        doReturn(ScriptedKernel.class).when(annotation).kernel();
        doReturn(file).when(annotation).scenario();
        doReturn(1).when(annotation).runs();
        doReturn(new String[0]).when(annotation).set();
        Constructor<KernelRuns> constructor = KernelRuns.class.getDeclaredConstructor(KernelTest.class, String.class);
        constructor.setAccessible(true);
        return constructor.newInstance(annotation, "");
    }
}
