package dev.regente.sim.sweep;

import com.fasterxml.jackson.core.StreamWriteFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.regente.sim.core.Violation;
import dev.regente.sim.files.KeyUse;
import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.scenario.NodeLabels;
import dev.regente.sim.stats.RunReport;
import java.io.IOException;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Formats the result of one run of a {@linkplain dev.regente.sim.sweep sweep} as a line of JSON. The line holds the
 * run's parameter values and its {@link RunReport}, in which each list but {@code idleLines} is replaced by its length.
 */
final class SweepRowFormatter {
    // Format doubles with Jackson's own code. The JDK's formatting differs between Java versions, and the output must
    // be identical on all of them.
    private static final ObjectMapper JSON = JsonMapper.builder()
            .enable(StreamWriteFeature.USE_FAST_DOUBLE_WRITER)
            .build();

    private SweepRowFormatter() {}

    static String toJson(int run, Map<String, String> point, KeyUse use, ScenarioRun.Outcome outcome)
            throws IOException {
        Map<String, Object> row = new LinkedHashMap<>();
        row.put("i", run);
        row.put("point", point);
        row.put("seed", outcome.scenario().seed());
        row.put("held", outcome.held());
        RunReport.of(outcome, use).forEach((key, value) -> {
            if (!key.equals("name")) {
                row.put(key, value instanceof Collection<?> list && !key.equals("idleLines") ? list.size() : value);
            }
        });
        row.put(
                "expectations",
                outcome.expectations().stream().filter(each -> !each.held()).count());
        if (!outcome.judgements().isEmpty()) {
            row.put("judged", outcome.judgements());
        }
        row.put("firstViolation", findFirstProperty(outcome.violations(), outcome));
        row.put("firstFinding", findFirstProperty(outcome.findings(), outcome));
        return JSON.writeValueAsString(row);
    }

    private static String findFirstProperty(List<Violation> violations, ScenarioRun.Outcome outcome) {
        return violations.isEmpty()
                ? null
                : NodeLabels.of(outcome.scenario())
                        .relabelText(violations.get(0).property());
    }
}
