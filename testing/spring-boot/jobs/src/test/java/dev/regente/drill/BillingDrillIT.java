package dev.regente.drill;

import static dev.regente.drill.Fault.Kind.DEPLOYMENT;
import static dev.regente.drill.Fault.Kind.KILL_IN_RUN;
import static dev.regente.drill.Fault.Kind.LONG_PAUSE_IN_RUN;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.drill.Result.Hit;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.condition.OS;

/** A billing job in real processes on PostgreSQL, through kills, pauses and rolling deployments: see docs/benchmarks/README.md. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "the faults are signals")
class BillingDrillIT {
    private static final long SEED = Long.getLong("drill.seed", 1);
    private static final int ROUNDS = Integer.getInteger("drill.rounds", 1);

    /** The period is shorter than a failover, so each fault also leaves runs to catch up. */
    @Test
    void regenteBillsEachPeriodOnce() throws Exception {
        List<Fault> faults = Fault.sequence(SEED, ROUNDS, KILL_IN_RUN, LONG_PAUSE_IN_RUN, DEPLOYMENT);
        try (Drill drill = new Drill(Tool.REGENTE, Duration.ofSeconds(2))) {
            assertExactlyOnce(drill.run(0, faults));
        }
    }

    @Test
    @Timeout(value = 1, unit = TimeUnit.HOURS)
    @EnabledIfSystemProperty(named = "regente.long", matches = "true")
    void comparison() throws Exception {
        List<Fault> faults = Fault.sequence(SEED, ROUNDS, Fault.Kind.values());
        List<Result> results = new ArrayList<>();
        for (Tool tool : Tool.values()) {
            try (Drill drill = new Drill(tool, Duration.ofSeconds(6))) {
                Result result = drill.run(3, faults);
                results.add(result);
                System.out.printf(
                        Locale.ROOT,
                        "%s: lost %s, doubled %s, at a load average of %.1f%n",
                        tool.title,
                        result.tally().lost(),
                        result.tally().doubled(),
                        ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage());
            }
        }
        String table = Result.markdown(results);
        System.out.println("\n" + table);
        Files.writeString(Path.of("target", "drill", "table.md"), table);

        for (Result result : results) {
            assertThat(result.hits())
                    .as("the runs that the faults hit under " + result.tool())
                    .contains(new Hit(KILL_IN_RUN, false));
        }
        assertExactlyOnce(results.get(Tool.REGENTE.ordinal()));
    }

    private static void assertExactlyOnce(Result result) {
        assertThat(result.tally().lost()).as("lost runs").isEmpty();
        assertThat(result.tally().doubled()).as("doubled runs").isEmpty();
        assertThat(result.hits())
                .as("a killed run and a replaced one roll back, and a graceful shutdown lets a run commit")
                .contains(new Hit(KILL_IN_RUN, false), new Hit(LONG_PAUSE_IN_RUN, false), new Hit(DEPLOYMENT, true));
    }
}
