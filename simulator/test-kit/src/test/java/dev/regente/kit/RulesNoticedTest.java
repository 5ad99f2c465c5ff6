package dev.regente.kit;

import static dev.regente.kit.FaultKind.CRASH;
import static dev.regente.kit.FaultKind.LEADERSHIP_TRANSFER;
import static dev.regente.kit.FaultKind.LOST_DISK;
import static dev.regente.kit.FaultKind.MEMBER_CHANGE;
import static dev.regente.kit.FaultKind.ONE_WAY_CUT;
import static dev.regente.kit.FaultKind.PARTITION;
import static dev.regente.kit.FaultKind.PAUSE;
import static dev.regente.kit.FaultKind.RESTORED_DISK;
import static dev.regente.kit.FaultKind.SLOW_LINK;
import static dev.regente.kit.FaultKind.UNRELIABLE_NETWORK;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.protocol.Rule;
import dev.regente.sim.run.ScenarioRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * Measures the power of the generator: it must notice missing rules, although it gives the same scenarios to each.
 *
 * <p>Only a scripted schedule finds the faults that these parts prevent: {@code MEMBERS_TAKE_TERM},
 * {@code NO_VOTE_FOR_OLDER_MEMBERS}, {@code ONE_VOTER_AT_A_TIME}, {@code PEERS_REMEMBER}, {@code SHORTER_LEASE},
 * {@code BARRIER_NEVER_SHORTENED}, {@code ABOVE_ALL_SEEN} and {@code ONE_ACKED_LEADER}. The first two count among the
 * noticed ones only because the check of R15 is off without them.
 */
@Tag("slow")
class RulesNoticedTest {

    private static final int FOCUSED_TRIES = 500;

    /** Fewer kinds of fault, so that the rare ones meet each other. */
    private static final List<FaultScenarios> FOCUSED = List.of(
            FaultScenarios.ofNodes(4, 5, 5)
                    .algorithm("bully", "ring")
                    .faults(MEMBER_CHANGE, PARTITION, ONE_WAY_CUT, UNRELIABLE_NETWORK),
            FaultScenarios.ofNodes(3)
                    .algorithm("bully", "ring")
                    .safety("leased", "tokens")
                    .faults(LOST_DISK, RESTORED_DISK, PARTITION, MEMBER_CHANGE, PAUSE),
            FaultScenarios.ofNodes(3)
                    .algorithm("bully", "ring")
                    .faults(LEADERSHIP_TRANSFER, UNRELIABLE_NETWORK, PARTITION, SLOW_LINK, CRASH));

    private record Noticed(int tries, String check) {}

    private static Stream<FaultScenario> quickScenarios() {
        return LongStream.rangeClosed(1, ElectionProperties.TRIES).mapToObj(ElectionProperties.SCENARIOS::draw);
    }

    /** Runs each scenario with all rules, and without each rule that has not been noticed yet, until enough are. */
    private static Map<Rule, Noticed> notice(List<FaultScenario> scenarios, int enough) {
        Map<Rule, Noticed> noticed = new EnumMap<>(Rule.class);
        for (int i = 0; i < scenarios.size() && noticed.size() < enough; i++) {
            scenarios.get(i).check(new CheckedElection(Set.of()));
            for (Rule rule : Rule.values()) {
                if (!noticed.containsKey(rule)) {
                    ScenarioRun.Outcome outcome = scenarios
                            .get(i)
                            .run(new CheckedElection(Set.of(rule)))
                            .outcome();
                    if (!outcome.held()) {
                        noticed.put(
                                rule,
                                new Noticed(i + 1, outcome.violations().get(0).property()));
                    }
                }
            }
        }
        return noticed;
    }

    @Test
    void triesOfTheQuickBuildNoticeFifteenRules() {
        assertThat(notice(quickScenarios().toList(), 15)).hasSizeGreaterThanOrEqualTo(15);
    }

    /** Writes the table of {@code docs/benchmarks/README.md}. */
    @Test
    @EnabledIfSystemProperty(named = "regente.long", matches = "true")
    void longChecksNoticeTwentyFiveRules() throws IOException {
        Stream<FaultScenario> focused = LongStream.rangeClosed(1, FOCUSED_TRIES)
                .boxed()
                .flatMap(seed -> FOCUSED.stream().map(each -> each.draw(seed)));

        Map<Rule, Noticed> noticed =
                notice(Stream.concat(quickScenarios(), focused).toList(), Rule.values().length);

        List<String> rows = new ArrayList<>();
        noticed.forEach((rule, how) ->
                rows.add("| R" + rule.number() + " `" + rule + "` | " + how.tries() + " | `" + how.check() + "` |"));
        Files.write(Path.of("target", "rules-noticed.md"), rows);
        assertThat(noticed).hasSizeGreaterThanOrEqualTo(25);
    }
}
