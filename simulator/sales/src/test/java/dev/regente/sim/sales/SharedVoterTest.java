package dev.regente.sim.sales;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.kernel.Notice;
import dev.regente.election.protocol.ElectionNotice;
import dev.regente.sim.core.Choices;
import dev.regente.sim.election.SweptRuns;
import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.yaml.ScenarioYaml;
import dev.regente.support.Seeds;
import dev.regente.support.SourceDefect;
import dev.regente.support.Sweep;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Two sales nodes cannot reach each other, and both campaign when the third returns. Their logs ask for higher terms too, which must not
 * keep them competing for the third node.
 */
@Tag("slow")
class SharedVoterTest {
    /** Each rival renews once. A voter with a higher term can cause one more renewal before and after that. */
    private static final int MOST_RENEWALS = 4;

    /** Rivals that renew this often stop only because the partition heals. */
    private static final int ENDLESS_RENEWALS = 5 * MOST_RENEWALS;

    private static Scenario createScenario(int seed) {
        return ScenarioYaml.read("shared", """
                name: two sales nodes share a voter
                system: sales-nodes
                until: 28s
                cluster: { nodes: 3 }
                network: { latency: { uniform: [1ms, 10ms] } }
                faults:
                  - { at: 2s, partition: [[2], [3]], heal: 12s }
                  - { at: 2s, crash: 1, for: 1500ms }
                seed:\s""" + seed);
    }

    private record Renewals(int inARow, ScenarioRun.Outcome outcome) {}

    /** Returns the longest series of renewals. The workload also transfers leadership, which ends a series. */
    private static Renewals countRenewalsInARow(Scenario scenario) {
        AtomicInteger series = new AtomicInteger();
        AtomicInteger longest = new AtomicInteger();
        ScenarioRun.Outcome outcome = new ScenarioRun(new SalesNodeSystem(), scenario)
                .run(Choices.seeded(scenario.seed()), List.of((occurrence, world) -> {
                    for (Notice notice : occurrence.notices()) {
                        if (notice instanceof ElectionNotice.Revoked revoked) {
                            series.set(revoked.reason() == ElectionNotice.Reason.RENEWED ? series.get() + 1 : 0);
                            longest.accumulateAndGet(series.get(), Math::max);
                        }
                    }
                }));
        return new Renewals(longest.get(), outcome);
    }

    @Test
    @Sweep
    void oneCoordinatorRemains() {
        for (int seed : Seeds.of(10, 400)) {
            Renewals renewals = countRenewalsInARow(createScenario(seed));
            assertThat(renewals.inARow()).as("seed %s", seed).isLessThanOrEqualTo(ENDLESS_RENEWALS);
            String miss = renewals.inARow() + " renewals in a row, failure: "
                    + renewals.outcome().firstFailure();
            boolean hasHeld =
                    renewals.inARow() <= MOST_RENEWALS && renewals.outcome().held();
            SweptRuns.judge(
                    new SalesNodeSystem(), createScenario(seed), hasHeld ? Optional.empty() : Optional.of(miss));
        }
    }

    @Test
    void coordinatorsThatRenewAgainstARivalCompeteWithoutEnd() {
        SourceDefect defect = SourceDefect.of(
                        "confirmation/RenewalCheck", "return !node.settings().isLeased();", "return false;")
                .and("confirmation/RoleChanges", "hasCampaignedAbove = true;", "")
                .and("confirmation/LeadershipTransfers", "return !node.settings().isLeased();", "return false;");
        int longest = defect.run(() -> IntStream.rangeClosed(1, 10)
                .map(seed -> countRenewalsInARow(createScenario(seed)).inARow())
                .max()
                .orElseThrow());
        assertThat(longest).isGreaterThan(ENDLESS_RENEWALS);
    }
}
