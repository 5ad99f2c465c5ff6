package dev.regente.sim.sweep;

import dev.regente.sim.core.Choices;
import dev.regente.sim.files.KeyUse;
import dev.regente.sim.files.RunFiles;
import dev.regente.sim.jvm.WorkerPool;
import dev.regente.sim.replay.GeneratedRun;
import dev.regente.sim.run.RunFile;
import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.run.SystemUnderTest;
import dev.regente.sim.scenario.Scenario;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * Executes the runs of one shard in parallel. A shard is one part of a {@linkplain dev.regente.sim.sweep sweep}. Runs
 * share no state.
 *
 * @param file the result file, to which one row per run is appended
 * @param failures the directory for failing runs
 * @param keep the maximum number of failing runs to save
 * @param jobs the number of runs to execute in parallel
 */
public record SweepRunner(SweepPlan plan, Shard shard, Path file, Path failures, int keep, int jobs) {
    /**
     * The progress of a shard.
     *
     * @param before the number of runs whose results already existed when this process started, including those copied
     *     from a sweep with another range of seeds
     * @param done the number of runs that are done, including {@code before}
     * @param failed the number of runs of this process that failed
     */
    public record Progress(int before, int done, int total, int failed) {}

    /**
     * Executes the runs that have no result in the file yet. If an error occurs, the file keeps the results of all runs
     * that finished. A plan with {@linkplain SweepPlan#unverifiedKernels unverified kernels} runs from the beginning.
     *
     * @param listener receives the progress after each run, on the thread of the run
     * @return the progress at the end
     */
    public Progress executeMissingRuns(Consumer<Progress> listener) throws IOException {
        return executeMissingRuns(false, listener);
    }

    /**
     * Executes the missing runs like {@link #executeMissingRuns(Consumer)}.
     *
     * @param kernelsUnchanged whether the user vouches for the unverified kernels, so that their results are reused too
     */
    public Progress executeMissingRuns(boolean kernelsUnchanged, Consumer<Progress> listener) throws IOException {
        boolean reuses = kernelsUnchanged || plan.unverifiedKernels().isEmpty();
        try (ShardFile rows = ShardFile.open(file, plan, shard, reuses);
                WorkerPool workers = new WorkerPool(jobs)) {
            if (reuses) {
                EarlierResultCopier.copyMissingResults(plan, shard, file, rows);
            }
            SharedWork work = new SharedWork(rows, listener);
            workers.runAll(jobs, worker -> {
                work.executeRunsUntilNoneRemain();
                return worker;
            });
            return work.progress();
        }
    }

    /** Returns the number of failed runs in a file. */
    public static long countFailedRuns(Path file) throws IOException {
        return ShardFile.read(file).rows().stream().filter(row -> !row.held()).count();
    }

    /**
     * The runs that remain to be executed, and the progress so far. All worker threads share one instance, and each
     * takes the next run from it.
     */
    private final class SharedWork {
        private final ShardFile rows;
        private final Consumer<Progress> listener;
        private final int before;
        private final AtomicInteger next = new AtomicInteger();
        private final AtomicInteger finished = new AtomicInteger();
        private final AtomicInteger failed = new AtomicInteger();

        SharedWork(ShardFile rows, Consumer<Progress> listener) {
            this.rows = rows;
            this.listener = listener;
            this.before = rows.completedRuns().cardinality();
        }

        Progress progress() {
            return new Progress(before, before + finished.get(), shard.countRuns(plan.runCount()), failed.get());
        }

        void executeRunsUntilNoneRemain() {
            int point = -1;
            Scenario scenario = null;
            SystemUnderTest system = null;
            KeyUse use = null;
            for (int place = next.getAndIncrement();
                    place < shard.countRuns(plan.runCount());
                    place = next.getAndIncrement()) {
                int run = shard.toSweepRunNumber(place);
                if (!rows.completedRuns().get(place)) {
                    if (plan.pointOfRun(run) != point) {
                        point = plan.pointOfRun(run);
                        scenario = plan.createScenario(point);
                        // Each of these searches the class path, which takes longer than a short run.
                        system = SystemUnderTest.named(scenario.system());
                        use = KeyUse.of(scenario);
                    }
                    executeRunAndSaveResult(run, system, use, scenario.withSeed(plan.seedOfRun(run)));
                    listener.accept(progress());
                }
            }
        }

        private void executeRunAndSaveResult(int run, SystemUnderTest system, KeyUse use, Scenario scenario) {
            ScenarioRun.Outcome outcome = new ScenarioRun(system, scenario).run(Choices.unrecorded(scenario.seed()));
            try {
                rows.append(SweepRowFormatter.toJson(run, plan.labelsAt(plan.pointOfRun(run)), use, outcome));
                if (!outcome.held() && failed.incrementAndGet() <= keep) {
                    ScenarioRun.Outcome again = new ScenarioRun(system, scenario).run();
                    RunFiles.save(
                            RunFile.of(again), failures.resolve("run-" + run + "-" + GeneratedRun.fileName(again)));
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            finished.incrementAndGet();
        }
    }
}
