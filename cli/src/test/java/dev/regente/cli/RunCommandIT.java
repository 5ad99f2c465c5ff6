package dev.regente.cli;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.kit.FreePorts;
import dev.regente.support.Programs;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

@DisabledOnOs(OS.WINDOWS) // the programs are shell scripts
class RunCommandIT {
    @TempDir
    Path directory;

    private final StringWriter err = new StringWriter();

    private int run(String... more) {
        List<String> words = new ArrayList<>(List.of("--id", "1", "--peers", "1=127.0.0.1:0"));
        words.addAll(List.of("--data", directory.resolve("n1").toString()));
        words.addAll(List.of(more));
        CommandLine line = Main.createCommandLine(new RunCommand(), "regente run");
        line.setErr(new PrintWriter(err));
        return line.execute(words.toArray(new String[0]));
    }

    /** Each start leads with a larger token. */
    @Test
    void leaderRunsProgramAndEndsWithItsStatus() throws Exception {
        Path seen = directory.resolve("seen");
        for (int start = 1; start <= 2; start++) {
            String script = "echo $REGENTE_CLUSTER $REGENTE_NODE $REGENTE_TOKEN >> " + seen + "; exit 4";
            assertThat(run("--", "sh", "-c", script)).as("%s", err).isEqualTo(4);
        }
        assertThat(Files.readAllLines(seen)).containsExactly("regente 1 1", "regente 1 2");
    }

    @Test
    void statusTwoOfTheProgramIsNotTakenForAWrongConfiguration() {
        assertThat(run("--", "sh", "-c", "exit 2")).isEqualTo(1);
        assertThat(err.toString()).contains("sh ended with status 2");
    }

    @Test
    void argumentsOfTheProgramArriveUnchanged() throws Exception {
        Path body = Files.writeString(directory.resolve("body.json"), "{\"a\": 1}");
        Path options = Files.writeString(
                directory.resolve("options"), "--id=1\n--peers=1=127.0.0.1:0\n--data=" + directory.resolve("n1"));
        Path seen = directory.resolve("seen");
        List<String> arguments =
                List.of("-d", "@" + body, "@@x", "--", "--help", "--id=2", "", "\"a b\"", "${env:HOME}", "#", "a,b");
        List<String> words = new ArrayList<>(List.of("run", "@" + options, "--", "sh", "-c"));
        words.addAll(List.of("printf '%s\\n' \"$@\" > $0", seen.toString()));
        words.addAll(arguments);
        assertThat(Main.runCommand(words.toArray(String[]::new), System.out, System.err))
                .isZero();
        assertThat(Files.readAllLines(seen)).isEqualTo(arguments);
    }

    /** The program starts with the lease that the refusal advises, and with the default for any grace. */
    @ParameterizedTest
    @ValueSource(strings = {"--grace=10s --lease=12900ms", "--grace=30s"})
    void everyAcceptedLeaseLetsTheProgramRun(String times) {
        assertThat(run((times + " -- true").split(" "))).as("%s", err).isZero();
    }

    @Test
    void helpNamesTheLeaseThatIsUsed() {
        CommandLine line = Main.createCommandLine(new RunCommand(), "regente run");
        line.parseArgs("--id=1", "--peers=1=127.0.0.1:0", "sh");
        assertThat(line.<RunCommand>getCommand().chooseLease()).hasSeconds(5);
        assertThat(line.getUsageMessage().replaceAll("\\s+", " "))
                .contains("for this long (default: 5s, or 15s with")
                .doesNotContain("level leased");
    }

    /** In a process namespace of its own, as in a container, where nobody reaps the helper. */
    @Test
    @EnabledOnOs(OS.LINUX)
    void asProcessOneItDoesNotWaitForAZombie() throws Exception {
        String unshare =
                Programs.require("unshare", "apt-get install util-linux").toString();
        List<String> container = List.of(unshare, "--map-root-user", "--pid", "--kill-child", "--mount-proc");
        List<String> trial = new ArrayList<>(container);
        trial.add("true");
        if (new ProcessBuilder(trial).start().waitFor() != 0) {
            Programs.skipOrFail("this user may not create namespaces. To run this test: be root");
        }
        assertThat(runAsProcess(container, "sleep 600 & exit 7")).isEqualTo(7);
    }

    /**
     * A change of the user cancels the signal that Linux sends when a parent dies. The helper is an orphan from its start, so only its
     * mark shows it; the main process drops its mark. BusyBox has a {@code grep} of its own, and a {@code setpriv} with few options.
     */
    @ParameterizedTest
    @EnabledOnOs(OS.LINUX)
    @CsvSource({"false, false", "true, false", "false, true"})
    void programAndItsHelperDieWithThisProcess(boolean changesUser, boolean withBusyBox) throws Exception {
        String user = "";
        if (changesUser) {
            if (!System.getProperty("user.name").equals("root")) {
                Programs.skipOrFail("this user may not become another. To run this test: be root");
            }
            user = Programs.require("setpriv", "apt-get install util-linux") + " --reuid=65534 ";
        }
        Path tools = Files.createDirectory(directory.resolve("bin"));
        for (String tool : withBusyBox ? List.of("grep", "setpriv") : List.<String>of()) {
            Files.createSymbolicLink(tools.resolve(tool), Programs.require("busybox", "apt-get install busybox"));
        }
        String script =
                "(sleep 900 & echo process $!); exec " + Programs.require("prlimit", "apt-get install util-linux")
                        + " --locks=1000: env -i " + user + "/bin/sh -c 'echo process $$; exec sleep 900'";
        Process run = startProcess(List.of("env", "PATH=" + tools + ":" + System.getenv("PATH")), script);
        try {
            List<String> log;
            List<ProcessHandle> program;
            do {
                Thread.sleep(10);
                log = Files.readAllLines(directory.resolve("log"));
                assertThat(run.isAlive()).as("%s", log).isTrue();
                program = log.stream()
                        .filter(line -> line.matches("process [0-9]+"))
                        .flatMap(line -> ProcessHandle.of(Long.parseLong(line.substring(8))).stream())
                        .toList();
            } while (program.size() < 2 || log.stream().noneMatch(line -> line.contains(": started sh")));
            assertThat(log.get(0)).contains("the cluster 'regente'");
            run.destroyForcibly();
            // a zombie has no command
            while (program.stream().anyMatch(each -> each.info().command().isPresent())) {
                Thread.sleep(10);
            }
        } finally {
            run.destroyForcibly();
        }
    }

    /** The fifth field of a process's status is its group, to which a terminal sends Ctrl-Z. */
    @Test
    @EnabledOnOs(OS.LINUX)
    void programStaysInTheProcessGroup() {
        String script = "[ $(cut -d' ' -f5 /proc/$$/stat) = $(cut -d' ' -f5 /proc/$PPID/stat) ] && exit 7";
        assertThat(run("--", "sh", "-c", script)).isEqualTo(7);
    }

    /** The program needs a second to stop, which the successor must wait for. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void operatorsTransferWaitsForTheProgram(boolean withDatabase) throws Exception {
        Path seen = Files.createFile(directory.resolve("seen"));
        String script = "trap 'sleep 1; echo stop >> $0; exit' TERM; echo start >> $0; sleep 900 & wait";
        String database = "jdbc:sqlite:" + directory.resolve("leases.db") + "?busy_timeout=60000";
        List<String> cluster = List.of(
                "--cluster=worker",
                "--timeout=10s",
                withDatabase ? "--database=" + database : "--peers=" + FreePorts.peers(2));
        List<Process> nodes = new ArrayList<>();
        try {
            for (int id = 1; id <= 2; id++) {
                List<String> options = new ArrayList<>(cluster);
                options.add("--grace=30s");
                options.addAll(
                        withDatabase
                                ? List.of("--bind=127.0.0.1:0")
                                : List.of("--id=" + id, "--data=" + directory.resolve("n" + id)));
                options.addAll(List.of("--", "sh", "-c", script, seen.toString()));
                nodes.add(startProcess(List.of(), options, "log" + id));
            }
            await(() -> !Files.readAllLines(seen).isEmpty());
            List<String> transfer = new ArrayList<>(List.of("node", "transfer"));
            transfer.addAll(cluster);
            // The leader refuses until the other node is connected.
            await(() -> Main.runCommand(transfer.toArray(String[]::new), System.out, System.err) == 0);
            await(() -> Files.readAllLines(seen).lastIndexOf("start") > 0);
            assertThat(Files.readAllLines(seen)).startsWith("start", "stop", "start");
        } finally {
            nodes.forEach(Process::destroyForcibly);
            for (Process node : nodes) {
                node.waitFor();
            }
        }
    }

    private int runAsProcess(List<String> prefix, String script) throws Exception {
        Process process = startProcess(prefix, script);
        try {
            return process.waitFor();
        } finally {
            process.destroyForcibly();
        }
    }

    private Process startProcess(List<String> prefix, String script) throws Exception {
        String data = "--data=" + directory.resolve("n1");
        return startProcess(prefix, List.of("--id=1", "--peers=1=127.0.0.1:0", data, "--", "sh", "-c", script), "log");
    }

    private Process startProcess(List<String> prefix, List<String> options, String log) throws Exception {
        List<String> words = new ArrayList<>(prefix);
        words.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        words.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
        words.addAll(SharedClasses.options());
        words.addAll(List.of(Main.class.getName(), "run"));
        words.addAll(options);
        return new ProcessBuilder(words)
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve(log).toFile())
                .start();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "-- no-such-program | there is no program no-such-program on this machine",
                "split.yaml | did you mean 'regente sim run'?",
                "--grace 10s --lease 12s -- sh | --grace 10000ms needs a --lease of 12900ms or more",
                "--cluster x | PROGRAM",
            })
    void invalidCommandLineIsRefusedBeforeTheStart(String more, String message) {
        assertThat(run(more.strip().split(" "))).isEqualTo(2);
        assertThat(err.toString().lines()).singleElement().asString().contains(message);
    }
}
