package dev.regente.election.picocli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.election.Algorithm;
import dev.regente.election.ElectionBuilder;
import dev.regente.election.Preemption;
import dev.regente.election.Role;
import dev.regente.election.Security;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** Uses the mixins and converters in a command, as an embedder's server does. */
class NodeOptionsTest {
    @Command(name = "server")
    static final class Server {
        @Mixin
        TimingOptions timing;

        @Mixin
        SecurityOptions security;

        @Option(names = "--algorithm", converter = AlgorithmConverter.class)
        Algorithm algorithm;

        @Option(names = "--preemption", converter = PreemptionConverter.class)
        Preemption preemption;

        @Option(names = "--priority", converter = PriorityConverter.class)
        Integer priority;

        @Option(names = "--role", converter = NodeRoleConverter.class)
        Role role;
    }

    private static Server parse(String... args) {
        Server server = new Server();
        new CommandLine(server).parseArgs(args);
        return server;
    }

    @Test
    void defaultsAreThoseOfLibrary() {
        Server server = parse();
        assertThat(server.timing.heartbeat()).isEqualTo(Duration.ofMillis(100));
        assertThat(server.timing.timeout()).isEqualTo(Duration.ofMillis(500));
        assertThat(server.timing.lease()).isEqualTo(Duration.ofMillis(600));
        assertThat(server.security.security()).isEqualTo(Security.NONE);
        assertThat(server.security.insecure()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "--timeout 5s, 100, 5000, 6000",
        "--timeout 100ms, 20, 100, 600",
        "--heartbeat 300ms, 300, 1500, 1800",
        "--lease 2s, 100, 500, 2000",
    })
    void missingTimesAreDerivedFromGivenOnes(String args, long heartbeat, long timeout, long lease) {
        TimingOptions timing = parse(args.split(" ")).timing;
        assertThat(timing.heartbeat()).hasMillis(heartbeat);
        assertThat(timing.timeout()).hasMillis(timeout);
        assertThat(timing.lease()).hasMillis(lease);
    }

    @Test
    void givenOptionsAreUsed() {
        Server server =
                parse("--heartbeat 50ms --timeout 1.5s --lease 2s --key k --insecure --algorithm RING".split(" "));
        assertThat(server.timing.heartbeat()).isEqualTo(Duration.ofMillis(50));
        assertThat(server.timing.timeout()).isEqualTo(Duration.ofMillis(1500));
        assertThat(server.timing.lease()).isEqualTo(Duration.ofSeconds(2));
        assertThat(server.security.security()).isEqualTo(Security.key(Path.of("k")));
        assertThat(server.security.insecure()).isTrue();
        assertThat(server.algorithm).isEqualTo(Algorithm.RING);
    }

    @Test
    void preemptionPriorityAndRoleAreParsed() {
        Server server = parse("--preemption after-stable:3s --priority never --role witness".split(" "));
        assertThat(server.preemption).hasToString("after-stable:3000ms");
        assertThat(server.priority).isEqualTo(ElectionBuilder.NEVER);
        assertThat(server.role).isEqualTo(Role.WITNESS);
        assertThat(parse("--preemption", "sticky").preemption)
                .hasToString(Preemption.sticky().toString());
        assertThat(parse("--preemption", "manual").preemption)
                .hasToString(Preemption.manual().toString());
        assertThat(parse("--priority", "-4").priority).isEqualTo(-4);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "--heartbeat 5 | '5' is not a duration such as 500ms",
                "--algorithm raft | 'raft' is not an algorithm: use bully or ring",
                "--preemption eager | 'eager' is not a preemption policy: use sticky, manual or after-stable:3s",
                "--preemption after-stable:soon | 'soon' is not a duration",
                "--preemption after-stable:0s | the wait before a preferred node takes over (afterStable) must be"
                        + " positive, not 0 ns",
                "--preemption after-stable:9999h | the wait before a preferred node takes over (afterStable) must be"
                        + " at most 365 days, not 416",
                "--priority first | 'first' is not a priority: use a whole number, or never",
                "--role king | 'king' is not a role",
            })
    void invalidValueIsRejectedWithReason(String args, String message) {
        assertThatThrownBy(() -> parse(args.split(" ")))
                .isInstanceOf(ParameterException.class)
                .hasMessageContaining(message);
    }

    @Test
    void incompleteTlsOptionsAreRejected() {
        SecurityOptions security = parse("--tls-cert", "c").security;
        assertThatThrownBy(security::security)
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("--tls-ca");
    }
}
