package dev.regente.sales.client.controller;

import dev.regente.sales.client.model.NodeAddress;
import dev.regente.sales.client.model.RetryPolicy;
import dev.regente.sales.client.model.SalesClient;
import dev.regente.sales.client.model.SalesException;
import dev.regente.sales.client.model.SessionFile;
import dev.regente.sales.client.model.TrustedAuthorities;
import dev.regente.sales.client.model.TrustedNodes;
import dev.regente.sales.client.view.LocalizedMessages;
import dev.regente.sales.client.view.SystemTerminal;
import dev.regente.sales.client.view.Terminal;
import dev.regente.sales.table.ShopCurrency;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** The options that all sales commands share. They are accepted both before and after the name of a subcommand. */
public final class SalesOptions {
    private static final String DEFAULT_SERVER = "http://127.0.0.1:8101";

    @Option(
            names = "--servers",
            split = ",",
            scope = ScopeType.INHERIT,
            paramLabel = "URL",
            converter = OptionConverters.ServerAddressConverter.class,
            defaultValue = "${env:REGENTE_SERVERS}",
            description =
                    "One or more nodes of the cluster, separated by commas; the others are discovered. Default: $REGENTE_SERVERS, else those"
                            + " of the last login, else " + DEFAULT_SERVER + ".")
    private List<NodeAddress> servers;

    @Option(
            names = "--lang",
            scope = ScopeType.INHERIT,
            paramLabel = "pt|en",
            converter = OptionConverters.LanguageConverter.class,
            description = "The language of messages (default: the system's language).")
    private Locale language;

    @Option(
            names = "--json",
            scope = ScopeType.INHERIT,
            description = "Print the result or the error as JSON on standard output.")
    private boolean json;

    @Option(
            names = "--session-file",
            scope = ScopeType.INHERIT,
            paramLabel = "FILE",
            description =
                    "The file that stores your session, readable only by you (default: in your configuration directory).")
    private Path sessionFile;

    @Option(
            names = "--deadline",
            scope = ScopeType.INHERIT,
            paramLabel = "TIME",
            defaultValue = "30s",
            converter = OptionConverters.DeadlineConverter.class,
            description =
                    "How long to retry a request while no server can handle it, as during a failover (default: 30s).")
    private Duration deadline;

    @Option(
            names = "--insecure",
            scope = ScopeType.INHERIT,
            description = "Allow http:// to other machines, although others could then read passwords and sessions.")
    private boolean insecure;

    @Option(
            names = "--ca",
            scope = ScopeType.INHERIT,
            paramLabel = "FILE",
            converter = OptionConverters.CaFileConverter.class,
            defaultValue = "${env:REGENTE_CA}",
            description = "A PEM file with the CA certificates to trust for"
                    + " https://. Default: $REGENTE_CA, else those that Java trusts.")
    private TrustedAuthorities trust;

    private Terminal terminal;

    /** The client whose servers say in which currency amounts are shown, or null. */
    private SalesClient lastClient;

    /**
     * Creates the options.
     *
     * @param terminal the terminal for the menu and the password prompt, or null to use the system terminal
     */
    public SalesOptions(Terminal terminal) {
        this.terminal = terminal;
    }

    LocalizedMessages texts() {
        return new LocalizedMessages(
                language == null ? Locale.getDefault() : language,
                () -> lastClient == null ? ShopCurrency.DEFAULT : lastClient.currency());
    }

    boolean isJsonOutput() {
        return json;
    }

    /**
     * Returns the terminal for questions to the user. The terminal is opened only once, because a second instance would
     * receive no input.
     */
    Terminal getOrOpenTerminal(PrintWriter out) {
        terminal = terminal == null ? new SystemTerminal(out) : terminal;
        return terminal;
    }

    /**
     * Returns the terminal for reading passwords. If the input is piped, prompts are suppressed so that they do not mix
     * with the result.
     *
     * @param fromInput whether the user gave {@code --password-stdin}
     */
    Terminal openPasswordTerminal(PrintWriter out, boolean fromInput) {
        boolean piped = fromInput || SystemTerminal.findConsole() == null;
        return getOrOpenTerminal(piped ? new PrintWriter(Writer.nullWriter()) : out);
    }

    /** Returns whether a user can answer questions. With {@code --json}, no questions are asked. */
    boolean isInteractive() {
        return !json && (terminal != null || SystemTerminal.findConsole() != null);
    }

    SessionFile openSessionFile() {
        Path file = sessionFile != null
                ? sessionFile
                : SessionFile.defaultFile(
                        System.getenv(), System.getProperty("os.name"), Path.of(System.getProperty("user.home")));
        return new SessionFile(file);
    }

    /**
     * Creates a client without a session. It connects to the servers given in {@code --servers}, or by default to the
     * servers of the last login.
     */
    public SalesClient newClient() {
        List<NodeAddress> nodes = configuredServers();
        if (nodes.isEmpty()) {
            nodes = readSavedSession()
                    .map(SessionFile.SavedSession::nodes)
                    .orElse(List.of(NodeAddress.parse(DEFAULT_SERVER)));
        }
        return createClient(nodes);
    }

    private Optional<SessionFile.SavedSession> readSavedSession() {
        try {
            return openSessionFile().read();
        } catch (SalesException e) {
            // Only the session file's list of servers is needed here; if the file is unreadable, the default server is
            // used.
            return Optional.empty();
        }
    }

    /**
     * Creates a client with the saved session. The session token is sent only to the nodes saved at login and to the
     * nodes given in {@code --servers}.
     */
    SalesClient createLoggedInClient() throws SalesException {
        SessionFile.SavedSession saved =
                openSessionFile().read().orElseThrow(() -> SalesException.notDone(SalesException.Kind.NO_SESSION));
        Set<NodeAddress> nodes = new LinkedHashSet<>(configuredServers());
        if (!nodes.isEmpty() && nodes.stream().noneMatch(saved.nodes()::contains)) {
            List<String> theirs =
                    saved.nodes().stream().map(NodeAddress::toString).toList();
            throw SalesException.notDone(SalesException.Kind.OTHER_SERVERS, String.join(", ", theirs));
        }
        nodes.addAll(saved.nodes());
        SalesClient client = createClient(List.copyOf(nodes));
        client.resumeSession(saved.session());
        return client;
    }

    /**
     * Creates a client with the saved session if that session belongs to the selected servers, and otherwise a client
     * without a session.
     */
    SalesClient createClientWithOptionalSession() {
        try {
            return createLoggedInClient();
        } catch (SalesException e) {
            // The command works without a session too.
            return newClient();
        }
    }

    private List<NodeAddress> configuredServers() {
        return servers == null ? List.of() : servers;
    }

    private SalesClient createClient(List<NodeAddress> nodes) {
        lastClient = new SalesClient(
                new TrustedNodes(nodes),
                RetryPolicy.withDeadline(deadline),
                texts().locale(),
                insecure,
                trust == null ? TrustedAuthorities.ofDefaultTrustStore() : trust);
        return lastClient;
    }
}
