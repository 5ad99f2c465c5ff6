package dev.regente.sim.leasestore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.support.Bounds;
import dev.regente.support.Seeds;
import dev.regente.support.SourceDefect;
import dev.regente.support.Sweep;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * With a lease store, every instance names the leader in time, a failover takes as long as the manual says, and at rest
 * nothing changes and few requests are sent. The runs leave out the list of candidates, named elections, and stores that
 * lose commits.
 */
class LeaseStoreViewsTest {

    /** An instance follows the row's holder whether or not the row has changed, and does not poll while it waits. */
    private static final SourceDefect MISREADS_ROW = SourceDefect.of(
                    "confirmation/LeaseStoreAccess", "boolean isChanged =", "boolean isChanged = false &&")
            .and(
                    "confirmation/LeaseStoreAccess",
                    "stopWaiting(); return Result.READ;",
                    "if (answer.request() < request) return Result.IGNORED;")
            .and(
                    "confirmation/LeaseStateMachine",
                    "if (access.row().holder() == null) { followRowHolder();",
                    "{ followRowHolder();")
            .and(
                    "confirmation/LeaseStateMachine",
                    "stagger.isWaiting(); if (lead.holdsToken() ||",
                    "stagger.isWaiting(); if (isWaiting || lead.holdsToken() ||")
            .and(
                    "confirmation/LeaseStateMachine",
                    "interval < thirdOfLease() || access.answerNanos() > interval / 4",
                    "false");

    @Test
    @Sweep(weight = 2)
    void everyInstanceKnowsWhoLeads() {
        int[] seeds = Seeds.of(150, 10_000);
        Map<String, Integer> counts = new TreeMap<>();
        for (int seed : seeds) {
            Verdict verdict = StoreRun.judge(seed);
            assertThat(verdict.failures)
                    .as("seed %d with %s", seed, verdict.traits)
                    .isEmpty();
            Bounds.countRun();
            if (!verdict.misses.isEmpty()) {
                Bounds.miss(seed, verdict.misses + " with " + verdict.traits, Map.of());
            }
            verdict.traits.forEach(trait -> counts.merge(trait, 1, Integer::sum));
        }
        System.out.println(seeds.length + " runs: " + counts);

        if (Seeds.areNew()) {
            return;
        }
        assertThat(counts.get("rest")).isGreaterThan(seeds.length * 9 / 10);
        for (String trait : List.of(
                "ALL connections",
                "NONE connections",
                "SOME connections",
                "defaults of Kubernetes",
                "defaults of a database",
                "unequal leases",
                "SLOW store",
                "JITTER store",
                "fault OUTAGE",
                "fault LOST_ANSWERS",
                "failover after KILL",
                "failover after STOP",
                "failover after TRANSFER")) {
            assertThat(counts.getOrDefault(trait, 0)).as("runs with %s", trait).isGreaterThan(seeds.length / 50);
        }
    }

    @Test
    void failoversAndRequestsStayWithinTheManualsFormulas() {
        List<Verdict> verdicts = IntStream.rangeClosed(1, Boolean.getBoolean("regente.long") ? 10_000 : 150)
                .mapToObj(StoreRun::judge)
                .toList();
        long slower = verdicts.stream().filter(each -> each.hasUsedLimit).count();
        System.out.println(slower + " of " + verdicts.size() + " runs need a stated limit");
        assertThat(verdicts).flatMap(Verdict::listAllMisses).isEmpty();
        assertThat(slower).isLessThanOrEqualTo(2 + verdicts.size() * 3 / 100);
    }

    @Test
    void storeThatNeverAnswersFailsL1() {
        assertThat(StoreRun.judgeWithDeafStore(1, 1_000).failures).contains("L1: no leader");
    }

    @Test
    void storeThatAnswersLateOnlyMissesTheBoundOfL1() {
        Verdict verdict = StoreRun.judgeWithDeafStore(1, 2);

        assertThat(verdict.failures).isEmpty();
        assertThat(verdict.misses).contains("L1: a late leader");
    }

    @ParameterizedTest
    @CsvSource({
        "2, another instance leads after",
        "13, names the leader after",
        "30, changes at rest",
        "43, names the killed leader again",
        "408, names a dead leader for good",
        "2266, requests at rest"
    })
    @Tag("slow")
    void checksFindInstancesThatMisreadTheRow(int seed, String miss) {
        assertThat(MISREADS_ROW.run(() -> StoreRun.judge(seed).listAllMisses())).anyMatch(each -> each.contains(miss));
        assertThat(StoreRun.judge(seed).listAllMisses()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {430, 700078980, 585, 992652448, 959, 700096742})
    void statedLimitIsReached(int seed) {
        Verdict verdict = StoreRun.judge(seed);
        assertThat(verdict.hasUsedLimit).isTrue();
        assertThat(verdict.listAllMisses()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            ints = {
                254, 2675, 4139, 7555, 7966, 9278, 10601, 12870, 15378, 34401, 541226568, 576138031, 700010072,
                700170789, 992664763
            })
    void seedThatFoundADefectPasses(int seed) {
        assertThat(StoreRun.judge(seed).listAllMisses()).isEmpty();
    }
}
