package dev.regente.election.fencing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.election.platform.SecondLoader;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a guard that several processes use. */
class FileGuardIT {
    /** Starts a thread for each task: the tasks wait for each other, and the common pool may have only one thread. */
    private static final Executor OWN_THREAD = task -> {
        Thread thread = new Thread(task);
        thread.setDaemon(true);
        thread.start();
    };

    @TempDir
    Path directory;

    /** Holds a guard until its input ends; another thread waits for the second guard, if one is given. */
    static final class Holder {
        public static void main(String[] args) throws IOException {
            print("asks");
            FileGuard.open(Path.of(args[0])).run(Long.parseLong(args[1]), () -> {
                print("inside");
                if (args.length > 2) {
                    FileGuard other = FileGuard.open(Path.of(args[2]));
                    new Thread(() -> other.run(Long.parseLong(args[1]), () -> print("inside both"))).start();
                }
                assertThat(System.in.read()).isNegative();
            });
        }

        private static void print(String what) {
            System.out.println(what);
            System.out.flush();
        }
    }

    /** A process with a {@link Holder}. */
    private record Held(Process process, BufferedReader out) implements AutoCloseable {
        static Held start(Object... args) throws IOException {
            ProcessBuilder builder = new ProcessBuilder(
                            Path.of(System.getProperty("java.home"), "bin", "java")
                                    .toString(),
                            "-XX:TieredStopAtLevel=1",
                            "-cp",
                            System.getProperty("java.class.path"),
                            Holder.class.getName())
                    .redirectError(ProcessBuilder.Redirect.INHERIT);
            for (Object arg : args) {
                builder.command().add(arg.toString());
            }
            Process process = builder.start();
            Held held = new Held(
                    process,
                    new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8)));
            assertThat(held.out.readLine()).isEqualTo("asks");
            return held;
        }

        @Override
        public void close() {
            process.destroyForcibly();
        }
    }

    private static <T> CompletableFuture<T> runAsync(Callable<T> work) {
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return work.call();
                    } catch (Exception e) {
                        throw new CompletionException(e);
                    }
                },
                OWN_THREAD);
    }

    private static void assertWaits(CompletableFuture<?> future) {
        assertThatThrownBy(() -> future.get(300, TimeUnit.MILLISECONDS)).isInstanceOf(TimeoutException.class);
    }

    @Test
    void killedProcessReleasesLockAndItsTokenIsKept() throws Exception {
        Path file = directory.resolve("guard");
        FileGuard guard = FileGuard.open(file);
        try (Held holder = Held.start(file, 7)) {
            assertThat(holder.out.readLine()).isEqualTo("inside");
            CompletableFuture<String> next = runAsync(() -> guard.call(8, () -> "let in"));
            assertWaits(next);
            assertThat(guard.highest()).isEqualTo(7);
            holder.process.destroyForcibly().waitFor();
            assertThat(next.get(5, TimeUnit.MINUTES)).isEqualTo("let in");
        }
        assertThatThrownBy(() -> guard.seal(7)).isInstanceOf(StaleTokenException.class);
    }

    /** On POSIX, closing any descriptor of a file ends the lock of the process: a second application must open none. */
    @Test
    void lockHoldsDespiteSecondApplicationAndDeletedLockFile() throws Exception {
        Path file = directory.resolve("guard");
        FileGuard guard = FileGuard.open(file);
        try (SecondLoader application = new SecondLoader()) {
            Class<?> type = application.load(FileGuard.class);
            CompletableFuture<Object> second = new CompletableFuture<>();
            CompletableFuture<String> process = new CompletableFuture<>();
            guard.run(3, () -> {
                second.completeAsync(
                        () -> {
                            try {
                                Object same = type.getMethod("open", Path.class).invoke(null, file);
                                return type.getMethod("seal", long.class).invoke(same, 4L);
                            } catch (ReflectiveOperationException e) {
                                throw new CompletionException(e);
                            }
                        },
                        OWN_THREAD);
                assertWaits(second);
                assertThat(guard.highest()).isEqualTo(3);
                Files.delete(directory.resolve("guard.lock"));
                Held third = Held.start(file, 5);
                process.completeAsync(
                        () -> {
                            try (third) {
                                return third.out.readLine();
                            } catch (IOException e) {
                                throw new CompletionException(e);
                            }
                        },
                        OWN_THREAD);
                assertWaits(process);
                assertThat(second).isNotDone();
            });
            assertThat(process.get(5, TimeUnit.MINUTES)).isEqualTo("inside");
            second.handle((done, refused) -> null).get(5, TimeUnit.MINUTES);
        }
        assertThat(guard.highest()).isEqualTo(5);
    }

    /** Linux takes this for a deadlock, because it looks at processes and not at their threads. */
    @Test
    void processesThatWaitForEachOthersGuardsDoNotFail() throws Exception {
        Path ours = directory.resolve("ours");
        Path theirs = directory.resolve("theirs");
        FileGuard guard = FileGuard.open(ours);
        try (Held holder = Held.start(theirs, 7, ours)) {
            CompletableFuture<String> next = new CompletableFuture<>();
            guard.run(1, () -> {
                assertThat(holder.out.readLine()).isEqualTo("inside");
                next.completeAsync(() -> FileGuard.open(theirs).call(8, () -> "let in"), OWN_THREAD);
                assertWaits(next);
            });
            assertThat(holder.out.readLine()).isEqualTo("inside both");
            holder.process.getOutputStream().close();
            assertThat(next.get(5, TimeUnit.MINUTES)).isEqualTo("let in");
        }
    }
}
