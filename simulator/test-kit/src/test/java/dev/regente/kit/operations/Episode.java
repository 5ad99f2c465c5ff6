package dev.regente.kit.operations;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import org.slf4j.event.Level;

/** One cluster, from its first start to the check that it has left nothing behind. */
final class Episode {
    private static final AtomicInteger SERIAL = new AtomicInteger();

    /** The number of each node is this one followed by a digit, so that a log line shows its episode. */
    private final int number = 100 + SERIAL.getAndIncrement() % 900;

    private final int seed;
    private final List<Integer> ports;
    private final Path directory;
    private final Dice dice;
    private final Settings settings;
    private final List<Step> plan;
    private final Judge judge;

    Episode(int seed, List<Integer> ports, Path parent, StallMeter stalls, Counts counts) {
        this.seed = seed;
        this.ports = ports;
        this.directory = parent.resolve("episode-" + seed);
        this.dice = new Dice(seed);
        this.settings = new Settings(dice);
        this.plan = Step.drawPlan(settings, dice);
        this.judge = new Judge(settings, number, stalls, counts);
    }

    /** Returns the report of a failure, if there is one. */
    Optional<String> run() throws InterruptedException, IOException {
        BiConsumer<Level, String> reader = judge::readLog;
        LogTap.READERS.add(reader);
        // The library's threads inherit the group, so the episode can tell which of them are left.
        ThreadGroup group = new ThreadGroup("episode") {
            @Override
            public void uncaughtException(Thread thread, Throwable e) {
                judge.failWith(e);
            }
        };
        Thread thread = new Thread(group, () -> judge.guard(this::play), "episode");
        thread.start();
        thread.join();
        LogTap.READERS.remove(reader);
        settings.asMap().forEach((name, value) -> judge.count("setting " + name, value));
        judge.countVerdict();
        return judge.hasFailed() ? Optional.of(report()) : Optional.empty();
    }

    private void play() throws Exception {
        Cluster cluster = new Cluster(settings, number, ports, Files.createDirectories(directory), judge, dice);
        judge.guard(() -> {
            for (Step step : plan) {
                judge.endIfFailed();
                judge.note("step " + step);
                Dice details = new Dice(step.seed());
                if (new Operations(cluster, details).perform(step.kind())) {
                    judge.count("steps", step.kind());
                    details.pause();
                } else {
                    judge.count("steps that did not apply", step.kind());
                }
            }
            cluster.settle(dice);
        });
        cluster.close();
    }

    private String report() throws IOException {
        Path log =
                Files.createDirectories(Path.of("target", "random-operations")).resolve(seed + ".log");
        String report = """
                Seed %d: %s
                Its log is in %s. To repeat it:
                mvn -pl :test-kit -am test -Dtest=RandomOperationsIT -Dregente.schedules=1 -Dregente.first=%d \
                -Dregente.settings=%s -Dregente.steps=%s
                """.formatted(
                        seed,
                        judge.describeFailures(),
                        log.toAbsolutePath(),
                        seed,
                        settings,
                        plan.stream().map(Step::toString).collect(Collectors.joining(",")));
        Files.writeString(log, report + judge.describeHistory());
        System.out.println(report);
        return report;
    }
}
