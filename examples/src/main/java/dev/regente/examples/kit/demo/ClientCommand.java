package dev.regente.examples.kit.demo;

import dev.regente.election.tls.ServerTls;
import dev.regente.examples.kit.HostPort;
import dev.regente.examples.kit.Messages;
import dev.regente.examples.kit.Refusal;
import dev.regente.examples.kit.client.ClusterClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import javax.net.SocketFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * The base class of each example's {@code client} command, which connects to the cluster and runs menus in a terminal.
 */
@Command(mixinStandardHelpOptions = true, sortOptions = false)
public abstract class ClientCommand implements Callable<Integer> {
    private static final int DEFAULT_NODES = 3;

    @Spec
    private CommandSpec spec;

    @Option(
            names = "--servers",
            paramLabel = "LIST",
            description =
                    "The nodes' addresses, as HOST:PORT,...; one reachable node is enough (default: three nodes on this machine).")
    private String servers;

    @Option(names = "--lang", paramLabel = "pt|en", description = "Language of the menus; by default the system's.")
    private String language;

    @Option(
            names = "--tls",
            paramLabel = "FILE",
            description = "Use TLS, and trust the certificates in this PEM file and those that they signed.")
    private Path tls;

    @Option(
            names = "--patience",
            paramLabel = "SECONDS",
            defaultValue = "30",
            description = "How long to look for an active node (default: ${DEFAULT-VALUE}).")
    private int patienceSeconds;

    /** The dialog with the user. */
    protected TerminalDialog dialog;

    /** The connection to the cluster. */
    protected ClusterClient client;

    /** Returns the port of node 1 that the client uses if {@code --servers} is not given. */
    protected abstract int defaultPort();

    /** Runs the menus until the user leaves. */
    protected abstract void runMenus() throws IOException;

    /** Runs the menus with the given dialog and client, instead of creating them from the command-line options. */
    public final void runMenusWith(TerminalDialog newDialog, ClusterClient newClient) throws IOException {
        dialog = newDialog;
        client = newClient;
        try {
            runMenus();
        } catch (TerminalDialog.Cancelled e) {
            // The user cancelled a question before the first menu was shown.
            dialog.showMessage("bye");
        }
    }

    @Override
    public Integer call() throws IOException {
        if (language != null && !language.matches("pt|en")) {
            throw new ParameterException(spec.commandLine(), "--lang must be pt or en, not " + language);
        }
        Messages texts = new Messages(language == null ? Locale.getDefault().getLanguage() : language, getClass());
        TerminalDialog terminalDialog = new TerminalDialog(texts, Terminal.ofSystem());
        List<HostPort> nodes = servers == null
                ? IntStream.range(0, DEFAULT_NODES)
                        .mapToObj(i -> new HostPort("127.0.0.1", defaultPort() + i))
                        .toList()
                : HostPort.parseAll(servers, defaultPort());
        try (ClusterClient clusterClient = createClient(nodes, terminalDialog)) {
            runMenusWith(terminalDialog, clusterClient);
        } catch (TerminalDialog.EndOfInput e) {
            terminalDialog.show("");
        } catch (Refusal e) {
            terminalDialog.showRefusal(e);
            return ExitCode.USAGE;
        } catch (IOException e) {
            terminalDialog.show(terminalDialog.describeFailure(e));
            return ExitCode.SOFTWARE;
        }
        return ExitCode.OK;
    }

    /** Returns whether {@code --servers} was given. */
    protected final boolean hasServersOption() {
        return servers != null;
    }

    /**
     * Creates a client that connects to the given nodes, using the TLS and timeout options of this command.
     *
     * @throws Refusal if a node is on another machine and TLS is off, because passwords would then be sent unencrypted
     */
    protected final ClusterClient createClient(List<HostPort> nodes, TerminalDialog callbacks) {
        for (HostPort node : nodes) {
            InetSocketAddress address = node.resolve();
            boolean remote = !address.isUnresolved() && !address.getAddress().isLoopbackAddress();
            Refusal.unless(tls != null || !remote, "400", "clear-text", node.host());
        }
        SocketFactory sockets = tls == null
                ? SocketFactory.getDefault()
                : ServerTls.trusting(tls).getSocketFactory();
        return new ClusterClient(nodes, Duration.ofSeconds(patienceSeconds), sockets, callbacks);
    }
}
