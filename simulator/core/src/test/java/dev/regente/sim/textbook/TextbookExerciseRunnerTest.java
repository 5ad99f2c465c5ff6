package dev.regente.sim.textbook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.election.protocol.MessageLabel;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.yaml.ScenarioYaml;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Exercises of the books, with their answers and sentences. The timeout is exactly one round trip. */
class TextbookExerciseRunnerTest {
    private static final RoundCaptions ENGLISH = new RoundCaptions(false);

    static Scenario scenario(String cluster, String faults) {
        return ScenarioYaml.read("an exercise", """
                until: 200ms
                cluster: { safety: classic, heartbeat: off, timeout: 2ms, algorithm: %s }
                network: { latency: 1ms }
                faults: [%s]
                """.formatted(cluster, faults == null ? "" : faults));
    }

    private static List<String> story(ElectionRounds rounds, RoundCaptions captions) {
        return rounds.all().stream()
                .map(round -> String.join(" ", captions.describeRound(round)))
                .toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            bully, ids: [0,1,2,3,4,5,6,7], down: [7], starters: [4]                   |                          | 6  | 15 | 12 | 4
            bully, ids: [0,1], down: [1], starters: [0]                               |                          | 0  | 1  | 0  | 2
            bully, ids: [9,2,40,7], down: [40], starters: [2]                         |                          | 9  | 11 | 8  | 4
            bully, nodes: 5, down: [5], starters: [4], settings: { form: coulouris }  |                          | 4  | 3  | 3  | 1
            bully, nodes: 5, down: [5], starters: [3], settings: { form: coulouris }  |                          | 4  | 7  | 5  | 4
            bully, nodes: 5, down: [5], starters: [4], settings: { form: tanenbaum }  |                          | 4  | 4  | 3  | 3
            bully, nodes: 3, starters: [3], settings: { form: coulouris }             | {at: 9ms, crash: 3}, {at: 20ms, elect: 2} | 2 | 3 | 3 | 1 1
            bully, nodes: 4, down: [4], starters: [2]                                 | {at: 20ms, restart: 4}   | 4  | 9  | 7  | 4 1
            bully, nodes: 4, down: [4], starters: [2]                                 | {at: 40ms, elect: 2}, {at: 42ms, elect: 1} | 3 | 17 | 12 | 4 4
            bully, nodes: 3, down: [3], starters: [1]                                 | {at: 33ms, restart: 3}, {at: 36ms, elect: 1} | 3 | 15 | 13 | 4 1 3
            bully, nodes: 3, initial-leader: 3                                        | {at: 5ms, crash: 3}, {at: 9ms, elect: 1} | 2 | 5 | 3 | 4
            bully, nodes: 5, down: [3, 5], starters: [2]                              | {at: 100ms, restart: 5}  | 5  | 12 | 7  | 4 1
            bully, nodes: 3, down: [3], starters: [2]                                 | {at: 2500us, crash: 2}, {at: 90ms, restart: 3} | 3 | 4 | 2 | 3 1
            ring, ids: [3,6,5,0,1,4], down: [6], starters: [3]                        |                          | 5  | 12 | 10 | 14
            ring, nodes: 3, down: [3], starters: [1]                                  | {at: 20ms, restart: 3}   | 3  | 12 | 10 | 8 6
            ring, nodes: 3, starters: [1]                                             | {at: 9ms, crash: 2, for: 9ms} | 3 | 12 | 12 | 6 6
            ring, nodes: 3, starters: []                                              | {at: 5ms, elect: 2}      | 3  | 6  | 6  | 6
            Bully, ids: [0,1,2,3,4,5,6,7], down: [7], starters: [4], wins: Highest    |                          | 6  | 15 | 12 | 4
            BULLY, nodes: 5, down: [1], starters: [2], wins: smallest, settings: { form: Coulouris } |           | 2  | 3  | 3  | 1
            Ring, ids: [3,6,5,0,1,4], down: [0], starters: [3], wins: smallest        | {at: 50ms, restart: 0}   | 0  | 24 | 22 | 14 12
            Chang-Roberts, starters: [2], wins: smallest                              |                          | 1  | 8  | 8  | 8
            chang-roberts, ids: [0,4,9,2,1], starters: [2]                            |                          | 9  | 14 | 14 | 14
            """)
    void answerIsThatOfTheBooks(
            String cluster, String faults, int leader, long sent, long delivered, String latencies) {
        ElectionRounds rounds = TextbookExerciseRunner.runAndRecordRounds(scenario(cluster, faults));
        ExerciseResult answer = rounds.answer();
        assertThat(answer.leaders()).containsExactly(leader);
        assertThat(answer.allAgreeOnLeader()).isTrue();
        assertThat(answer.follows()).isEmpty();
        if (faults == null) {
            assertThat(rounds.all()).allMatch(round -> round.follows().isEmpty());
        }
        assertThat(List.of(answer.totalMessagesSent(), answer.delivered())).containsExactly(sent, delivered);
        assertThat(answer.turnaroundNanos().stream()
                        .map(nanos -> "" + nanos / 1_000_000)
                        .collect(Collectors.joining(" ")))
                .isEqualTo(latencies);
        assertThat(rounds.all().stream()
                        .mapToLong(round -> round.arrows().size())
                        .sum())
                .isEqualTo(sent);
    }

    @Test
    void bullyCostsWhatItsFormulaSaysAndHasNoSecondLeader() {
        for (int nodes = 2; nodes <= 12; nodes++) {
            for (int starter = 1; starter < nodes; starter++) {
                ExerciseResult answer = TextbookExerciseRunner.runAndRecordRounds(scenario(
                                "bully, nodes: %d, down: [%1$d], starters: [%d]".formatted(nodes, starter), null))
                        .answer();
                assertThat(answer.totalMessagesSent()).isEqualTo((nodes - starter) * (nodes - starter) + nodes - 2L);
                assertThat(ENGLISH.describeProblem(answer)).isEmpty();
            }
        }
    }

    @Test
    void bullyIsToldInBothLanguages() {
        ElectionRounds rounds = TextbookExerciseRunner.runAndRecordRounds(
                scenario("bully, ids: [0,1,2,3], down: [3], starters: [0]", null));
        assertThat(story(rounds, ENGLISH))
                .containsExactly(
                        "3 is down. 0 starts an election, because it notices that a leader is missing."
                                + " 0 sends ELECTION to 1, 2 and 3, because only a higher node can take over.",
                        "1 and 2 answer OK, because 1 and 2 are higher than 0."
                                + " 1 sends ELECTION to 2 and 3, because it holds its own election."
                                + " 2 sends ELECTION to 3, because it holds its own election.",
                        "0 waits for COORDINATOR, because a higher node has answered. 2 answers OK, because 2 is higher than 1.",
                        "2 gets no answer from 3. 1 waits for COORDINATOR, because a higher node has answered."
                                + " 2 becomes the leader, because no higher node has answered."
                                + " 2 sends COORDINATOR to 0 and 1, because it has won.",
                        "0 and 1 accept 2 as the leader, because 2 has announced itself.");
        assertThat(story(rounds, new RoundCaptions(true)).get(1))
                .startsWith("1 e 2 respondem OK, pois 1 e 2 são maiores que 0.");
        assertThat(ENGLISH.describeSteps(rounds.all().get(2).waits()))
                .containsExactly(
                        "0 waits for COORDINATOR.",
                        "1 waits for an answer from 2 and 3.",
                        "2 waits for an answer from 3.");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            bully, nodes: 10, down: [10], starters: [3]     | 2 | en | 4 to 9 answer OK, because they are higher than 3. 4 to 9 each send ELECTION to all higher nodes, because they hold their own election.
            bully, nodes: 10, down: [10], starters: [3]     | 2 | pt | 4 a 9 respondem OK, pois são maiores que 3. 4 a 9 enviam ELECTION a todos os nós maiores, pois fazem a própria eleição.
            bully, nodes: 10, down: [5, 10], starters: [2]  | 3 | en | 4 and 6 to 9 answer OK, because they are higher than the senders.
            bully, nodes: 4, down: [1], starters: [4], wins: smallest | 2 | en | 2 and 3 each send ELECTION to all smaller nodes, because they hold their own election.
            ring, nodes: 6, starters: [1, 3, 5]             | 1 | en | 1, 3 and 5 each send ELECTION to the next node.
            ring, nodes: 6, down: [3, 6], starters: [2, 5]  | 2 | en | 5 sends ELECTION [5] to 1, because it skips a node that does not answer.
            ring, ids: [0,1,2,3,4,5,6,7], down: [7], starters: [2, 5] | 9 | en | each send ELECTION to the next node, because each node adds its id and passes the list on.
            ring, nodes: 6, starters: [1]                   | 1 | en | 1 sends ELECTION [1] to 2, because 2 is next on the ring.
            chang-roberts, nodes: 6, starters: [1, 3]       | 2 | en | 2 and 4 each send ELECTION to the next node, because their own id is higher than the received one.
            """)
    void pageMergesSentencesThatDifferOnlyInTheirNodes(String cluster, int round, String language, String end) {
        Scenario scenario = scenario(cluster, null);
        ElectionRounds rounds = TextbookExerciseRunner.runAndRecordRounds(scenario);
        RoundCaptions captions =
                new RoundCaptions(language.equals("pt"), scenario.cluster().smallestWins());
        Round shown = rounds.all().get(round - 1);
        List<Round.Arrow> labelled =
                new ElectionFigure(rounds, captions, List.of()).drawSlide(shown).labelled();

        assertThat(String.join(" ", new SlideCaptions(captions, rounds).describeRound(shown, labelled)))
                .endsWith(end);
    }

    @Test
    void ringIsToldWithItsLists() {
        ElectionRounds rounds = TextbookExerciseRunner.runAndRecordRounds(
                scenario("ring, ids: [5,7,0], down: [7], starters: [5]", null));
        assertThat(story(rounds, ENGLISH))
                .startsWith(
                        "7 is down. 5 starts an election, because it notices that a leader is missing."
                                + " 5 sends ELECTION [5] to 7, because 7 is next on the ring.",
                        "5 gets no answer from 7. 5 sends ELECTION [5] to 0, because it skips a node that does not answer.",
                        "0 sends ELECTION [5,0] to 5, because each node adds its id and passes the list on.",
                        "ELECTION [5,0] is back at 5. 5 becomes the leader, because 5 is the highest in the list."
                                + " 5 sends COORDINATOR 5 [5,0] to 7, because all nodes must learn the result.");
        assertThat(ENGLISH.describeSteps(rounds.all().get(0).waits()))
                .containsExactly("5 waits for its list to come back.", "5 waits for an answer from 7.");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            bully, nodes: 3, down: [3], starters: [1]        | {at: 1500us, crash: 2} | 1 has waited in vain for COORDINATOR. 1 sends ELECTION to 2 and 3, because it starts
            bully, nodes: 3, starters: [2], wins: smallest   |                        | 1 answers OK, because 1 is smaller than 2.
            bully-grant, nodes: 3, down: [3], starters: [1]  |                        | The timeout of 1 expires.
            chang-roberts, ids: [2,9,4], starters: [2]       |                        | 9 sends ELECTION 9 to 4, because its own id is higher than 2.
            chang-roberts, ids: [2,9,4], starters: [2,9]     |                        | 9 discards ELECTION 2, because it has already sent a higher id.
            chang-roberts, ids: [2,9,4], starters: [9]       |                        | 9 becomes the leader, because its own id has gone round.
            franklin, ids: [1,6,2,4,3,5]                     |                        | 1, 2 and 3 become passive in phase 1
            franklin, ids: [1,6,2,4,3,5]                     |                        | 4 and 5 become passive in phase 2
            peterson, ids: [1,3,2]                           |                        | 2 stays active after phase 1, because it now holds the id 3
            dkr, ids: [1,3,2]                                |                        | 1 and 3 become passive in phase 1.
            peterson-alternating, ids: [1,3,2]               |                        | 1 and 2 become passive in phase 1.
            hirschberg-sinclair, ids: [1,4,2,3]              |                        | 3 becomes passive in phase 2.
            itai-rodeh, nodes: 8                             |                        | passive in phase 1.
            volunteers, nodes: 8                             |                        | TOKEN 0 to
            """)
    void stepSaysWhatHappensWithoutRawFields(String cluster, String faults, String sentence) {
        Scenario scenario = scenario(cluster, faults);
        assertThat(String.join(
                        "\n",
                        story(
                                TextbookExerciseRunner.runAndRecordRounds(scenario),
                                new RoundCaptions(false, scenario.cluster().smallestWins()))))
                .contains(sentence)
                .doesNotContain("=", "T1", "T2");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ring, nodes: 4, starters: [1]                 | {at: 500us, crash: 1}  | ELECTION goes round for ever, because its starter, 1, has crashed
            ring, nodes: 4, starters: [1]                 | {at: 4500us, crash: 1} | COORDINATOR goes round for ever, because its starter, 1, has crashed
            ring, ids: [0,1,2,3], starters: [0,2]         | {at: 500us, crash: 0}  | ELECTION goes round for ever, because its starter, 0, has crashed
            chang-roberts, ids: [1,8,2,3], starters: [1]  | {at: 1500us, crash: 8} | ELECTION goes round for ever, because its candidate, 8, has crashed
            """)
    @Tag("slow")
    void endlessElectionIsExplainedAndHasNoTurnaroundWheneverTheRunEnds(
            String cluster, String faults, String sentence) {
        for (long millis : new long[] {7, 8, 9, 10, 11, 30, 31, 32, 33, 34, 5_000}) {
            ElectionRounds rounds = TextbookExerciseRunner.runAndRecordRounds(
                    scenario(cluster, faults).until(millis * 1_000_000));
            assertThat(rounds.answer().turnaroundNanos())
                    .as("until %d ms", millis)
                    .isEmpty();
            if (millis >= 30) {
                assertThat(ENGLISH.describeResult(rounds.answer())).anyMatch(line -> line.startsWith(sentence));
                assertThat(story(rounds, ENGLISH))
                        .hasSizeLessThan(20)
                        .last()
                        .asString()
                        .endsWith("lap after lap.");
                assertThat(rounds.laps()).hasSizeLessThan(5);
            }
        }
    }

    @Test
    void listThatCirclesUntilItsStarterReturnsIsNotEndless() {
        ElectionRounds rounds = TextbookExerciseRunner.runAndRecordRounds(
                scenario("ring, nodes: 4, starters: [1]", "{at: 500us, crash: 1, for: 40ms}"));
        assertThat(rounds.answer().endless()).isEmpty();
        assertThat(rounds.answer().allAgreeOnLeader()).isTrue();
        assertThat(rounds.laps()).hasSizeGreaterThan(8);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            bully, nodes: 4, starters: []  |                                    | nobody leads at the end
            bully, nodes: 4, starters: [1] | {at: 0s, partition: [[1,2],[3,4]]}, {at: 1ms, elect: 3} | 2 and 4 lead at the end
            bully, nodes: 3, starters: [3] | {match: COORDINATOR 3->1, do: drop} | 1 does not follow 3
            bully, nodes: 3, down: [3]     | {at: 20ms, restart: 3}             | 2 and 3 led at the same time for a while
            """)
    void failedElectionIsNamed(String cluster, String faults, String problem) {
        assertThat(ENGLISH.describeProblem(TextbookExerciseRunner.runAndRecordRounds(scenario(cluster, faults))
                        .answer()))
                .contains(problem);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            bully, nodes: 5, starters: [3] | {at: 20ms, partition: [[1,2,3],[4,5]]}, {at: 21ms, elect: 3} | 3 3 5 | 1 and 2 follow 3; 4 follows 5. | 1 e 2 seguem 3; 4 segue 5.
            ring, ids: [0,1,2,3], down: [3], starters: [0] | {at: 5500us, crash: 2, silent: true} | 2 2 | 0 and 1 follow 2, which is down. | 0 e 1 seguem 2, que está fora do ar.
            bully, nodes: 3, starters: [1], wins: smallest | {match: COORDINATOR 1->3, do: drop}, {at: 9ms, crash: 1} | 1 | 2 follows 1, which is down; 3 follows no node. | 2 segue 1, que está fora do ar; 3 não segue nenhum nó.
            """)
    void pictureAndAnswerSayWhomEachFollows(
            String cluster, String faults, String tags, String english, String portuguese) {
        ElectionRounds rounds = TextbookExerciseRunner.runAndRecordRounds(scenario(cluster, faults));
        ElectionFigure figure = new ElectionFigure(rounds, ENGLISH, List.of());
        String last = figure.drawSingleRound(rounds.all().get(rounds.all().size() - 1));

        assertThat(Pattern.compile(">→([0-9]+)<").matcher(last).results().map(tag -> tag.group(1)))
                .containsExactly(tags.split(" "));
        assertThat(last).contains("follows node n");
        assertThat(ENGLISH.describeResult(rounds.answer())).element(1).isEqualTo(english);
        assertThat(new RoundCaptions(true).describeResult(rounds.answer()))
                .element(1)
                .isEqualTo(portuguese);
        if (rounds.isRing()) {
            assertThat(figure.drawLaps(1, 2)).contains(">→2<");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            nodes: 3, down: [2, 3] | {at: 20ms, restart: 2}, {at: 40ms, restart: 3} | 1 and 2 led at the same time for a while, then 2 and 3 | 1 e 2 chegaram a liderar ao mesmo tempo, depois 2 e 3
            nodes: 5, down: [2, 3, 4, 5] | {at: 20ms, restart: 2}, {at: 40ms, restart: 3}, {at: 60ms, restart: 4}, {at: 80ms, restart: 5} | 1 and 2 led at the same time for a while, then 2 and 3, then 3 and 4, and so on | 1 e 2 chegaram a liderar ao mesmo tempo, depois 2 e 3, depois 3 e 4, e assim por diante
            nodes: 3 | {at: 0s, partition: [[1], [2], [3]], for: 40ms}, {at: 10ms, elect: 2}, {at: 20ms, elect: 3}, {at: 50ms, elect: 3} | 1, 2 and 3 led at the same time for a while | 1, 2 e 3 chegaram a liderar ao mesmo tempo
            """)
    void verdictJoinsOnlyNodesThatLedAtOneMoment(String cluster, String faults, String english, String portuguese) {
        ExerciseResult answer = TextbookExerciseRunner.runAndRecordRounds(
                        scenario("bully, starters: [1], " + cluster, faults))
                .answer();

        assertThat(ENGLISH.describeProblem(answer)).contains(english);
        assertThat(new RoundCaptions(true).describeProblem(answer)).contains(portuguese);
    }

    @ParameterizedTest
    @ValueSource(strings = {"bully", "ring", "bully, safety: classic"})
    void exerciseWithTheDefaultHeartbeatIsToldWhatToWrite(String algorithm) {
        String yaml = "until: 1s\ncluster: { timeout: 2ms, algorithm: " + algorithm + " }";
        assertThatThrownBy(() -> TextbookExerciseRunner.runAndRecordRounds(ScenarioYaml.read("an exercise", yaml)))
                .hasMessageContainingAll("twice the heartbeat", "heartbeat: off");
    }

    @ParameterizedTest
    @ValueSource(strings = {"le-lann", "bully-1982"})
    void otherAlgorithmsRefuseWhatTheyWouldGetWrong(String algorithm) {
        assertThatThrownBy(() -> TextbookExerciseRunner.runAndRecordRounds(scenario(algorithm + ", ids: [0,1]", null)))
                .hasMessageContaining("id 0 is allowed only for");
        assertThatThrownBy(
                        () -> TextbookExerciseRunner.runAndRecordRounds(scenario(algorithm + ", wins: smallest", null)))
                .hasMessageContaining("smallest is allowed only for");
        assertThatThrownBy(() -> TextbookExerciseRunner.runAndRecordRounds(scenario(algorithm, "{at: 1ms, elect: 1}")))
                .hasMessageContaining("the fault \"elect\" works only with");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            OK       | OK                                        | OK
            Election | Election[]                                | Election
            Election | Election[ids=[n5, n6]]                    | Election [5,6]
            Vote     | Vote[term=3, granted=true]                | Vote term=3 granted=true
            PROBE    | PROBE[type=PROBE, id=0]                   | PROBE 0
            ELECTED  | ELECTED RingMessage[kind=ELECTED, hop=2, hopsLeft=0, node=n0, ids=[]] | ELECTED 0
            String   | String hello                              | String hello
            """)
    void labelHasWhatAMessageCarries(String type, String text, String label) {
        assertThat(MessageLabel.of(type, text)).hasToString(label);
    }

    @Test
    void onlyLapsThatOverlapSaySo() {
        ElectionRounds rounds = TextbookExerciseRunner.runAndRecordRounds(
                scenario("chang-roberts, ids: [3, 2, 1], starters: [3, 2]", null));
        assertThat(rounds.laps())
                .extracting(lap -> new RoundCaptions(false)
                        .describeDrawnLap(lap).stream()
                                .filter(line -> line.contains("overlap"))
                                .toList())
                .containsExactly(
                        List.of("0-2 ms, overlapping lap 2."), List.of("0-3 ms, overlapping lap 1."), List.of());
    }

    @Test
    void nodeOnlyAssumesThatARunningLeaderIsGone() {
        ElectionRounds rounds = TextbookExerciseRunner.runAndRecordRounds(
                scenario("bully, settings: { form: coulouris }, nodes: 3, initial-leader: 3", "{ at: 4ms, elect: 2 }"));
        assertThat(new RoundCaptions(false).describeRound(rounds.all().get(0)))
                .contains(
                        "2 starts an election, because it assumes that a leader is missing.",
                        "2 becomes the leader, because it assumes that no higher node is running.");
    }
}
