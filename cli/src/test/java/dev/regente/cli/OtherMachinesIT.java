package dev.regente.cli;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.examples.atm.AtmServerCommand;
import dev.regente.kit.FreePorts;
import dev.regente.support.Programs;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Real processes on laptops and hardened servers: a clock that jumps, a noexec mount, and few privileges. */
@EnabledOnOs(OS.LINUX)
class OtherMachinesIT {
    /** Sets the wall clock of one process ahead by 400 ms, once the file in JUMP exists. */
    private static final String JUMPING_CLOCK = """
            #include <stdlib.h>
            #include <sys/syscall.h>
            #include <time.h>
            #include <unistd.h>
            int clock_gettime(clockid_t clock, struct timespec *time) {
                int status = syscall(SYS_clock_gettime, clock, time);
                if (clock == CLOCK_REALTIME && getenv("JUMP") && access(getenv("JUMP"), F_OK) == 0) {
                    long nanos = time->tv_nsec + 400000000L;
                    time->tv_sec += nanos / 1000000000;
                    time->tv_nsec = nanos % 1000000000;
                }
                return status;
            }
            """;

    @TempDir
    Path directory;

    private final List<Process> processes = new ArrayList<>();

    @AfterEach
    void killAll() throws InterruptedException {
        for (Process process : processes) {
            process.destroyForcibly().waitFor();
        }
    }

    private static List<String> java(Class<?> main, String arguments) {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        List<String> words = new ArrayList<>(List.of(java, "-XX:TieredStopAtLevel=1", "-Djava.io.tmpdir=tmp"));
        words.addAll(SharedClasses.options());
        words.add(main.getName());
        words.addAll(List.of(arguments.split(" ")));
        return words;
    }

    private Process start(String log, Map<String, String> environment, List<String> words) throws IOException {
        Files.createDirectories(directory.resolve("tmp"));
        ProcessBuilder builder = new ProcessBuilder(words).directory(directory.toFile());
        builder.environment().putAll(environment);
        Process process = builder.redirectErrorStream(true)
                .redirectOutput(directory.resolve(log).toFile())
                .start();
        processes.add(process);
        return process;
    }

    private String read(String name) {
        try {
            return Files.readString(directory.resolve(name), StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            return "";
        }
    }

    private void requireProgram(String installation, String... command) throws Exception {
        Programs.require(command[0], installation);
        if (start("required", Map.of(), List.of(command)).waitFor() != 0) {
            Programs.skipOrFail(read("required") + "To run this test: " + installation);
        }
    }

    /** The program's clean-up takes longer than an election, so a lease that is released early starts a second copy. */
    @Test
    void programGetsItsGraceAfterClockJumpAndNoOtherStartsMeanwhile() throws Exception {
        Files.writeString(directory.resolve("clock.c"), JUMPING_CLOCK);
        requireProgram("apt-get install gcc libc6-dev", "cc", "-shared", "-fPIC", "-o", "clock.so", "clock.c");
        Files.writeString(directory.resolve("job.sh"), """
                trap 'sleep 5; echo stopped >>journal; exit' TERM
                echo $REGENTE_NODE >>journal
                while :; do sleep 0.1; done
                """);
        List<Integer> ports = FreePorts.find(2);
        String peers = "1=127.0.0.1:" + ports.get(0) + ",2=127.0.0.1:" + ports.get(1);
        for (int id = 1; id <= 2; id++) {
            String options = "--id %d --data n%1$d --peers %s --timeout 2s --lease 10m --grace 5m".formatted(id, peers);
            start(
                    "log" + id,
                    Map.of("LD_PRELOAD", directory.resolve("clock.so").toString(), "JUMP", "jump" + id),
                    java(Main.class, "run " + options + " -- sh job.sh"));
        }
        await(() -> read("journal").endsWith("\n"), () -> read("log1") + read("log2"));
        String leader = read("journal").strip();
        Files.createFile(directory.resolve("jump" + leader));
        await(() -> read("journal").lines().count() >= 3 || read("log" + leader).contains("SIGKILL"));

        assertThat(read("journal")).as(read("log" + leader)).matches(leader + "\nstopped\n[12]\n");
        await(() -> read("log" + leader).contains(": stopping sh"));
        assertThat(read("log" + leader))
                .containsPattern("the wall clock jumped ahead by \\d+ ms, which ends the leadership: stopping sh")
                .doesNotContain("SIGKILL");
    }

    @ParameterizedTest
    @CsvSource({"sales, exec", "sales, noexec", "atm, exec", "atm, noexec"})
    void serverStartsAndLeavesNoLibraryWhenKilled(String server, String mount) throws Exception {
        requireProgram("be root", "unshare", "--mount", "mount", "--bind", "tmp", "tmp");
        List<Integer> ports = FreePorts.find(2);
        String node = "--id 1 --data data --peers 1=127.0.0.1:" + ports.get(0);
        String script = "mount --bind tmp tmp && mount -o remount,bind," + mount + " tmp && exec \"$@\"";
        List<String> words = new ArrayList<>(List.of("unshare", "--mount", "sh", "-c", script, "sh"));
        words.addAll(
                server.equals("sales")
                        ? java(Main.class, "server " + node + " --http 127.0.0.1:" + ports.get(1))
                        : java(AtmServerCommand.class, node + " --lang en --port " + ports.get(1)));
        Process process = start("log", Map.of(), words);
        await(
                () -> !process.isAlive() || read("log").matches("(?s).*(is ready|waiting for clients).*"),
                () -> read("log"));
        assertThat(process.isAlive()).as(read("log")).isTrue();
        process.destroyForcibly().waitFor();

        assertThat(read("log")).doesNotContain("Exception");
        try (Stream<Path> files = Files.walk(directory)) {
            assertThat(files).noneMatch(file -> file.getFileName().toString().matches(".*(sqlitejdbc|native).*"));
        }
    }

    /** A supervisor does not restart a node that ends with status 2. */
    @ParameterizedTest
    @ValueSource(strings = {"C.UTF-8", "pt_BR.UTF-8"})
    void privilegedPortIsWrongConfigurationInAnyLanguage(String locale) throws Exception {
        requireProgram("apt-get install locales", "localedef", "-i", "pt_BR", "-f", "UTF-8", "./pt_BR.UTF-8");
        requireProgram("be root", "unshare", "--net", "ip", "link", "set", "lo", "up");
        String script = "ip link set lo up && exec setpriv --bounding-set=-net_bind_service \"$@\"";
        List<String> words = new ArrayList<>(List.of("unshare", "--net", "sh", "-c", script, "sh"));
        words.addAll(java(Main.class, "node --id 1 --data data --peers 1=127.0.0.1:701"));
        Process node = start("log", Map.of("LOCPATH", directory + File.separator, "LC_ALL", locale), words);
        await(() -> !node.isAlive(), () -> read("log"));
        assertThat(node.exitValue()).as(read("log")).isEqualTo(2);
        assertThat(read("log")).contains(locale.startsWith("pt") ? "negada" : "denied");
    }
}
