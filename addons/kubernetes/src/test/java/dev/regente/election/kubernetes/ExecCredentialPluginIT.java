package dev.regente.election.kubernetes;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.regente.support.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Real programs as credential plugins, with a clock that the test sets. */
class ExecCredentialPluginIT {
    private static final Instant START = Instant.parse("2030-01-01T00:00:00Z");

    private final Path shell = Programs.require("sh", "a POSIX shell");
    private volatile Instant now = START;

    @TempDir
    Path directory;

    private ExecCredentialPlugin plugin(String script) throws IOException {
        ObjectNode exec = LeaseApiClient.JSON.createObjectNode().put("command", shell.toString());
        exec.putArray("args").add(write("plugin", "cd \"${0%/*}\"\n" + script).toString());
        return new ExecCredentialPlugin(exec, directory, () -> null, () -> now);
    }

    private Path write(String name, String text) throws IOException {
        return Files.writeString(directory.resolve(name), text);
    }

    private void answer(String token, int secondsAfterStart) throws IOException {
        String credential = "{\"status\":{\"token\":\"%s\",\"expirationTimestamp\":\"%s\"}}";
        Files.move(
                write("next", credential.formatted(token, START.plusSeconds(secondsAfterStart))),
                directory.resolve("answer"));
    }

    @Test
    void noRequestWaitsForAPluginWhileTheTokenIsValid() throws Exception {
        ExecCredentialPlugin plugin =
                plugin("echo >>runs; until mv answer taken 2>/dev/null; do sleep 0.05; done; cat taken");
        answer("first", 600);
        assertThat(plugin.get(false)).isEqualTo("first");

        now = START.plusSeconds(300);
        assertThat(plugin.get(false)).isEqualTo("first");
        await(() -> Files.size(directory.resolve("runs")) == 2);
        now = START.plusSeconds(599);
        assertThat(plugin.get(false)).as("while the plugin hangs").isEqualTo("first");
        answer("second", 1200);
        await(() -> plugin.get(false).equals("second"));
        assertThat(directory.resolve("runs")).hasSize(2);

        now = START.plusSeconds(1200);
        answer("third", 1800);
        assertThat(plugin.get(false)).as("an expired token is not sent").isEqualTo("third");
    }

    /** Asks without a pause, so that a request comes at the first moment at which a renewed token can be seen. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void tokenThatExpiresOrIsRefusedRightAfterItsRenewalIsReplaced(boolean isRefused) throws Exception {
        for (int round = 0; round < 200; round++) {
            now = START;
            write("runs", "0\n");
            // the nth run prints the token n, which expires after n hours
            ExecCredentialPlugin plugin = plugin("""
                    read -r n <runs; n=$((n + 1)); echo $n >runs
                    printf '{"status":{"token":"%s","expirationTimestamp":"2030-01-01T0%s:00:00Z"}}' $n $n
                    """);
            assertThat(plugin.get(false)).isEqualTo("1");
            now = START.plusSeconds(1800);
            while (plugin.get(false).equals("1") && !Thread.currentThread().isInterrupted()) {
                Thread.onSpinWait();
            }
            now = isRefused ? now : START.plusSeconds(7200);
            assertThat(plugin.get(isRefused)).as("round %d", round).isEqualTo("3");
        }
    }

    @Test
    void failedEarlyRenewalKeepsTheToken() throws Exception {
        ExecCredentialPlugin plugin = plugin("mv answer taken 2>/dev/null && cat taken");
        answer("first", 600);
        assertThat(plugin.get(false)).isEqualTo("first");
        now = START.plusSeconds(300);
        assertThatThrownBy(() -> plugin.get(true)).hasMessageContaining("exited with status 1");
        assertThat(plugin.get(false)).isEqualTo("first");
    }

    @Test
    void outputMayBeLargerThanAPipeButNotEndless() throws Exception {
        assertThat(plugin("printf '%200000s{\"status\":{\"token\":\"t\"}}' ''").get(false))
                .isEqualTo("t");
        assertThatThrownBy(() -> plugin("exec yes").get(false)).hasMessageContaining("printed more than");
    }

    @Test
    void pluginLearnsTheClusterIfItAsks() throws Exception {
        Path plugin =
                write("plugin", "echo \"$KUBERNETES_EXEC_INFO\" >\"$0.info\"; echo '{\"status\":{\"token\":\"t\"}}'");
        for (boolean asks : List.of(true, false)) {
            Path config = write("config", """
                    clusters:
                      - name: c
                        cluster:
                          server: https://127.0.0.1:1
                          extensions: [{ name: client.authentication.k8s.io/exec, extension: { audience: shop } }]
                    users: [{ name: u, user: { exec: { command: "%s", args: ["%s"], provideClusterInfo: %s } } }]
                    contexts: [{ name: x, context: { cluster: c, user: u } }]
                    current-context: x
                    """.formatted(shell, plugin, asks));
            Kubeconfig.read(List.of(config), Map.of()).tokens().get(false);
            JsonNode request = LeaseApiClient.parse(Files.readAllBytes(directory.resolve("plugin.info")));
            assertThat(request.at("/spec/cluster").toString())
                    .isEqualTo(asks ? "{\"server\":\"https://127.0.0.1:1\",\"config\":{\"audience\":\"shop\"}}" : "");
        }
    }
}
