package dev.regente.kit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.Lead;
import dev.regente.election.NotLeaderException;
import dev.regente.election.RealTaskHost;
import dev.regente.kit.TaskHost.Cause;
import dev.regente.support.Await;
import dev.regente.support.Seeds;
import dev.regente.support.Sweep;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * One property for all runners of the leader's task. A seed draws the task's behaviour, and rounds of causes that end it.
 * Each hook must run once, no two runs may overlap, every call must return, and the work must go on after each round.
 * A step-down must follow the hooks. The real runner also meets {@code System.exit}.
 */
class LeaderWorkIT {
    private static final int ROUNDS = 5;
    /** Too rare among independent draws, so some rounds begin with it. */
    private static final List<Cause> REPEATED_PREEMPTION = List.of(Cause.PREEMPTION, Cause.LIMIT, Cause.PREEMPTION);

    private enum Behaviour {
        LOOPS_ON_FLAG,
        WAITS_FOR_HOOK,
        RETURNS
    }

    private enum Exit {
        IN_CALLBACK,
        IN_CALLBACK_WHILE_WORK_HANGS,
        IN_WORK
    }

    private final Map<String, Integer> drawn = new TreeMap<>();
    private final Map<String, Integer> drawnExits = new TreeMap<>();

    private static int[] drawSeeds() {
        return Seeds.of(60, 2_000);
    }

    @Test
    @Sweep
    void realRunner() {
        for (int seed : drawSeeds()) {
            try (RealTaskHost host = new RealTaskHost()) {
                Trial trial = new Trial(host, seed);
                trial.check();
                trial.checkExit(host);
            }
        }
        System.out.println(drawnExits);
        if (!Seeds.areNew()) {
            assertThat(drawnExits).hasSize(2 * Exit.values().length);
        }
    }

    @Test
    @Sweep
    void fakeElection() {
        for (int seed : drawSeeds()) {
            new Trial(new FakeTaskHost(), seed).check();
        }
    }

    @Test
    @Sweep
    void simulatedNode() {
        for (int seed : drawSeeds()) {
            SimulationThread.supervise(thread -> {
                new Trial(new SimulatedTaskHost(thread), seed).check();
                return true;
            });
        }
    }

    @AfterEach
    void eachBehaviourHasMetEachCause() {
        System.out.println(drawn);
        if (!Seeds.areNew()) {
            // A task that has returned cannot fail.
            assertThat(drawn).hasSize(Behaviour.values().length * Cause.values().length - 1);
        }
    }

    /** One call of the task. */
    private static final class Run {
        /** How often each hook has run. */
        final List<AtomicInteger> hooks = new CopyOnWriteArrayList<>();

        volatile boolean isReady;
        volatile boolean mustFail;
        volatile boolean isToldByHook;
        volatile boolean hasLeftLoop;
        volatile boolean hasReturned;
        /** The thread of the task or hook whose clean-up a slow round holds. */
        volatile Thread slowThread;

        boolean hasEnded() {
            return hasReturned && haveHooksEnded();
        }

        boolean haveHooksEnded() {
            return hooks.stream().allMatch(count -> count.get() > 0);
        }
    }

    private final class Trial {
        private final TaskHost host;
        private final SplittableRandom random;
        private final Behaviour behaviour;
        private final boolean hasSlowHook;
        private final boolean hasBrokenHook;
        private final List<Object> history = new ArrayList<>();
        private final List<Run> runs = new CopyOnWriteArrayList<>();
        private final List<String> violations = new CopyOnWriteArrayList<>();
        private volatile boolean holdsCleanUp;
        private volatile Lead lead;

        Trial(TaskHost host, int seed) {
            this.host = host;
            random = new SplittableRandom(seed);
            behaviour = draw(Behaviour.values());
            hasSlowHook = random.nextBoolean() || behaviour == Behaviour.RETURNS;
            // An error ends a simulation.
            hasBrokenHook = random.nextInt(4) == 0 && !(host instanceof SimulatedTaskHost);
            history.add("seed " + seed + " " + behaviour);
        }

        private <T> T draw(T[] choices) {
            return choices[random.nextInt(choices.length)];
        }

        void check() {
            host.open(this::work, () -> requireNoWork("a transfer"));
            host.watchStepDowns(() -> {
                // A hook that is added after the request to stop runs on the task's thread.
                if (runs.stream().anyMatch(run -> run.isReady && !run.haveHooksEnded())) {
                    violations.add("a hook has not ended at a step-down");
                }
            });
            for (int round = 0; round < ROUNDS; round++) {
                playRound(awaitWork());
            }
            awaitWork();
            host.apply(Cause.CLOSE);
            await("close returns", host::hasAnswered);
            requireNoWork("the end of close");
            assertThat(violations).as("%s", history).isEmpty();
            assertThat(runs.stream().flatMap(run -> run.hooks.stream()))
                    .as("%s", history)
                    .allMatch(count -> count.get() == 1);
        }

        void checkExit(RealTaskHost real) {
            Run run = awaitWork();
            Exit exit = draw(Exit.values());
            boolean hasLostLease = random.nextBoolean();
            String name = exit + (hasLostLease ? " without the lease" : "");
            history.add(name);
            drawnExits.merge(name, 1, Integer::sum);
            holdsCleanUp = true;
            if (hasLostLease) {
                host.apply(Cause.LOST_LEASE);
            }
            switch (exit) {
                case IN_CALLBACK ->
                    real.exitInCallback(
                            Duration.ofMillis(4_999), () -> holdsCleanUp = false, () -> requireNoWork("the exit"));
                case IN_CALLBACK_WHILE_WORK_HANGS -> real.exitInCallback(Duration.ofSeconds(5), () -> {}, () -> {});
                case IN_WORK -> real.exitOn(() -> run.slowThread);
            }
            holdsCleanUp = false;
            await("the task and its hooks end", run::hasEnded);
        }

        private void playRound(Run run) {
            holdsCleanUp = random.nextInt(3) > 0;
            history.add(holdsCleanUp ? "slow round" : "quick round");
            List<Cause> causes = drawCauses();
            causes.forEach(cause -> apply(cause, run));
            holdsCleanUp = false;
            await("the task and its hooks end", run::hasEnded);
            await("every call returns", host::hasAnswered);
            if (causes.get(causes.size() - 1) == Cause.PREEMPTION) {
                await("the preferred node takes over", () -> {
                    // The real runner needs no further request.
                    if (!(host instanceof RealTaskHost) && host.leads()) {
                        host.apply(Cause.PREEMPTION);
                    }
                    return !host.leads();
                });
            }
        }

        private List<Cause> drawCauses() {
            List<Cause> causes =
                    new ArrayList<>(holdsCleanUp && random.nextInt(5) == 0 ? REPEATED_PREEMPTION : List.of());
            for (int size = random.nextInt(1, 6); causes.size() < size; ) {
                Cause cause = draw(Cause.values());
                boolean isPossible = switch (cause) {
                    case LIMIT -> holdsCleanUp && !causes.isEmpty();
                    case TASK_FAILS -> behaviour != Behaviour.RETURNS;
                    default -> true;
                };
                if (isPossible) {
                    causes.add(cause);
                }
            }
            return causes;
        }

        private void apply(Cause cause, Run run) {
            history.add(cause);
            drawn.merge(behaviour + " " + cause, 1, Integer::sum);
            host.apply(cause);
            if (cause == Cause.TASK_FAILS) {
                run.mustFail = true;
                awaitReaction(run);
            } else if (cause == Cause.PROCESS_PAUSE) {
                if (behaviour == Behaviour.LOOPS_ON_FLAG) {
                    awaitReaction(run);
                }
                host.apply(Cause.LOST_LEASE);
            }
        }

        private void awaitReaction(Run run) {
            await("the task reacts", () -> (holdsCleanUp && !hasSlowHook) ? run.hasLeftLoop : run.hasReturned);
        }

        private Run awaitWork() {
            await("the work goes on", () -> {
                if (!host.leads() && host.isCandidate() && host.hasAnswered()) {
                    host.elect();
                }
                if (runs.isEmpty() || !host.hasAnswered()) {
                    return false;
                }
                Run last = runs.get(runs.size() - 1);
                return last.isReady && !last.mustFail && !lead.isStopRequested() && !last.isToldByHook;
            });
            return runs.get(runs.size() - 1);
        }

        private void await(String what, Await.Condition condition) {
            Await.await(
                    () -> {
                        host.step();
                        assertThat(violations).as("%s", history).isEmpty();
                        return condition.holds();
                    },
                    () -> what + ", after " + history);
        }

        private void requireNoWork(String moment) {
            if (!runs.stream().allMatch(Run::hasEnded)) {
                violations.add("a task or hook has not ended at " + moment);
            }
        }

        private void work(Lead own) throws InterruptedException {
            requireNoWork("the start of the next run");
            Run run = new Run();
            run.slowThread = hasSlowHook ? null : Thread.currentThread();
            lead = own;
            runs.add(run);
            try {
                addHooks(run, own);
                run.isReady = true;
                if (behaviour != Behaviour.RETURNS) {
                    host.blockUntil(() -> run.mustFail
                            || (behaviour == Behaviour.LOOPS_ON_FLAG ? own.isStopRequested() : run.isToldByHook));
                    run.hasLeftLoop = true;
                    host.blockUntil(() -> hasSlowHook || !holdsCleanUp);
                }
                if (run.mustFail) {
                    throw new NotLeaderException("the task fails");
                }
            } finally {
                run.hasReturned = true;
            }
        }

        private void addHooks(Run run, Lead own) throws InterruptedException {
            addHook(run, own, () -> {
                run.isToldByHook = true;
                if (hasSlowHook) {
                    run.slowThread = Thread.currentThread();
                }
                host.blockUntil(() -> !hasSlowHook || !holdsCleanUp);
            });
            addHook(run, own, () -> {
                if (hasBrokenHook) {
                    throw new LinkageError("the hook fails");
                }
            });
            AtomicBoolean removedInTime = new AtomicBoolean();
            own.onStop(() -> {
                        if (removedInTime.get()) {
                            violations.add("a removed hook has run");
                        }
                    })
                    .close();
            removedInTime.set(!own.isStopRequested());
        }

        private void addHook(Run run, Lead own, Runnable code) throws InterruptedException {
            AtomicInteger count = new AtomicInteger();
            run.hooks.add(count);
            own.onStop(() -> {
                try {
                    code.run();
                } finally {
                    count.incrementAndGet();
                }
            });
        }
    }
}
