package dev.regente.sim.cli;

import dev.regente.sim.scenario.NodeLabels;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.text.SentenceTranslator;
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

    @Option(
            names = "--svg",
            paramLabel = "FILE",
            description = "Draw the election, with a panel for each round, or for each lap of a ring.")
    private Path svg;

    @Option(
            names = "--rounds",
            paramLabel = "FIRST..LAST",
            description = "With --steps or --svg: only these rounds, or all; a ring is then drawn by rounds.")
    private String range;

    @Option(
            names = "--laps",
            paramLabel = "FIRST..LAST",
            description = "With --steps or --svg: these laps of a ring, or all. It declares your own kernel a ring.")
    private String laps;

    @Option(names = "--nodes", split = ",", paramLabel = "ID", description = "With --svg: draw only these nodes.")
    private List<Integer> nodes = new ArrayList<>();

    @Option(
            names = "--lang",
            paramLabel = "en|pt",
            description = "The language of the output and of --svg (default: the system language).")
    private String language;

    /** Returns whether {@code --steps} or {@code --svg} was given. */
    boolean isRequested() {
        return steps || svg != null;
    }

    /** Returns whether {@code --laps} or the lab of a user's kernel says that the kernel is a ring. */
    boolean declaresRing(Scenario scenario) throws IOException {
        return laps != null || KernelLab.isRing(scenario.cluster());
    }

    boolean isPortuguese() {
        return (language == null ? Locale.getDefault().getLanguage() : language).startsWith("pt");
    }

    RoundCaptions createCaptions(Scenario scenario) {
        return new RoundCaptions(isPortuguese(), scenario.cluster().smallestWins());
    }

    /** Validates the options before the run starts, and throws {@link IllegalArgumentException} if one is invalid. */
    void validate(Scenario scenario, boolean printsJson) {
        if (language != null && !language.matches("(en|pt)([-_][A-Za-z]+)?")) {
            throw new IllegalArgumentException("--lang must be en or pt, not \"" + language + "\"");
        }
        if (range != null && !isRequested()) {
            throw new IllegalArgumentException("--rounds requires --steps or --svg");
        }
        if (!nodes.isEmpty() && svg == null) {
            throw new IllegalArgumentException(
                    "--nodes chooses the nodes of an --svg figure; for the size of the cluster, write --set nodes="
                            + (nodes.size() == 1 ? nodes.get(0) : "N"));
        }
        if (laps != null && (!isRequested() || range != null)) {
            throw new IllegalArgumentException(
                    "--laps requires --steps or --svg, and cannot be combined with --rounds");
        }
        parseRange("round", range);
        parseRange("lap", laps);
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

    private record Range(int first, int last) {
        List<Round> select(ElectionRounds rounds, boolean byLap) {
            return byLap ? rounds.selectLaps(first, last) : rounds.selectRounds(first, last);
        }
    }

    /** Reads a range of rounds or laps; null stands for all. */
    private static Range parseRange(String kind, String text) {
        if (text == null || text.equals("all")) {
            return new Range(1, Integer.MAX_VALUE);
        }
        Range parsed = text.matches("[0-9]{1,9}(\\.\\.[0-9]{1,9})?")
                ? new Range(
                        Integer.parseInt(text.replaceAll("\\..*", "")), Integer.parseInt(text.replaceAll(".*\\.", "")))
                : null;
        if (parsed == null || parsed.first() < 1 || parsed.last() < parsed.first()) {
            throw new IllegalArgumentException(
                    "--" + kind + "s must be a range like 1..6, one " + kind + ", or all, not \"" + text + "\"");
        }
        return parsed;
    }

    /** Prints the rounds or laps if {@code --steps} was given. Returns whether they were printed. */
    boolean printRoundsIfRequested(ElectionRounds rounds, RoundCaptions captions, PrintWriter out) {
        if (steps) {
            boolean byLap = laps != null;
            Range chosen = byLap ? parseRange("lap", laps) : parseRange("round", range);
            for (Round part : chosen.select(rounds, byLap)) {
                out.println(byLap ? captions.formatLapHeading(part) : captions.formatHeading(part));
                (byLap ? captions.describeLap(part) : captions.describeRound(part))
                        .forEach(sentence -> out.println("  " + sentence));
            }
            if (byLap) {
                captions.describeMessagesOutsideLaps(rounds).ifPresent(out::println);
            }
            if (rounds.cutShort() && chosen.last() > (byLap ? rounds.laps() : rounds.all()).size()) {
                out.println(
                        translate("the run goes on after round " + rounds.all().size() + "; --trace shows all of it"));
            }
        }
        return steps;
    }

    /** Writes the figure if {@code --svg} was given, and prints a hint if it has too many panels for a slide. */
    void writeFigureIfRequested(ElectionRounds rounds, RoundCaptions captions, PrintWriter err) throws IOException {
        if (svg == null) {
            return;
        }
        boolean byLap = laps != null || (range == null && !rounds.laps().isEmpty());
        String kind = byLap ? "lap" : "round";
        Range chosen = parseRange(kind, byLap ? laps : range);
        List<Round> panels = chosen.select(rounds, byLap);
        ElectionFigure figure = new ElectionFigure(rounds, captions, nodes);
        Files.writeString(
                svg,
                byLap
                        ? figure.drawLaps(chosen.first(), chosen.last())
                        : figure.drawRounds(chosen.first(), chosen.last()));
        if (panels.size() > 1 && !figure.fitsSlide(panels, byLap)) {
            int fitting = Math.min(panels.size() - 1, ElectionFigure.SLIDE_PANELS);
            while (fitting > 1 && !figure.fitsSlide(panels.subList(0, fitting), byLap)) {
                fitting--;
            }
            String cut = panels.size() > ElectionFigure.MAX_PANELS
                    ? "only the first " + ElectionFigure.MAX_PANELS + " of "
                    : "";
            err.println(translate(svg + " has " + cut + panels.size() + " " + kind
                    + "s, too many for one slide; select fewer, like --" + kind + "s " + chosen.first() + ".."
                    + (chosen.first() + fitting - 1) + " (--steps lists the rounds)"));
        }
    }

    /** Returns an English line of {@code sim run} in the chosen language. */
    String translate(String english) {
        return isPortuguese() ? SentenceTranslator.toPortuguese(english) : english;
    }
}
