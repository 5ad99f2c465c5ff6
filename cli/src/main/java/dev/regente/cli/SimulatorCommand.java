package dev.regente.cli;

import dev.regente.bench.engine.SimulatorBench;
import dev.regente.sim.cli.SimCommand;
import picocli.CommandLine.Command;

/** {@code regente sim}: the commands of the simulator, and the benchmark of its engine. */
@Command(name = "sim", subcommands = SimulatorBench.class)
public final class SimulatorCommand extends SimCommand {}
