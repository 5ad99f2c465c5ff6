package dev.regente.sales.server;

import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The command {@code regente server}, which runs one node of the sales server. */
@Command(
        name = "server",
        description = "Runs one node of the sales server until it is stopped.",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        subcommands = {InitManagerCommand.class, BackupCommand.class, RestoreCommand.class, VerifyCommand.class},
        footer = {
            "",
            "To list or change the members of a running cluster: regente server members --help (also transfer,"
                    + " add, remove, move)",
            "After the loss of a server's disk: regente server replace --help",
            "Exit codes: 1 the node failed or cannot start at the moment, and a restart may help;",
            "2 the node cannot start until the command line, the configuration or the data is corrected;",
            "130 or 143 when stopped by Ctrl-C or a signal.",
            "Example: regente server --id 1 --peers 1=127.0.0.1:7101,2=127.0.0.1:7102,3=127.0.0.1:7103 \\",
            "             --http 127.0.0.1:8101 --data data/n1 --demo-data"
        })
public final class ServerCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Mixin
    private NodeSettings settings;

    @Override
    public Integer call() {
        LoggingSetup.apply();
        SalesNode node;
        try {
            settings.validateOptions();
            node = SalesNode.start(settings);
        } catch (IllegalArgumentException e) {
            throw new ParameterException(spec.commandLine(), e.getMessage());
        } catch (UncheckedIOException e) {
            // A host name cannot be resolved yet, so a restart may help.
            printError(e.getMessage());
            return 1;
        } catch (StartException e) {
            printError(e.getMessage());
            // A process supervisor such as systemd should restart the node after exit code 1, but not after 2.
            return e.isTemporary() ? 1 : 2;
        }
        Runtime.getRuntime().addShutdownHook(new Thread(node::close, "shutdown"));
        PrintWriter out = spec.commandLine().getOut();
        out.println("node " + settings.id + " is ready: " + settings.http.listenUrl(node.httpPort()));
        out.flush();
        try (node) {
            printError(
                    "node " + settings.id + " is exiting: " + node.whenFailed().get());
        } catch (InterruptedException e) {
            // This is how a program that runs the command on one of its threads stops the server.
            Thread.currentThread().interrupt();
        } catch (ExecutionException e) {
            throw new IllegalStateException(e);
        }
        return 1;
    }

    private void printError(String what) {
        PrintWriter err = spec.commandLine().getErr();
        err.println(LoggingSetup.formatTimestampPrefix() + spec.qualifiedName() + ": " + what);
        err.flush();
    }
}
