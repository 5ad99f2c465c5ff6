package dev.regente.cli.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.regente.sales.client.view.LocalizedMessages;
import dev.regente.sales.client.view.Terminal;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The interactive demonstration with scripted input. */
class InteractiveDemoIT {
    private static final String CTRL_C = "^C";

    /** A terminal that returns the given lines, then the end of input. */
    private static class ScriptedTerminal implements Terminal {
        private final Deque<String> lines;
        private final StringBuilder shown = new StringBuilder();
        private boolean interrupted;

        ScriptedTerminal(String... lines) {
            this.lines = new ArrayDeque<>(List.of(lines));
        }

        @Override
        public void show(String text) {
            shown.append(text).append('\n');
        }

        @Override
        public Optional<String> ask(String prompt) {
            shown.append(prompt).append('\n');
            String line = lines.poll();
            interrupted |= CTRL_C.equals(line);
            return Optional.ofNullable(line).filter(typed -> !typed.equals(CTRL_C));
        }

        @Override
        public boolean wasInterrupted() {
            return interrupted;
        }

        @Override
        public Optional<String> askSecret(String prompt) {
            return ask(prompt);
        }
    }

    private static String runDemo(Locale language, String... lines) throws Exception {
        ScriptedTerminal terminal = new ScriptedTerminal(lines);
        try (FakeCluster cluster = new FakeCluster(false)) {
            new InteractiveDemo(cluster, terminal, new LocalizedMessages(language)).run();
        }
        assertThat(terminal.lines).isEmpty();
        return terminal.shown.toString();
    }

    @Test
    void firstScreenFitsEightyColumns() throws Exception {
        for (Locale language : List.of(Locale.ENGLISH, Locale.forLanguageTag("pt"))) {
            assertThat(runDemo(language, "0").lines())
                    .anyMatch(line -> line.contains("/sell"))
                    .allMatch(line -> line.length() <= 80);
        }
    }

    @Test
    void ctrlCInMenuOfSellerEndsTheDemo() throws Exception {
        assertThat(runDemo(Locale.ENGLISH, "seller", CTRL_C))
                .containsOnlyOnce("Demo: ")
                .endsWith("To leave only a menu, type 0.\n");
    }

    @Test
    void addressOfPagesOutlivesFirstKill() throws Exception {
        ScriptedTerminal terminal = new ScriptedTerminal("kill", "0");
        try (FakeCluster cluster = new FakeCluster(false)) {
            new InteractiveDemo(cluster, terminal, new LocalizedMessages(Locale.ENGLISH)).run();

            assertThat(cluster.nodeIds())
                    .filteredOn(id -> terminal.shown.indexOf(cluster.address(id) + "/") >= 0)
                    .singleElement()
                    .matches(cluster::isRunning);
        }
    }

    @Test
    void killsAndReturnsAreReported() throws Exception {
        String shown = runDemo(Locale.ENGLISH, "kill", "what?", "4", "5", "5", "status", "0");

        assertThat(shown)
                .containsSubsequence(
                        "Node 3, the principal, coordinates",
                        "Killed node 3",
                        "Node 2 is the temporary coordinator",
                        "Please type a number",
                        "Killed node 2",
                        "Fewer than a majority",
                        "Started: 2, 3",
                        "Node 3, the principal, coordinates",
                        "All nodes are running",
                        "node 3  coordinates");
    }

    @Test
    void principalThatReturnsWhileTheUserIsInAMenuIsAnnounced() throws Exception {
        try (FakeCluster cluster = new FakeCluster(false)) {
            ScriptedTerminal terminal = new ScriptedTerminal("kill", "status", "0") {
                @Override
                public Optional<String> ask(String prompt) {
                    Optional<String> typed = super.ask(prompt);
                    if (typed.equals(Optional.of("status"))) {
                        assertThatCode(() -> {
                                    cluster.start(3);
                                    new ClusterStatusPoller(cluster)
                                            .pollUntil(seen -> seen.isFollowedByAllNodes(3), Duration.ofMinutes(5));
                                })
                                .doesNotThrowAnyException();
                    }
                    return typed;
                }
            };
            new InteractiveDemo(cluster, terminal, new LocalizedMessages(Locale.ENGLISH)).run();

            assertThat(terminal.shown.toString())
                    .containsSubsequence("Node 2 is the temporary coordinator", "Node 3, the principal, coordinates");
        }
    }

    @Test
    void saleIsRecordedInPortugueseAndEndOfInputEndsDemo() throws Exception {
        String shown = runDemo(Locale.forLanguageTag("pt"), "1", "1", "12,50", "s", "s", "0");

        assertThat(shown).contains("O nó 3, o titular, coordena", "Venda cadastrada com sucesso: 12,50", "Até logo.");
    }
}
