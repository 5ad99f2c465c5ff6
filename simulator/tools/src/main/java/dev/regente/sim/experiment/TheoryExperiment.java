package dev.regente.sim.experiment;

import java.util.List;

/**
 * An experiment that checks the simulator against theory. It runs election algorithms and failure detectors, and
 * compares their message counts, times and probabilities with the values from the literature.
 */
public final class TheoryExperiment implements Experiment {
    @Override
    public String name() {
        return "theory";
    }

    @Override
    public String summary() {
        return "published message counts, times and probabilities, compared with the simulator's";
    }

    @Override
    public String run(Settings settings) {
        long seed = settings.seed();
        int runs = settings.runsOr(1_000);
        TheoryComparisonTable comparison = new TheoryComparisonTable();
        new BullyTheoryComparison(comparison, seed).addComparisons(512);
        settings.progress().accept("Bully: " + comparison.rows().size() + " rows");
        new RingTheoryComparison(comparison, seed, runs).addComparisons(9, 4096);
        settings.progress().accept("rings: " + comparison.rows().size() + " rows");
        new RandomizedElectionTheoryComparison(comparison, seed, 10 * runs).addComparisons();
        settings.progress().accept("chances: " + comparison.rows().size() + " rows");
        new DetectorTheoryComparison(comparison, seed, runs).addComparisons();
        List<TheoryComparisonTable.Row> differing = comparison.findMismatches();
        differing.forEach(row -> settings.progress().accept("differs: " + row));
        settings.attachments().accept("theory.csv", comparison.toTable().toCsv());
        settings.attachments().accept("theory.jsonl", comparison.toTable().toJsonLines());
        settings.attachments()
                .accept(
                        "theory-messages.svg",
                        RingTheoryComparison.createChart(comparison).toSvg());
        return """
                # Theory versus simulation

                Numbers from the literature or derived from the protocol are compared with simulated runs of the kernels: \
                %,d rows, **%d differ**. Every row is in [theory.csv](theory.csv) and [theory.jsonl](theory.jsonl).

                - Exact numbers must be equal. A mean must lie within four standard errors of theory, a probability or other \
                statistic within twice its 95 %% interval, an approximation within the percentage given in its row.
                - Messages to crashed nodes count as sent; heartbeats do not count. The time unit is one message delay.

                ![messages by the number of nodes](theory-messages.svg)

                """.formatted(comparison.rows().size(), differing.size()) + comparison.toMarkdown();
    }
}
