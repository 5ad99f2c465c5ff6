package dev.regente.sim.cli;

import dev.regente.sim.run.RunFile;
import dev.regente.sim.run.SystemUnderTest;
import dev.regente.sim.scenario.NodeLabels;
import dev.regente.sim.stats.ConfidenceInterval;
import dev.regente.sim.why.FailureProbabilityCurve;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The command {@code sim why}. It looks for the event that made a recorded run fail. From several events of the run, it
 * continues the run many times with new random choices, and counts how many of these continuations fail. It prints this
 * probability of failure over the course of the run, and names the event at which the probability rose most.
 */
@Command(
        name = "why",
        header = "Finds the event that made a failure likely.",
        description =
                "Shows how the probability of failure grew during the run, and names the event at which it rose most."
                        + " Exit status 0, or 2 if the input is wrong or nothing is broken in the run.")
final class WhyCommand extends SimSubcommand {
    private static final int MAX = 10_000;
    private static final int BAR_WIDTH = 40;

    @Parameters(index = "0", paramLabel = "FILE", description = "A .run file.")
    private Path file;

    @Option(
            names = "--points",
            description = "Number of events at which the probability is estimated (default: ${DEFAULT-VALUE}).",
            defaultValue = "20")
    private int points;

    @Option(
            names = "--runs",
            description = "How many times the rest of the run is repeated, with new random choices, from each sampled"
                    + " event (default: ${DEFAULT-VALUE}).",
            defaultValue = "50")
    private int runs;

    @Option(
            names = "--property",
            paramLabel = "NAME",
            description = "The broken property (default: the only one, or the first that was violated).")
    private String property;

    @Option(
            names = "--svg",
            paramLabel = "FILE",
            description = "Write an SVG chart of the failure probability over the course of the run.")
    private Path svg;

    @Override
    int runCommand() throws IOException {
        if (points < 2 || points > MAX || runs < 2 || runs > MAX) {
            throw new IllegalArgumentException("--points and --runs must be from 2 to " + MAX);
        }
        RunFile recorded = loadRunFile(file);
        String broken = replayAndChooseProperty(recorded, property);
        FailureProbabilityCurve.Result curve;
        try (ProgressLine line = new ProgressLine(err())) {
            curve = new FailureProbabilityCurve(
                            SystemUnderTest.named(recorded.scenario().system()), recorded, points, runs)
                    .compute(broken, done -> line.printIfDue(() -> done + " points, " + done * runs + " runs"));
        }
        PrintWriter out = out();
        out.println("share of " + runs + " runs in which "
                + NodeLabels.of(recorded.scenario()).relabelText(curve.property())
                + " is broken when the run continues at random from each event:");
        for (FailureProbabilityCurve.Point point : curve.points()) {
            ConfidenceInterval interval = point.failed().confidenceInterval();
            out.printf(
                    Locale.ROOT,
                    "%7d %12.6f s %5.0f %% (%3.0f to %3.0f) %s%n",
                    point.event(),
                    point.atNanos() / 1e9,
                    100 * point.failureRate(),
                    100 * interval.low(),
                    100 * interval.high(),
                    "#".repeat((int) Math.round(BAR_WIDTH * point.failureRate())));
        }
        if (curve.critical().isEmpty()) {
            out.println("the failure rate never rises: the scenario itself causes the failure, not a random choice");
        } else {
            out.printf(
                    Locale.ROOT,
                    "critical event: %d, at which the share of failing runs rises from %.0f %% to %.0f %%%n%s%n",
                    curve.before().event(),
                    100 * curve.before().failureRate(),
                    100 * curve.after().failureRate(),
                    NodeLabels.of(recorded.scenario()).relabelText(curve.critical()));
        }
        if (curve.always() >= 0) {
            out.println(
                    curve.always() == 0
                            ? "every rerun failed, even those that branched off at the first event"
                            : "every rerun that branched off at event " + curve.always() + " or later failed");
        }
        RunTimeline.explainMissingLeader(recorded).ifPresent(out::println);
        if (svg != null) {
            Files.writeString(svg, curve.toSvg(recorded.scenario().name()));
            out.println("picture: " + svg);
        }
        return SUCCESS;
    }
}
