package dev.regente.sim.cli;

import dev.regente.sim.scenario.NodeLabels;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.textbook.ElectionFigure;
import dev.regente.sim.textbook.ElectionRounds;
import dev.regente.sim.textbook.Round;
import dev.regente.sim.textbook.RoundCaptions;
import dev.regente.sim.view.RunOutputWriter;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Option;

/**
 * The command-line options with which the user asks to see a simulated election round by round, as text ({@code
 * --steps}) or as a figure ({@code --svg}).
 */
final class RoundOptions {
    @Option(names = "--steps", description = "Describe the election round by round, in sentences.")
    private boolean steps;

    @Option(names = "--svg", paramLabel = "FILE", description = "Draw the election, with a panel for each round.")
    private Path svg;

    @Option(names = "--rounds", paramLabel = "FIRST..LAST", description = "With --steps or --svg: only these rounds.")
    private String range;

    @Option(names = "--nodes", split = ",", paramLabel = "ID", description = "With --svg: draw only these nodes.")
    private List<Integer> nodes = new ArrayList<>();

    @Option(
            names = "--lang",
            paramLabel = "en|pt",
            description =
                    "The language of --steps, --svg and the answer to an exercise (default: the system language).")
    private String language;

    /** Returns whether {@code --steps} or {@code --svg} was given. */
    boolean isRequested() {
        return steps || svg != null;
    }

    RoundCaptions createCaptions() {
        return new RoundCaptions((language == null ? Locale.getDefault().getLanguage() : language).startsWith("pt"));
    }

    /** Validates the options before the run starts, and throws {@link IllegalArgumentException} if one is invalid. */
    void validate(Scenario scenario, boolean printsJson) {
        if (language != null && !language.matches("(en|pt)([-_][A-Za-z]+)?")) {
            throw new IllegalArgumentException("--lang must be en or pt, not \"" + language + "\"");
        }
        if ((range != null && !isRequested()) || (!nodes.isEmpty() && svg == null)) {
            throw new IllegalArgumentException("--rounds requires --steps or --svg, and --nodes requires --svg");
        }
        if (range != null
                && (!range.matches("[0-9]{1,9}(\\.\\.[0-9]{1,9})?")
                        || parseFirstRound() < 1
                        || parseLastRound() < parseFirstRound())) {
            throw new IllegalArgumentException(
                    "--rounds must be a range like 1..6, or one round, not \"" + range + "\"");
        }
        if (steps && printsJson) {
            throw new IllegalArgumentException(
                    "--steps and --json - both write to standard output; give --json a file");
        }
        if (svg != null) {
            RunOutputWriter.checkWritable("--svg", svg);
            ElectionFigure.selectNodes(
                    scenario.cluster().ids().stream()
                            .map(NodeLabels.of(scenario)::labelOf)
                            .toList(),
                    nodes);
        }
    }

    private int parseFirstRound() {
        return range == null ? 1 : Integer.parseInt(range.replaceAll("\\..*", ""));
    }

    private int parseLastRound() {
        return range == null ? Integer.MAX_VALUE : Integer.parseInt(range.replaceAll(".*\\.", ""));
    }

    /** Prints the rounds if {@code --steps} was given. Returns whether they were printed. */
    boolean printRoundsIfRequested(ElectionRounds rounds, PrintWriter out) {
        if (steps) {
            for (Round round : rounds.selectRounds(parseFirstRound(), parseLastRound())) {
                out.println(createCaptions().formatHeading(round));
                createCaptions().describeRound(round).forEach(sentence -> out.println("  " + sentence));
            }
            if (rounds.cutShort() && parseLastRound() > rounds.all().size()) {
                out.println("the run goes on after round " + rounds.all().size() + "; --trace shows all of it");
            }
        }
        return steps;
    }

    /** Writes the figure if {@code --svg} was given, and prints a hint if it has too many rounds for a slide. */
    void writeFigureIfRequested(ElectionRounds rounds, PrintWriter err) throws IOException {
        if (svg == null) {
            return;
        }
        Files.writeString(
                svg,
                new ElectionFigure(rounds, createCaptions(), nodes).drawRounds(parseFirstRound(), parseLastRound()));
        int count = rounds.selectRounds(parseFirstRound(), parseLastRound()).size();
        if (count > ElectionFigure.SLIDE_PANELS) {
            String cut =
                    count > ElectionFigure.MAX_PANELS ? "only the first " + ElectionFigure.MAX_PANELS + " of " : "";
            err.println(svg + " has " + cut + count + " rounds, too many for one slide; select fewer, like --rounds "
                    + parseFirstRound() + ".." + (parseFirstRound() + ElectionFigure.SLIDE_PANELS - 1)
                    + " (--steps lists the rounds)");
        }
    }
}
