package dev.regente.cli.sim;

import dev.regente.sim.files.ScenarioSource;
import dev.regente.sim.scenario.Proposition;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.scenario.ScenarioSetting;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeSet;

/**
 * One run of {@code verdicts/table.txt}, with one kind of kernel.
 *
 * @param line the line of the table; 0 for a check that the table does not list for this kind
 * @param isIdle whether the run passes with a line that did nothing
 * @param isExcused whether the run passes, but leaves the assumptions of a guarantee
 */
record VerdictRow(
        int line,
        String expectation,
        Verdict verdict,
        boolean isIdle,
        boolean isExcused,
        String kind,
        String search,
        List<String> changes) {
    private static final String SCRIPT = ", settings: { n3: elect-1 follow-3 }";

    /** The {@code cluster} of each kind of kernel. */
    static final Map<String, String> KINDS = Map.of(
            "majority",
            "algorithm: bully",
            "database",
            "algorithm: database",
            "classic",
            "algorithm: bully, safety: classic",
            "paper",
            "algorithm: raft-like",
            "java",
            "algorithm: \"class:" + ScriptedKernel.class.getName() + "\"" + SCRIPT,
            "process",
            "algorithm: \"process:scripted\"" + SCRIPT);

    /** In the order of the commands' exit statuses. */
    enum Verdict {
        PASSES,
        FAILS,
        REFUSED
    }

    static Path findResource(String name) {
        return Path.of(
                URI.create(VerdictRow.class.getResource("/verdicts/" + name).toString()));
    }

    static List<String> listChecks() {
        return Proposition.names().stream()
                .filter(name -> new Proposition(name, List.of(), false).isCheck())
                .map(name -> "always: [" + name + "]")
                .toList();
    }

    static List<VerdictRow> readAll() throws IOException {
        List<VerdictRow> rows = new ArrayList<>();
        List<String> lines = Files.readAllLines(findResource("table.txt"));
        String expectation = "";
        for (int i = 0; i < lines.size(); i++) {
            String[] cells = lines.get(i).strip().split(" *\\| *", -1);
            if (cells[0].isEmpty() || cells[0].startsWith("#")) {
                continue;
            }
            if (cells.length == 1) {
                expectation = cells[0];
                continue;
            }
            boolean isIdle = cells[0].equals("idle");
            boolean isExcused = cells[0].equals("excused");
            Verdict verdict = isIdle || isExcused ? Verdict.PASSES : Verdict.valueOf(cells[0].toUpperCase(Locale.ROOT));
            List<String> changes = cells[3].isEmpty()
                    ? List.of()
                    : List.of(cells[3].replace("settings.", "cluster.settings.").split("; "));
            for (String kind : cells[1].replace("own", "java process").split(" ", -1)) {
                rows.add(new VerdictRow(i + 1, expectation, verdict, isIdle, isExcused, kind, cells[2], changes));
            }
        }
        for (String check : listChecks()) {
            for (String kind : new TreeSet<>(KINDS.keySet())) {
                if (rows.stream().noneMatch(row -> row.expectation.equals(check) && row.kind.equals(kind))) {
                    rows.add(new VerdictRow(0, check, Verdict.REFUSED, false, false, kind, "unchecked", List.of()));
                }
            }
        }
        return rows;
    }

    /** Returns the settings that turn any scenario into that of this row. */
    List<String> listSettings() {
        List<String> all = new ArrayList<>(List.of(
                "seed=1",
                "until=4s",
                "cluster={ " + KINDS.get(kind) + " }",
                "network={}",
                "clocks={}",
                "storage={}",
                "expect={ " + expectation + " }"));
        all.addAll(changes);
        return all;
    }

    Scenario createScenario() {
        return new ScenarioSource("the row", "name: row")
                .scenario(listSettings().stream().map(ScenarioSetting::parse).toList());
    }

    @Override
    public String toString() {
        return "line " + line + ": " + kind + " " + verdict + " " + expectation;
    }
}
