package dev.regente.bench;

import dev.regente.bench.election.ColdStartBench;
import dev.regente.bench.election.DatabaseChaosBench;
import dev.regente.bench.election.DeploymentBench;
import dev.regente.bench.election.FailoverBench;
import dev.regente.bench.election.IdleBench;
import dev.regente.bench.election.ManyElectionsBench;
import dev.regente.bench.sales.AgeBench;
import dev.regente.bench.sales.ChaosBench;
import dev.regente.bench.sales.GrowthBench;
import dev.regente.bench.sales.ImportBench;
import dev.regente.bench.sales.MisbehavingClientsBench;
import dev.regente.bench.sales.SalesBench;
import dev.regente.bench.sales.VolumeBench;
import picocli.CommandLine.Command;
import picocli.CommandLine.HelpCommand;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code regente bench}: the parent of the commands that measure clusters of real processes. */
@Command(
        name = "bench",
        description = "Measures clusters of real processes on this machine.",
        subcommands = {
            FailoverBench.class,
            DatabaseChaosBench.class,
            IdleBench.class,
            ColdStartBench.class,
            DeploymentBench.class,
            ManyElectionsBench.class,
            SalesBench.class,
            ChaosBench.class,
            ImportBench.class,
            GrowthBench.class,
            VolumeBench.class,
            AgeBench.class,
            MisbehavingClientsBench.class,
            HelpCommand.class
        },
        mixinStandardHelpOptions = true)
public final class BenchCommand implements Runnable {
    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        throw new ParameterException(
                spec.commandLine(),
                "name a benchmark to run: failover, database, rest, cold, deploy, elections, sales, import, growth, chaos, volume, age or crowd");
    }
}
