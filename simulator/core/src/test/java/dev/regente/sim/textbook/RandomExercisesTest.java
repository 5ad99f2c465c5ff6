package dev.regente.sim.textbook;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.textbook.Round.Action;
import dev.regente.sim.textbook.Round.Arrow;
import dev.regente.sim.yaml.ScenarioYaml;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Exercises of eight nodes in a random order, with one or two starters, and with nodes that are down or crash. */
@Tag("slow")
class RandomExercisesTest {
    private static final int EXERCISES = 40;
    private static final Set<Action> DECISIONS = EnumSet.of(
            Action.STARTS_ELECTION,
            Action.SENDS,
            Action.ANSWERS,
            Action.DISCARDS,
            Action.STOPS,
            Action.LEADS,
            Action.FOLLOWS);

    /** With {@code smallest}, returns the mirror image: each id i is 7 - i, and the smallest wins. */
    private static Scenario draw(String algorithm, int seed, boolean smallest) {
        Random random = new Random(seed * 7919L);
        List<Integer> ids = new ArrayList<>(List.of(0, 1, 2, 3, 4, 5, 6, 7));
        ids.replaceAll(id -> smallest ? 7 - id : id);
        Collections.shuffle(ids, random);
        List<Integer> roles = new ArrayList<>(ids);
        Collections.shuffle(roles, random);
        String crash =
                "{ at: " + (500 + 1000 * random.nextInt(9)) + "us, crash: " + roles.get(random.nextInt(4)) + " }";
        return TextbookExerciseRunnerTest.scenario(
                "%s, ids: %s, starters: %s, down: %s, wins: %s"
                        .formatted(
                                algorithm,
                                ids,
                                roles.subList(0, 1 + seed % 2),
                                roles.subList(8 - seed % 3, 8),
                                smallest ? "smallest" : "highest"),
                seed % 4 < 2 ? null : crash);
    }

    @ParameterizedTest
    @CsvSource({"bully, 9", "ring, 8", "chang-roberts, 9"})
    void everyDecisionHasAReasonAndNobodyWaitsAtTheEnd(String algorithm, int kindsOfReasons) {
        Set<Reason> seen = EnumSet.noneOf(Reason.class);
        for (int seed = 0; seed < EXERCISES; seed++) {
            ElectionRounds rounds = TextbookExerciseRunner.runAndRecordRounds(draw(algorithm, seed, false));
            rounds.all().stream().flatMap(round -> round.steps().stream()).forEach(step -> {
                assertThat(step.reason() != null || !DECISIONS.contains(step.action()))
                        .as("%s", step)
                        .isTrue();
                assertThat(step.action()).isNotIn(Action.TIMER_EXPIRES, Action.TIMEOUT_EXPIRES);
                if (step.reason() != null) {
                    seen.add(step.reason());
                }
            });
            if (rounds.answer().allAgreeOnLeader() && rounds.answer().endless().isEmpty()) {
                assertThat(rounds.all().get(rounds.all().size() - 1).waits())
                        .as("seed %d", seed)
                        .isEmpty();
            }
        }
        assertThat(seen).hasSizeGreaterThanOrEqualTo(kindsOfReasons);
    }

    @ParameterizedTest
    @ValueSource(strings = {"bully", "ring", "chang-roberts"})
    void smallestIdWinsAsTheMirrorImageOfTheHighest(String algorithm) {
        for (int seed = 0; seed < EXERCISES; seed++) {
            Scenario mirrored = draw(algorithm, seed, true);
            ExerciseResult highest = TextbookExerciseRunner.runAndRecordRounds(draw(algorithm, seed, false))
                    .answer();
            ExerciseResult smallest =
                    TextbookExerciseRunner.runAndRecordRounds(mirrored).answer();
            assertThat(smallest.leaders())
                    .isEqualTo(highest.leaders().stream().map(id -> 7 - id).toList());
            assertThat(smallest.endless()).hasSameSizeAs(highest.endless());
            if (highest.endless().isEmpty()) {
                assertThat(smallest.sent()).isEqualTo(highest.sent());
            }
            assertThat(ScenarioYaml.read("written", ScenarioYaml.write(mirrored)))
                    .isEqualTo(mirrored);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"ring", "chang-roberts"})
    void lapsShowEveryMessageWithItsContentOnOneSlide(String algorithm) {
        int endless = 0;
        for (int seed = 0; seed < EXERCISES; seed++) {
            ElectionRounds rounds = TextbookExerciseRunner.runAndRecordRounds(draw(algorithm, seed, false));
            List<Arrow> arrows =
                    rounds.laps().stream().flatMap(lap -> lap.arrows().stream()).toList();
            if (rounds.answer().endless().isEmpty()) {
                assertThat(rounds.answer().unfinished()).isFalse();
                assertThat(arrows)
                        .containsExactlyInAnyOrderElementsOf(rounds.all().stream()
                                .flatMap(round -> round.arrows().stream())
                                .toList());
            } else {
                endless++;
            }
            String svg = new ElectionFigure(rounds, new RoundCaptions(true), List.of()).drawLaps(1, Integer.MAX_VALUE);
            // Each label that is drawn has a thin line to its arrow.
            assertThat(svg.split("stroke=\"" + SvgWriter.FAINT + "\" stroke-width=\"1\"", -1))
                    .as("seed %d", seed)
                    .hasSize(arrows.size() + 1);
            assertThat(measureSmallestTextOnSlide(svg)).as("seed %d", seed).isGreaterThanOrEqualTo(9);
        }
        assertThat(endless).isBetween(1, EXERCISES / 2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"bully", "ring", "chang-roberts"})
    void labelsOfARoundHideNeitherTheRingNorANode(String algorithm) {
        int labels = 0;
        for (int seed = 0; seed < EXERCISES / 2; seed++) {
            ElectionRounds rounds = TextbookExerciseRunner.runAndRecordRounds(draw(algorithm, seed, false));
            ElectionFigure figure = new ElectionFigure(rounds, new RoundCaptions(false), List.of());
            for (Round round : rounds.selectRounds(1, 30)) {
                String svg = figure.drawSingleRound(round);
                List<double[]> boxes = findShapes(svg, "<rect x=(\\S+) y=(\\S+) width=(\\S+) height=(\\S+)");
                for (double[] box : boxes) {
                    labels++;
                    assertThat(findShapes(svg, "<circle cx=(\\S+) cy=(\\S+) r=(\\S+)"))
                            .as("seed %d, round %d", seed, round.number())
                            .noneMatch(circle -> hidesPartOf(box, circle));
                }
                if (rounds.isRing()) {
                    assertThat((long) boxes.size())
                            .as("a label for each message; seed %d, round %d", seed, round.number())
                            .isGreaterThanOrEqualTo(round.arrows().stream()
                                    .map(arrow -> arrow.from() + " " + arrow.label())
                                    .distinct()
                                    .count());
                }
            }
        }
        assertThat(labels).isGreaterThan(EXERCISES);
    }

    private static List<double[]> findShapes(String svg, String pattern) {
        return Pattern.compile(pattern)
                .matcher(svg.replace("\"", ""))
                .results()
                .map(found -> IntStream.rangeClosed(1, found.groupCount())
                        .mapToDouble(group -> Double.parseDouble(found.group(group)))
                        .toArray())
                .toList();
    }

    private static boolean hidesPartOf(double[] box, double[] circle) {
        return IntStream.range(0, 360).anyMatch(degrees -> {
            double x = circle[0] + circle[2] * Math.cos(Math.toRadians(degrees)) - box[0];
            double y = circle[1] + circle[2] * Math.sin(Math.toRadians(degrees)) - box[1];
            return x > 0 && x < box[2] && y > 0 && y < box[3];
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"bully", "ring", "chang-roberts"})
    void labelsBreakNoWord(String algorithm) {
        for (int seed = 0; seed < EXERCISES / 4; seed++) {
            ElectionRounds rounds = TextbookExerciseRunner.runAndRecordRounds(draw(algorithm, seed, false));
            String svg = new ElectionFigure(rounds, new RoundCaptions(true), List.of()).drawRounds(1, 8);
            for (String type : rounds.answer().sent().keySet()) {
                for (int letters = 2; letters < type.length(); letters++) {
                    assertThat(svg).as("seed %d", seed).doesNotContain(">" + type.substring(0, letters) + "<");
                }
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"bully", "ring", "chang-roberts"})
    void stepsOfOneNodeKeepTheirOrder(String algorithm) {
        for (int seed = 0; seed < EXERCISES; seed++) {
            for (Round round : TextbookExerciseRunner.runAndRecordRounds(draw(algorithm, seed, false))
                    .all()) {
                for (int node : round.nodes().keySet()) {
                    assertThat(listActions(StepGroups.group(round.steps(), true).stream()
                                    .filter(group -> group.nodes().contains(node))
                                    .map(StepGroups.Group::step)))
                            .as("seed %d, round %d, node %d", seed, round.number(), node)
                            .isEqualTo(listActions(round.steps().stream().filter(step -> step.node() == node)));
                }
            }
        }
    }

    /** Lists the actions without immediate repetitions, which may share a sentence. */
    private static String listActions(Stream<Round.Step> steps) {
        return steps.map(step -> "<" + step.action() + ">")
                .collect(Collectors.joining())
                .replaceAll("(<\\w+>)\\1+", "$1");
    }

    private static double measureSmallestTextOnSlide(String svg) {
        Matcher size = Pattern.compile("viewBox=\"0 0 (\\S+) (\\S+)\"").matcher(svg);
        assertThat(size.find()).isTrue();
        int smallest = Pattern.compile("font-size=\"(\\d+)")
                .matcher(svg)
                .results()
                .mapToInt(found -> Integer.parseInt(found.group(1)))
                .min()
                .orElseThrow();
        return smallest * Math.min(1280 / Double.parseDouble(size.group(1)), 720 / Double.parseDouble(size.group(2)));
    }
}
