package dev.regente.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.Election;
import dev.regente.election.ElectionRequest;
import dev.regente.election.Lead;
import dev.regente.support.Programs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisabledOnOs(OS.WINDOWS) // the programs are shell scripts
class LeaderOnlyProgramIT {
    @TempDir
    Path directory;

    private final AtomicBoolean leads = new AtomicBoolean(true);
    private Lead lead = Lead.of(7, leads::get);
    private final List<String> log = Collections.synchronizedList(new ArrayList<>());

    private Duration grace = Duration.ofMillis(500);

    private LeaderOnlyProgram shell(String script) throws InterruptedException {
        return shell(script, ProgramProcesses.Tools.detect());
    }

    private LeaderOnlyProgram shell(String script, ProgramProcesses.Tools tools) {
        return new LeaderOnlyProgram(
                "sh",
                List.of("sh", "-c", script),
                Map.of("DIR", directory.toString(), "REGENTE_NODE", "3"),
                grace,
                tools,
                log::add);
    }

    private CompletableFuture<OptionalInt> start(LeaderOnlyProgram program) {
        return start(program, lead::remaining);
    }

    private CompletableFuture<OptionalInt> start(
            LeaderOnlyProgram program, LeaderOnlyProgram.RemainingLease leaseLeft) {
        CompletableFuture<OptionalInt> status = new CompletableFuture<>();
        new Thread(() -> {
                    try {
                        status.complete(program.runWhileLeader(lead, leaseLeft));
                    } catch (Exception e) {
                        status.completeExceptionally(e);
                    }
                })
                .start();
        return status;
    }

    private Election startWithLongLease(BlockingQueue<Lead> elected) throws Exception {
        return Election.builder("orders")
                .node(1)
                .peers("1=127.0.0.1:0")
                .data(directory.resolve("n1"))
                .lease(Duration.ofMinutes(10))
                .withoutWarmUp()
                .onElected(elected::add)
                .build()
                .start();
    }

    private String awaitFile(String name) throws Exception {
        Path file = directory.resolve(name);
        while (!Files.exists(file) || Files.size(file) == 0) {
            Thread.sleep(5);
        }
        return Files.readString(file).strip();
    }

    @Test
    void programIsAskedToEndWhenThisNodeStops() throws Exception {
        grace = Duration.ofMinutes(5);
        LeaderOnlyProgram program =
                shell("trap 'echo bye > $DIR/end; exit' TERM; echo 1 > $DIR/started; while :; do sleep 0.01; done");
        BlockingQueue<Lead> elected = new LinkedBlockingQueue<>();
        try (Election election = startWithLongLease(elected)) {
            lead = elected.take();
            CompletableFuture<OptionalInt> status = start(program, () -> RunCommand.awaitRemainingLease(election));
            awaitFile("started");
            program.close();
            assertThat(status.get()).isEmpty();
            assertThat(awaitFile("end")).isEqualTo("bye");
            assertThat(program.mayRun(lead)).isFalse();
        }
        assertThat(log).hasSize(2).last().asString().isEqualTo("this node is shutting down: stopping sh");
    }

    /** The search for processes that are not known yet finds the clean-up too, which must get no SIGTERM. */
    @Test
    void newTokenLeavesTheProgramItsGraceAndItsCleanUpGetsNoSignal() throws Exception {
        grace = Duration.ofMinutes(5);
        LeaderOnlyProgram program = shell("trap 'sleep 0.5 && echo clean > $DIR/end; exit' TERM;"
                + " (sleep 600 &); echo 1 > $DIR/started; while :; do sleep 0.01; done");
        BlockingQueue<Lead> elected = new LinkedBlockingQueue<>();
        try (Election election = startWithLongLease(elected)) {
            lead = elected.take();
            CompletableFuture<OptionalInt> status = start(program, () -> RunCommand.awaitRemainingLease(election));
            awaitFile("started");
            election.control().request(new ElectionRequest.TermFloor(1000));
            assertThat(elected.take().token()).isGreaterThan(1000);
            assertThat(status.get()).isEmpty();
        }
        assertThat(directory.resolve("end")).hasContent("clean");
        assertThat(log).hasSize(2).endsWith("this node has got a new token: stopping sh");
    }

    @Test
    void programThatRefusesToEndIsKilledWithItsChildren() throws Exception {
        LeaderOnlyProgram program = shell("trap '' TERM; (while :; do sleep 0.01; done) & echo $$ $! > $DIR/ids; wait");
        CompletableFuture<OptionalInt> status = start(program);
        String[] ids = awaitFile("ids").split(" ");
        assertThat(ids).hasSize(2).allMatch(LeaderOnlyProgramIT::isAlive);
        leads.set(false);
        assertThat(status.get()).isEmpty();
        assertThat(ids).noneMatch(LeaderOnlyProgramIT::isAlive);
        assertThat(log)
                .contains(
                        "the lease is about to expire: stopping sh",
                        "sh did not end in time after SIGTERM, so it was killed with SIGKILL");
    }

    /** Each helper is an orphan from its start. The main process exits when the helper runs. */
    @ParameterizedTest
    @EnabledOnOs(OS.LINUX)
    @CsvSource({"'', false", "setsid, false", "env -i, true", "env -i setsid, true"})
    void helpersOfAProgramThatExitsAreStopped(String prefix, boolean needsPrlimit) throws Exception {
        if (needsPrlimit) {
            Programs.require("prlimit", "apt-get install util-linux");
        }
        String script = "(" + prefix + " sh -c 'echo $$ > $0/helper; exec sleep 600' $DIR &);"
                + " until [ -s $DIR/helper ]; do sleep 0.01; done; exit 5";
        assertThat(shell(script, new ProgramProcesses.Tools(false, needsPrlimit))
                        .runWhileLeader(lead, lead::remaining))
                .hasValue(5);
        assertThat(isAlive(awaitFile("helper"))).isFalse();
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void childThatStartsDuringTheGraceTimeIsStopped() throws Exception {
        String script = "trap 'sleep 600 & echo $! > $DIR/late; exit' TERM; echo 1 > $DIR/started; sleep 600 & wait";
        LeaderOnlyProgram program = shell(script);
        CompletableFuture<OptionalInt> status = start(program);
        awaitFile("started");
        program.close();
        assertThat(status.get()).isEmpty();
        // on a busy machine the shell may be killed before it starts the child
        Path late = directory.resolve("late");
        assertThat(Files.exists(late) ? Files.readAllLines(late) : List.<String>of())
                .noneMatch(LeaderOnlyProgramIT::isAlive);
    }

    @Test
    void processesOfAnotherStartAreLeftAlone() throws Exception {
        LeaderOnlyProgram other = shell("echo $$ > $DIR/other; exec sleep 600");
        CompletableFuture<OptionalInt> status = start(other);
        String id = awaitFile("other");
        assertThat(shell("exit 0").runWhileLeader(lead, lead::remaining)).hasValue(0);
        assertThat(isAlive(id)).isTrue();
        other.close();
        assertThat(status.get()).isEmpty();
    }

    /** An orphan that was killed is a zombie until process 1 reaps it; a zombie has no command. */
    private static boolean isAlive(String id) {
        return ProcessHandle.of(Long.parseLong(id))
                .flatMap(process -> process.info().command())
                .isPresent();
    }

    @Test
    void programIsFoundByNameOrPath() throws Exception {
        Path file = Files.createFile(directory.resolve("job"));
        assertThat(ProgramCommand.findExecutable(file.toString())).isEmpty();
        assertThat(file.toFile().setExecutable(true)).isTrue();
        assertThat(ProgramCommand.findExecutable(file.toString())).contains(file);
        assertThat(ProgramCommand.findExecutable("sh")).isPresent();
        assertThat(ProgramCommand.findExecutable("no-such-program")).isEmpty();
        assertThat(ProgramCommand.findExecutable(directory.toString())).isEmpty();
    }
}
