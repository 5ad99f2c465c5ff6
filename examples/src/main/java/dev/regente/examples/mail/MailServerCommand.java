package dev.regente.examples.mail;

import dev.regente.examples.kit.demo.CommandRunner;
import dev.regente.examples.kit.demo.ScriptedDemo;
import dev.regente.examples.kit.demo.ServerCommand;
import dev.regente.examples.kit.server.ClusterNode;
import dev.regente.examples.kit.server.Service;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code regente mail server}: runs the nodes of the mail server example. */
@Command(
        name = "server",
        header = "Runs the mail server, or a local cluster.",
        description = "Runs the mail server: one node, or with --nodes a cluster on this machine.",
        footer = {"", "Example: regente mail server --nodes 3"})
public final class MailServerCommand extends ServerCommand {
    static final int PORT = 8888;
    private static final long MEGABYTE = 1024 * 1024;

    @Option(
            names = "--quota",
            paramLabel = "MB",
            defaultValue = "50",
            description = "The size limit of each mailbox, in megabytes (default: ${DEFAULT-VALUE}).")
    private int quotaMegabytes;

    /** Creates the command. */
    public MailServerCommand() {
        super("mail", PORT);
    }

    /**
     * Runs a single node. With {@code --nodes}, the parent command starts one process with this main method for each
     * node.
     */
    public static void main(String[] args) {
        System.exit(CommandRunner.run(new MailServerCommand(), args));
    }

    @Override
    protected Service createService(ClusterNode node) {
        if (quotaMegabytes < 1) {
            throw new IllegalArgumentException("--quota must be at least 1, not " + quotaMegabytes);
        }
        return new MailService(node, clock(), quotaMegabytes * MEGABYTE, createPasswordChecker());
    }

    @Override
    protected void runDemoScript(ScriptedDemo lesson) throws IOException, InterruptedException {
        MailDemo.runScript(lesson);
    }
}
