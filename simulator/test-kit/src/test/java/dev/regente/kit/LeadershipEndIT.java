package dev.regente.kit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.RevokeReason;
import dev.regente.support.LeadershipEnd;
import dev.regente.support.LeadershipEnd.Outcome;
import dev.regente.support.LeadershipEnd.Work;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs {@link LeadershipEnd} for {@link SimulatedNode#whileLeader}, with a task whose clean-up takes a second. */
class LeadershipEndIT {
    static Stream<LeadershipEnd> simulated() {
        return LeadershipEnd.of(Work.SIMULATED);
    }

    @ParameterizedTest
    @MethodSource
    void simulated(LeadershipEnd end) {
        FaultKind fault = switch (end) {
            case REMOVAL -> FaultKind.MEMBER_CHANGE;
            case PREEMPTION -> FaultKind.PAUSE;
            case LOST_LEASE -> FaultKind.PARTITION;
            default -> FaultKind.LEADERSHIP_TRANSFER;
        };
        Duration limit = Duration.ofMillis(end == LeadershipEnd.REFUSED_TRANSFER ? 100 : 30_000);
        List<Outcome> seen = new ArrayList<>();
        for (int seed = 1; seed <= 25; seed++) {
            SimulatedApplication.of(FaultScenarios.ofNodes(3).faults(fault).draw(seed), Object::new)
                    .onStart(node -> start(node, limit, seen))
                    .run();
        }
        assertThat(seen).filteredOn(end.outcome()::equals).hasSizeGreaterThan(2);
    }

    private static void start(SimulatedNode<Object> node, Duration limit, List<Outcome> seen) {
        var task = new Object() {
            boolean runs;
            boolean isLeftOver;
            long lastToken;
        };
        node.onElected(lead ->
                assertThat(task.isLeftOver).as("elected beside its old task").isFalse());
        node.onRevoked((lead, reason) -> {
            task.isLeftOver = task.runs && reason != RevokeReason.RENEWED;
            if (reason == RevokeReason.HANDED_OFF) {
                assertThat(task.runs).as("transferred while the task runs").isFalse();
                seen.add(Outcome.SUCCESSOR_WAITS);
            } else if (task.isLeftOver) {
                seen.add(Outcome.NOBODY_WAITS);
            }
        });
        node.whileLeader(
                lead -> {
                    assertThat(task.runs || lead.isStopRequested()).isFalse();
                    if (task.lastToken == lead.token()) {
                        seen.add(Outcome.STARTS_AGAIN);
                    }
                    task.lastToken = lead.token();
                    task.runs = true;
                    AtomicInteger hooks = new AtomicInteger();
                    lead.onStop(hooks::incrementAndGet);
                    try {
                        node.sleep(Duration.ofDays(1));
                    } catch (InterruptedException e) {
                        node.sleep(Duration.ofSeconds(1));
                    }
                    assertThat(lead.isStopRequested()).isTrue();
                    assertThat(hooks).hasValue(1);
                    task.runs = false;
                    task.isLeftOver = false;
                },
                limit);
    }
}
