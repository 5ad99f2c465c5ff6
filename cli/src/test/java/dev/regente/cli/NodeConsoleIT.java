package dev.regente.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.Election;
import dev.regente.election.ElectionEvent;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class NodeConsoleIT {
    private final BlockingQueue<ElectionEvent> events = new LinkedBlockingQueue<>();
    private final ByteArrayOutputStream errors = new ByteArrayOutputStream();

    private ElectionEvent await(ElectionEvent.Kind kind) throws InterruptedException {
        while (true) {
            ElectionEvent event = events.poll(5, TimeUnit.MINUTES);
            assertThat(event).as("a " + kind).isNotNull();
            if (event.kind() == kind) {
                return event;
            }
        }
    }

    @Test
    void commandsAreExecutedAndUnknownOnesReported() throws Exception {
        try (Election election = Election.builder("console")
                .node(1)
                .peers("1=127.0.0.1:0")
                .volatileData()
                .lease(Duration.ofMinutes(1))
                .listener(events::add)
                .build()
                .start()) {
            await(ElectionEvent.Kind.ELECTED);
            PrintStream out = new PrintStream(errors, true, StandardCharsets.UTF_8);
            new NodeConsole(
                            election,
                            new StringReader("hand-off\n\nfly away\nhand-off 0\nstep-down soon\nstep-down 10s\n"),
                            out)
                    .readAndRunCommands();
            assertThat(await(ElectionEvent.Kind.HAND_OFF_ENDED).reason()).contains("nobody-to-hand-over-to");
            assertThat(await(ElectionEvent.Kind.REVOKED).reason()).isEqualTo("stepped-down");
        }
        String commands = "hand-off, hand-off 2, step-down 10s";
        assertThat(errors.toString(StandardCharsets.UTF_8).lines())
                .containsExactly(
                        "regente node: 'fly away' is not a command. Use one of: " + commands,
                        "regente node: 'hand-off 0' is not a command. Use one of: " + commands,
                        "regente node: 'step-down soon' is not a command. Use one of: " + commands);
    }
}
