package dev.regente.sim.textbook;

import dev.regente.election.protocol.JsonLine;
import dev.regente.sim.core.Choices;
import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.scenario.YamlTree;
import dev.regente.sim.yaml.ScenarioYaml;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Runs a textbook exercise for the textbook mode of the browser playground, and returns the same figures as {@code sim run},
 * with {@linkplain SlideCaptions shorter captions}.
 */
public final class TextbookExerciseRunner {
    /** The maximum number of rounds sent to the web page. */
    private static final int MAX_ROUNDS = 200;

    private TextbookExerciseRunner() {}

    /** Runs a scenario and divides it into rounds. */
    public static ElectionRounds runAndRecordRounds(Scenario scenario) {
        RoundRecorder recorder = new RoundRecorder(scenario);
        new ScenarioRun(scenario).run(Choices.seeded(scenario.seed()), List.of(recorder));
        return recorder.buildElectionRounds();
    }

    /**
     * Runs the exercise that the web page requests, and returns JSON with the initial state, each round, and the
     * result. The request has the fields {@code yaml}, the text of the scenario, and {@code language}, the language of
     * the captions.
     *
     * <p>If the request also has the round numbers {@code first} and {@code last}, the response has only the field
     * {@code figure}, an SVG drawing of those rounds; with the field {@code laps}, the numbers are those of laps.
     */
    public static String handleRequest(YamlTree request) {
        if (!request.has("yaml") || !request.has("language") || request.has("first") != request.has("last")) {
            throw new IllegalArgumentException(
                    "an exercise request needs \"yaml\" and \"language\"; a request for a figure also needs both \"first\" and \"last\"");
        }
        Scenario scenario =
                ScenarioYaml.read("the exercise", request.get("yaml").text());
        ElectionRounds rounds = runAndRecordRounds(scenario);
        RoundCaptions captions = new RoundCaptions(
                request.get("language").text().equals("pt"), scenario.cluster().smallestWins());
        ElectionFigure figure = new ElectionFigure(rounds, captions, List.of());
        if (request.has("first")) {
            int first = request.get("first").parseAs(Integer::valueOf);
            int last = request.get("last").parseAs(Integer::valueOf);
            String svg = request.has("laps") ? figure.drawLaps(first, last) : figure.drawRounds(first, last);
            return new JsonLine().withWholeText("figure", svg).toString();
        }
        SlideCaptions slides = new SlideCaptions(captions, rounds);
        List<Round> all = new ArrayList<>(List.of(rounds.start()));
        all.addAll(rounds.selectRounds(1, MAX_ROUNDS));
        Map<String, Long> sent = new LinkedHashMap<>();
        JsonLine result = new JsonLine()
                .with("mostPanels", ElectionFigure.MAX_PANELS)
                .with("slidePanels", ElectionFigure.SLIDE_PANELS)
                .with("laps", rounds.laps().size());
        for (Round round : all) {
            round.arrows().forEach(arrow -> sent.merge(arrow.label().type(), 1L, Long::sum));
            ElectionFigure.Slide slide = figure.drawSlide(round);
            result.add(
                    "rounds",
                    new JsonLine()
                            .with("at", round.atNanos())
                            .with("heading", captions.formatHeading(round))
                            .withWholeText("caption", String.join("\n", slides.describeRound(round, slide.labelled())))
                            .withWholeText("waits", String.join("\n", slides.describeWaits(round)))
                            .with("rules", listRulesInUse(round))
                            .withWholeText("count", captions.describeMessageCounts(sent))
                            .with(
                                    "down",
                                    round.nodes().keySet().stream()
                                            .filter(node -> round.nodes().get(node) == Round.Status.DOWN)
                                            .toList())
                            .withWholeText("panel", slide.svg()));
        }
        return result.withWholeText("answer", String.join("\n", captions.describeResult(rounds.answer())))
                .toString();
    }

    private static List<Integer> listRulesInUse(Round round) {
        return round.steps().stream()
                .filter(step -> step.reason() != null)
                .map(step -> step.reason().rule)
                .distinct()
                .toList();
    }
}
