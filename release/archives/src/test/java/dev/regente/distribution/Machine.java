package dev.regente.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A Debian machine with its own files, processes and address; see {@code src/test/linux/machine}. Thread-safe. */
final class Machine {
    private record Result(int status, String output) {}

    private final String address;
    private final Path directory;
    private final Process holder;
    private final long init;

    /** Starts a machine without a network. */
    Machine(Path site, String address) throws IOException {
        this.address = address;
        directory = site.resolve(address);
        String script = Site.ARCHIVES.resolve("src/test/linux/machine").toString();
        holder = new ProcessBuilder(
                        "unshare", "--mount", "--net", "--pid", "--kill-child", script, site.toString(), address)
                .redirectErrorStream(true)
                .start();
        assertThat(holder.inputReader(StandardCharsets.UTF_8).readLine()).isEqualTo("ready");
        init = holder.children().findFirst().orElseThrow().pid();
    }

    String address() {
        return address;
    }

    /** Returns the id that process 1 of this machine has outside of it. */
    long init() {
        return init;
    }

    /** Returns root's home directory, as the test reaches it. */
    Path home() {
        return directory.resolve("root");
    }

    /** Runs commands as root in its home directory, and returns their output. Each must succeed. */
    String run(String commands) {
        Result result = attempt(commands);
        assertThat(result.status())
                .as("on %s:%n%s%n%s", address, commands, result.output())
                .isZero();
        return result.output();
    }

    /** Makes the archive of classes for a command, unless a machine with the same installation has made it. */
    void cacheClasses(String command) {
        run("REGENTE_NO_BUILD= REGENTE_WAIT=1 REGENTE_PRINT=1 regente " + command);
    }

    boolean succeeds(String commands) {
        return attempt(commands).status() == 0;
    }

    /** Starts commands that run until they are stopped, in a session whose id is in the file {@code session}. */
    void start(String commands) {
        run("cat >foreground <<'END'\n" + commands
                + "END\nsetsid bash -eu foreground >>journal 2>&1 & echo $! >session");
    }

    private Result attempt(String commands) {
        try {
            Path output = Files.createTempFile(directory, "output", "");
            ProcessBuilder shell = new ProcessBuilder(
                            "nsenter", "--target", Long.toString(init), "--mount", "--net", "--pid", "bash", "-euc")
                    .redirectErrorStream(true)
                    .redirectOutput(output.toFile());
            shell.command().add("test -e /is-a-test-machine; cd /root\n" + commands);
            shell.environment().clear();
            shell.environment().put("PATH", "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin");
            shell.environment().put("HOME", "/root");
            shell.environment().put("LANG", "C.UTF-8");
            // for a quick start, as in src/test/linux/systemctl
            shell.environment().put("REGENTE_NO_BUILD", "1");
            shell.environment().put("XDG_CACHE_HOME", "/site/cache");
            shell.environment().put("REGENTE_JAVA_OPTS", "-XX:TieredStopAtLevel=1");
            Process process = shell.start();
            process.getOutputStream().close();
            boolean exited = process.waitFor(Site.LIMIT.toSeconds(), TimeUnit.SECONDS);
            String said = new String(Files.readAllBytes(output), StandardCharsets.UTF_8);
            Files.delete(output);
            assertThat(exited)
                    .as("hangs on %s:%n%s%n%s", address, commands, said)
                    .isTrue();
            return new Result(process.exitValue(), said);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    /** Returns what the services of this machine have logged. */
    List<String> journal() {
        return Site.lines(home().resolve("journal"));
    }

    /** Stops all processes at once, as a loss of power does. */
    void powerOff() {
        if (holder.isAlive()) {
            holder.children().forEach(ProcessHandle::destroyForcibly);
            holder.onExit().orTimeout(Site.LIMIT.toSeconds(), TimeUnit.SECONDS).join();
        }
    }
}
