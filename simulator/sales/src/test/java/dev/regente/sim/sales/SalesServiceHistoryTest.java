package dev.regente.sim.sales;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.sim.core.Violation;
import dev.regente.sim.election.SweptRuns;
import dev.regente.sim.replay.GeneratedRun;
import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.run.SystemRun;
import dev.regente.sim.sales.history.Outcome;
import dev.regente.sim.sales.history.SalesHistory;
import dev.regente.sim.scenario.Scenario;
import dev.regente.support.Seeds;
import dev.regente.support.Sweep;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * The histories of clients of the sales service are linearizable, with no sale lost or doubled: {@value #USUAL}
 * schedules in every build, 400 with {@code -Dregente.long=true}. The judge of these histories finds wrong services.
 */
@Tag("slow")
class SalesServiceHistoryTest {
    private static final int USUAL = 10;
    private static final int SEEDS = 400;

    /** The unmodified service, and its clients. */
    private static final class Watched extends SalesServiceSystem {
        private ServiceClients clients;

        @Override
        public SystemRun open(Scenario scenario) {
            SalesServiceSimulation service = new SalesServiceSimulation(scenario, Set.of());
            clients = service.clients();
            return service;
        }
    }

    @Test
    @Sweep(weight = 2)
    void historiesOfClientsAreLinearizable() {
        int runs = Seeds.of(USUAL, 400).length;
        long first = Seeds.first();
        LongAdder requests = new LongAdder();
        LongAdder answers = new LongAdder();
        LongAdder tried = new LongAdder();
        // runs are independent: the sums are the same in any order
        LongStream.range(first, first + runs).parallel().forEach(seed -> {
            Watched service = new Watched();
            if (SweptRuns.check(service, SalesScenarios.service(seed), GeneratedRun::check)
                    .isEmpty()) {
                return;
            }
            SalesHistory.Judgement judgement = service.clients.linearizabilityResult();
            assertThat(judgement.outcome())
                    .as("seed %s: %s", seed, judgement.faults())
                    .isEqualTo(Outcome.OK);
            requests.add(service.clients.history().calls().size());
            answers.add(service.clients.answerCount());
            tried.add(judgement.tried());
        });
        System.out.printf(
                "%d schedules: %d requests in the histories, %d of them answered, %d partial orders tried%n",
                runs, requests.sum(), answers.sum(), tried.sum());
        if (!Seeds.areNew()) {
            assertThat(answers.sum()).as("enough was asked to tell anything").isGreaterThan(100L * runs);
        }
    }

    /**
     * Returns a schedule that reveals the mutant. The search starts there, and continues if the schedules have changed.
     * With {@code -Dregente.long=true} it starts with the first one.
     */
    private static long firstSeed(ServiceMutant mutant) {
        if (Boolean.getBoolean("regente.long")) {
            return 1;
        }
        return switch (mutant) {
            case READ_WITHOUT_ROUND -> 47;
            case ACK_BEFORE_MAJORITY -> 25;
            case SERVE_BEFORE_ADOPTION -> 243;
            case READ_ANYWHERE, SNAPSHOT_FORGETS_VOIDS -> 3;
            case REPEAT_AS_NEW, REPEAT_COUNTED -> 1;
        };
    }

    @ParameterizedTest
    @EnumSource
    void judgeFindsWrongServices(ServiceMutant mutant) {
        List<Violation> violations = List.of();
        long first = firstSeed(mutant);
        long seed = first - 1;
        while (violations.isEmpty() && seed < first - 1 + SEEDS) {
            ScenarioRun.Outcome outcome =
                    new ScenarioRun(WrongService.system(mutant), SalesScenarios.service(++seed)).run();
            violations = outcome.violations().stream()
                    .filter(violation -> violation.property().equals("Linearizable"))
                    .toList();
        }
        assertThat(violations).as("%s within %s schedules", mutant, SEEDS).isNotEmpty();
        System.out.println(
                mutant + " by schedule " + seed + ": " + violations.get(0).detail());
        assertThat(violations.get(0).detail()).contains("sale").contains("client");
    }
}
