package dev.regente.cli.demo;

import dev.regente.sales.client.controller.InteractiveMenu;
import dev.regente.sales.client.model.SalesClient;
import dev.regente.sales.client.model.SalesException;
import dev.regente.sales.client.view.LocalizedMessages;
import dev.regente.sales.client.view.ReportView;
import dev.regente.sales.client.view.Terminal;
import java.io.IOException;
import java.text.MessageFormat;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.ResourceBundle;
import java.util.stream.Collectors;

/** The interactive demonstration: the sales menus, and commands that kill and restart nodes. */
final class InteractiveDemo {
    private static final Duration START_TIMEOUT = Duration.ofSeconds(60);
    private static final Duration ELECTION_TIMEOUT = Duration.ofSeconds(15);
    private static final List<String> COMMANDS = List.of("quit", "seller", "manager", "status", "kill", "restart");

    private final DemoCluster nodes;
    private final Terminal terminal;
    private final LocalizedMessages texts;
    private final ResourceBundle bundle;
    /** The coordinator that the user was last told about. */
    private OptionalInt announced = OptionalInt.empty();

    InteractiveDemo(DemoCluster nodes, Terminal terminal, LocalizedMessages texts) {
        this.nodes = nodes;
        this.terminal = terminal;
        this.texts = texts;
        this.bundle = ResourceBundle.getBundle(
                "dev.regente.cli.demo.demo",
                texts.locale(),
                ResourceBundle.Control.getNoFallbackControl(ResourceBundle.Control.FORMAT_PROPERTIES));
    }

    /**
     * Runs until the user quits or the input ends. Ctrl-C in any menu also ends the demonstration, because the servers
     * get that signal too.
     */
    void run() throws IOException, InterruptedException, SalesException {
        ClusterStatusPoller watch = new ClusterStatusPoller(nodes);
        watch.pollUntil(
                seen -> (seen.findCoordinator().isPresent() && seen.canAllNodesVote()) || !nodes.areAllRunning(),
                START_TIMEOUT);
        if (watch.findCoordinator().isEmpty()) {
            throw new IOException(formatMessage("no-cluster", START_TIMEOUT.toSeconds()));
        }
        SampleUsers.logInManager(nodes, watch);
        announceNewCoordinator(watch);
        // Link to the node with the lowest id: it is the least likely to become the leader, and therefore the least
        // likely to be killed.
        terminal.show(formatMessage("pages", nodes.address(nodes.nodeIds().get(0))));
        boolean stay = true;
        while (stay && !terminal.wasInterrupted()) {
            watch.pollFor(Duration.ZERO);
            announceNewCoordinator(watch);
            terminal.show(formatMessage("menu"));
            Optional<String> typed = terminal.ask(formatMessage("prompt"));
            stay = typed.isPresent() && executeCommand(typed.get().strip().toLowerCase(Locale.ROOT), watch);
        }
        if (terminal.wasInterrupted()) {
            terminal.show(formatMessage("interrupted"));
        }
    }

    /** Executes the command that the user typed, by name or by menu number. Returns false if the user wants to quit. */
    private boolean executeCommand(String typed, ClusterStatusPoller watch) throws IOException, InterruptedException {
        String command = typed.matches("[0-5]") ? COMMANDS.get(Integer.parseInt(typed)) : typed;
        switch (command) {
            case "seller" -> openMenu(SampleUsers.SELLERS.get(0));
            case "manager" -> openMenu(SampleUsers.MANAGER);
            case "status" -> showStatus();
            case "kill" -> killCoordinator(watch);
            case "restart" -> restartStoppedNodes(watch);
            case "quit" -> {
                return false;
            }
            default -> terminal.show(formatMessage("retry"));
        }
        return true;
    }

    private void openMenu(String cpf) {
        SalesClient client = SampleUsers.newClient(nodes);
        try {
            client.login(cpf, SampleUsers.PASSWORD);
            terminal.show(texts.formatMessage("menu.welcome", client.session().name()));
            new InteractiveMenu(client, terminal, texts).run();
        } catch (SalesException e) {
            terminal.show(texts.formatFailure(e));
        }
    }

    private void showStatus() {
        try {
            terminal.show(new ReportView(texts)
                    .formatStatus(SampleUsers.newClient(nodes).fetchStatus()));
        } catch (SalesException e) {
            terminal.show(texts.formatFailure(e));
        }
    }

    private void killCoordinator(ClusterStatusPoller watch) throws InterruptedException {
        watch.pollFor(Duration.ZERO);
        OptionalInt coordinator = watch.findCoordinator();
        if (coordinator.isEmpty()) {
            terminal.show(formatMessage("no-coordinator"));
            return;
        }
        int node = coordinator.getAsInt();
        long running = nodes.nodeIds().stream().filter(nodes::isRunning).count();
        terminal.show(formatMessage("killed", node, String.valueOf(nodes.pid(node))));
        nodes.kill(node);
        announced = OptionalInt.empty();
        if ((running - 1) * 2 <= nodes.nodeIds().size()) {
            terminal.show(formatMessage("no-majority"));
        } else if (!watch.pollUntil(seen -> seen.findCoordinator().isPresent(), ELECTION_TIMEOUT)) {
            terminal.show(formatMessage("no-coordinator"));
        }
    }

    private void restartStoppedNodes(ClusterStatusPoller watch) throws IOException, InterruptedException {
        List<Integer> stopped =
                nodes.nodeIds().stream().filter(id -> !nodes.isRunning(id)).toList();
        if (stopped.isEmpty()) {
            terminal.show(formatMessage("all-running"));
            return;
        }
        for (int id : stopped) {
            nodes.start(id);
        }
        String names = stopped.stream().map(String::valueOf).collect(Collectors.joining(", "));
        terminal.show(formatMessage(stopped.contains(nodes.principal()) ? "restarted" : "restarted-follower", names));
        int principal = nodes.principal();
        watch.pollUntil(
                seen -> seen.findCoordinator().equals(OptionalInt.of(principal)) || !nodes.isRunning(principal),
                START_TIMEOUT);
    }

    /** Names the coordinator if it has changed, also if that happened while the user was in a menu. */
    private void announceNewCoordinator(ClusterStatusPoller watch) {
        OptionalInt coordinator = watch.findCoordinator();
        if (coordinator.isPresent() && !coordinator.equals(announced)) {
            announced = coordinator;
            int node = coordinator.getAsInt();
            terminal.show(formatMessage(node == nodes.principal() ? "principal" : "temporary", node));
        }
    }

    private String formatMessage(String key, Object... values) {
        return new MessageFormat(bundle.getString(key), texts.locale()).format(values);
    }
}
