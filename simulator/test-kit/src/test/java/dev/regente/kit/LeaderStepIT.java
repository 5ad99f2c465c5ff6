package dev.regente.kit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.Lead;
import dev.regente.election.LeaderTask;
import dev.regente.election.RealTaskHost;
import dev.regente.kit.TaskHost.Cause;
import dev.regente.support.Await;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Each runner of the leader's task lets a step end at a planned stop, and only then. */
class LeaderStepIT {
    enum Runner {
        REAL,
        FAKE,
        SIMULATED
    }

    private final List<String> events = new CopyOnWriteArrayList<>();
    private volatile Lead lead;
    private volatile boolean mayEnd;

    private void play(Runner runner, Consumer<TaskHost> story) {
        events.clear();
        lead = null;
        mayEnd = false;
        switch (runner) {
            case REAL -> {
                try (RealTaskHost host = new RealTaskHost()) {
                    story.accept(host);
                }
            }
            case FAKE -> story.accept(new FakeTaskHost());
            case SIMULATED ->
                SimulationThread.supervise(thread -> {
                    story.accept(new SimulatedTaskHost(thread));
                    return true;
                });
        }
    }

    /** Starts a task that sets {@link #lead} when it is ready, and asks it to stop. */
    private void startAndStop(TaskHost host, Cause cause, LeaderTask task) {
        host.open(task, () -> {});
        host.watchStepDowns(() -> {});
        host.elect();
        await(host, () -> lead != null);
        host.apply(cause);
        await(host, () -> events.contains("sees the flag"));
    }

    private void await(TaskHost host, BooleanSupplier condition) {
        Await.await(
                () -> {
                    host.step();
                    return condition.getAsBoolean();
                },
                () -> events);
    }

    private void awaitEnd(TaskHost host) {
        await(host, () -> events.contains("returns") && host.hasAnswered() && !host.leads());
    }

    private void awaitFlag(TaskHost host, Lead own) {
        lead = own;
        block(host, own::isStopRequested);
        events.add("sees the flag");
    }

    /** Waits, and keeps an interrupt that comes meanwhile. */
    private static void block(TaskHost host, BooleanSupplier condition) {
        boolean wasInterrupted = false;
        while (!condition.getAsBoolean()) {
            wasInterrupted |= host.sleepOrInterrupt();
        }
        if (wasInterrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private void note(String moment) {
        events.add(moment + (Thread.currentThread().isInterrupted() ? " interrupted" : " undisturbed"));
    }

    @ParameterizedTest
    @EnumSource
    void interruptAndHooksOfAPlannedStopFollowTheStep(Runner runner) {
        for (Cause cause : List.of(Cause.TRANSFER, Cause.PREEMPTION, Cause.STEP_DOWN, Cause.CLOSE)) {
            play(runner, host -> {
                startAndStop(host, cause, own -> {
                    own.execute(token -> {
                        own.execute(nested -> awaitFlag(host, own));
                        own.onStop(() -> events.add("hook"));
                        block(host, () -> mayEnd);
                        note("ends its step");
                    });
                    note("goes on");
                    events.add("returns");
                });
                mayEnd = true;
                awaitEnd(host);
                assertThat(events)
                        .as("%s", cause)
                        .startsWith("sees the flag", "ends its step undisturbed")
                        .contains("hook", "goes on interrupted");
            });
        }
    }

    @ParameterizedTest
    @EnumSource
    void stepThatBeginsJustAfterTheRequestEndsToo(Runner runner) {
        play(runner, host -> {
            startAndStop(host, Cause.TRANSFER, own -> {
                awaitFlag(host, own);
                note("is between steps");
                own.execute(token -> note("has a step"));
                own.execute(token -> note("has another step"));
                events.add("returns");
            });
            awaitEnd(host);
            assertThat(events)
                    .containsSequence(
                            "is between steps interrupted", "has a step undisturbed", "has another step interrupted");
        });
    }

    @ParameterizedTest
    @EnumSource
    void stepThatBlocksIsInterruptedByALostLeaseOrItsLimit(Runner runner) {
        for (Cause cause : List.of(Cause.LOST_LEASE, Cause.LIMIT)) {
            play(runner, host -> {
                startAndStop(host, Cause.TRANSFER, own -> {
                    own.execute(token -> {
                        awaitFlag(host, own);
                        while (!host.sleepOrInterrupt()) {
                            Thread.onSpinWait();
                        }
                    });
                    events.add("returns");
                });
                if (cause == Cause.LIMIT) {
                    host.passTime(Duration.ofSeconds(5));
                } else {
                    host.apply(cause);
                }
                awaitEnd(host);
            });
        }
    }
}
