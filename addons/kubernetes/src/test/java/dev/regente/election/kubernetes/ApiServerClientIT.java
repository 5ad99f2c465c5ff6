package dev.regente.election.kubernetes;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The HTTP client against a socket that the test answers byte by byte. */
class ApiServerClientIT {
    @TempDir
    Path directory;

    private ServerSocket listener;

    @BeforeEach
    void listen() throws IOException {
        listener = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
    }

    @AfterEach
    void close() throws IOException {
        listener.close();
    }

    private ApiServerClient client(String server, Map<String, String> environment) throws IOException {
        Path config = Files.writeString(directory.resolve("config"), """
                clusters: [{ name: c, cluster: { server: "%s" } }]
                contexts: [{ name: x, context: { cluster: c } }]
                current-context: x
                """.formatted(server));
        return new ApiServerClient(Kubeconfig.read(List.of(config), environment));
    }

    /** Each byte comes well within the limit of a read, and the whole answer never. */
    @ParameterizedTest
    @CsvSource(
            ignoreLeadingAndTrailingWhitespace = false,
            value = {
                "http,'HTTP/1.1 200 OK\r\nHeader: '",
                "http,'HTTP/1.1 200 OK\r\nContent-Length: 9000000\r\n\r\n'",
                "http,'HTTP/1.1 500 No\r\nTransfer-Encoding: chunked\r\n\r\n900000\r\n'",
                "https,'\026\003\003\077\177'"
            })
    void drippingAnswerIsGivenUpAndItsConnectionClosed(String scheme, String start) throws Exception {
        BackgroundTask<Boolean> closedByClient = BackgroundTask.start("test", () -> {
            try (Socket socket = listener.accept()) {
                OutputStream out = socket.getOutputStream();
                out.write(start.getBytes(US_ASCII));
                for (int i = 0; i < 15_000; i++) {
                    out.write('x');
                    Thread.sleep(20);
                }
                return false;
            } catch (IOException e) {
                return true;
            }
        });
        ApiServerClient client = client(scheme + "://127.0.0.1:" + listener.getLocalPort(), Map.of());
        // a request that times out before it has connected would leave nothing to close
        assertThatThrownBy(() -> client.send("GET", "/", null, 4000))
                .hasMessageContaining("did not answer within 4000 ms");
        assertThat(closedByClient.get()).isTrue();
    }

    @Test
    void requestGoesThroughTheProxyOfTheEnvironment() throws Exception {
        BackgroundTask<String> request = BackgroundTask.start("test", () -> {
            try (Socket socket = listener.accept()) {
                String line = new BufferedReader(new InputStreamReader(socket.getInputStream(), US_ASCII)).readLine();
                socket.getOutputStream().write("HTTP/1.1 502 No\r\nContent-Length: 0\r\n\r\n".getBytes(US_ASCII));
                return line;
            }
        });
        String proxy = "127.0.0.1:" + listener.getLocalPort();
        ApiServerClient client = client("https://api.invalid:6443", Map.of("HTTPS_PROXY", proxy));
        assertThatThrownBy(() -> client.send("GET", "/", null, 300_000))
                .hasMessageContaining("through the proxy " + proxy);
        assertThat(request.get()).isEqualTo("CONNECT api.invalid:6443 HTTP/1.1");
    }
}
