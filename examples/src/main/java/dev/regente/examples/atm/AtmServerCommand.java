package dev.regente.examples.atm;

import dev.regente.examples.kit.Refusal;
import dev.regente.examples.kit.demo.CommandRunner;
import dev.regente.examples.kit.demo.ScriptedDemo;
import dev.regente.examples.kit.demo.ServerCommand;
import dev.regente.examples.kit.server.ClusterNode;
import dev.regente.examples.kit.server.Service;
import java.io.IOException;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code regente atm server}: runs the nodes of the cash machine example. */
@Command(
        name = "server",
        header = "Runs the cash machine's server, or a local cluster.",
        description = "Runs the cash machine's server: one node, or with --nodes a cluster on this machine.",
        footer = {
            "",
            "Sample accounts: 20230001, 20230002 and 20230003, password 123456, R$ 1000,00 each.",
            "Example: regente atm server --nodes 3"
        })
public final class AtmServerCommand extends ServerCommand {
    static final int PORT = 50_000;
    static final List<String> SAMPLES = List.of("20230001", "20230002", "20230003");

    @Option(
            names = "--daily-limit",
            paramLabel = "AMOUNT",
            defaultValue = "1000,00",
            description = "How much one account may withdraw in a day (default: ${DEFAULT-VALUE}).")
    private String dailyLimit;

    /** Creates the command. */
    public AtmServerCommand() {
        super("atm", PORT);
    }

    /**
     * Runs the command in its own process. When a cluster is started with {@code --nodes}, each node is a child process
     * that starts here.
     */
    public static void main(String[] args) {
        System.exit(CommandRunner.run(new AtmServerCommand(), args));
    }

    @Override
    protected Service createService(ClusterNode node) {
        List<String> samples = usesDemoData() ? SAMPLES : List.of();
        return new AtmService(node, clock(), parseDailyLimit(), createPasswordChecker(), samples);
    }

    private long parseDailyLimit() {
        try {
            return Money.parseCents(dailyLimit);
        } catch (Refusal e) {
            throw new IllegalArgumentException("--daily-limit must be an amount like 1000,00, not " + dailyLimit, e);
        }
    }

    @Override
    protected void runDemoScript(ScriptedDemo lesson) throws IOException, InterruptedException {
        AtmDemo.run(lesson);
    }
}
