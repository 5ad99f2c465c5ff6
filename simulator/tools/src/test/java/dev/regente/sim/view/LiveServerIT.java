package dev.regente.sim.view;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.regente.sim.files.RunFiles;
import dev.regente.sim.files.ScenarioSource;
import dev.regente.sim.replay.Replay;
import dev.regente.sim.run.RunFile;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Access control and responses of the live server, over a real socket. */
class LiveServerIT {
    private static final ObjectMapper JSON = new ObjectMapper();

    @TempDir
    Path folder;

    private LiveServer server;
    private URI url;
    private String token;

    @BeforeEach
    void open() throws IOException {
        server = new LiveServer(
                ScenarioSource.find("heartbeats").scenario(List.of()), 30_000_000, 0, folder.resolve("saved"));
        url = URI.create(server.url());
        token = url.getQuery().substring("token=".length());
    }

    @AfterEach
    void close() {
        server.close();
    }

    /** Sends a request with these header lines and returns the whole response. */
    private String request(String method, String path, String body, String... headers) throws IOException {
        byte[] content = body.getBytes(StandardCharsets.UTF_8);
        StringBuilder head = new StringBuilder(method + " " + path + " HTTP/1.1\r\nConnection: close\r\n");
        for (String header : headers) {
            head.append(header).append("\r\n");
        }
        head.append("Content-Length: ").append(content.length).append("\r\n\r\n");
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), url.getPort())) {
            socket.setSoTimeout(300_000);
            socket.getOutputStream().write(head.toString().getBytes(StandardCharsets.US_ASCII));
            socket.getOutputStream().write(content);
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private String hostHeader() {
        return "Host: 127.0.0.1:" + url.getPort();
    }

    private String tokenHeader() {
        return "X-Regente-Token: " + token;
    }

    private JsonNode act(String body) throws IOException {
        String answer =
                request("POST", "/do", body, hostHeader(), tokenHeader(), "Origin: http://127.0.0.1:" + url.getPort());
        assertThat(answer).startsWith("HTTP/1.1 200");
        return JSON.readTree(answer.substring(answer.indexOf("\r\n\r\n") + 4));
    }

    @Test
    void requestsWithoutTheTokenAreRejected() throws IOException {
        assertThat(request("GET", "/?token=" + token, "", hostHeader()))
                .startsWith("HTTP/1.1 200")
                .contains("<title>heartbeats");
        assertThat(request("GET", "/", "", hostHeader())).startsWith("HTTP/1.1 403");
        assertThat(request("GET", "/?token=" + "0".repeat(32), "", hostHeader()))
                .startsWith("HTTP/1.1 403");
        assertThat(request("GET", "/run", "", hostHeader()))
                .startsWith("HTTP/1.1 403")
                .doesNotContain(token);
        assertThat(request("GET", "/run?token=" + token, "", hostHeader())).startsWith("HTTP/1.1 403");
        assertThat(request("POST", "/do", "{\"do\":\"next\"}", hostHeader())).startsWith("HTTP/1.1 403");
        assertThat(request("GET", "/run", "", hostHeader(), tokenHeader()))
                .startsWith("HTTP/1.1 200")
                .contains("regente-trace");
    }

    @Test
    void foreignHostsAndOriginsAreRejected() throws IOException {
        assertThat(request("GET", "/run", "", "Host: evil.example:" + url.getPort(), tokenHeader()))
                .startsWith("HTTP/1.1 403");
        assertThat(request(
                        "POST", "/do", "{\"do\":\"next\"}", hostHeader(), tokenHeader(), "Origin: http://evil.example"))
                .startsWith("HTTP/1.1 403");
        assertThat(request("POST", "/do", "{\"do\":\"next\"}", hostHeader(), tokenHeader(), "Origin: null"))
                .startsWith("HTTP/1.1 403");
        assertThat(InetAddress.getByName(url.getHost()).isLoopbackAddress()).isTrue();
    }

    @Test
    void invalidRequestsAreRejectedAndChangeNothing() throws IOException {
        String before = request("GET", "/run", "", hostHeader(), tokenHeader());
        assertThat(request("POST", "/do", "no json", hostHeader(), tokenHeader()))
                .startsWith("HTTP/1.1 400");
        assertThat(request("POST", "/do", "{\"do\":\"burn\"}", hostHeader(), tokenHeader()))
                .startsWith("HTTP/1.1 400");
        assertThat(request("POST", "/do", "{\"do\":\"crash\",\"what\":99}", hostHeader(), tokenHeader()))
                .contains("there is no node 99");
        assertThat(request("POST", "/do", "{\"do\":\"" + "x".repeat(70_000) + "\"}", hostHeader(), tokenHeader()))
                .startsWith("HTTP/1.1 400");
        assertThat(request("GET", "/other", "", hostHeader(), tokenHeader())).startsWith("HTTP/1.1 404");
        assertThat(body(request("GET", "/run", "", hostHeader(), tokenHeader())))
                .isEqualTo(body(before));
    }

    /** After an undo, the same id can mean another event: a client with an older state must not choose by it. */
    @Test
    void moveBasedOnAnOldStateIsRejected() throws IOException {
        long seen = JSON.readTree(body(request("GET", "/run", "", hostHeader(), tokenHeader())))
                .get("version")
                .asLong();
        act("{\"do\":\"crash\",\"what\":2,\"version\":" + seen + "}");
        String late = request(
                "POST", "/do", "{\"do\":\"crash\",\"what\":1,\"version\":" + seen + "}", hostHeader(), tokenHeader());
        assertThat(late).startsWith("HTTP/1.1 409").contains("another window");
        JsonNode now = JSON.readTree(body(request("GET", "/run", "", hostHeader(), tokenHeader())));
        assertThat(now.get("nodes").get(0).get("up").asBoolean()).isTrue();
        assertThat(now.get("moves").asInt()).isEqualTo(1);
        assertThat(act("{\"do\":\"crash\",\"what\":1,\"version\":" + now.get("version") + "}")
                        .get("moves")
                        .asInt())
                .isEqualTo(2);
    }

    @Test
    void failureToSaveIsReported() throws IOException {
        Files.writeString(folder.resolve("saved"), "a file where the directory should be");
        assertThat(request("POST", "/do", "{\"do\":\"save\"}", hostHeader(), tokenHeader()))
                .startsWith("HTTP/1.1 500")
                .contains("not saved: ", "saved");
    }

    private static String body(String answer) {
        return answer.substring(answer.indexOf("\r\n\r\n"));
    }

    /** Even if a request passes no time, and if nothing is due for long. */
    @Test
    void passingTimeReachesTheEndOfTheRun() throws IOException {
        long last = JSON.readTree(body(request("GET", "/run", "", hostHeader(), tokenHeader())))
                .get("now")
                .asLong();
        JsonNode state = act("{\"do\":\"pass\",\"what\":0}");
        for (int i = 0; i < 3; i++) {
            assertThat(state.get("over").asBoolean()).isFalse();
            assertThat(state.get("now").asLong()).isGreaterThanOrEqualTo(last);
            last = state.get("now").asLong();
            String before = state.get("trace").asText();
            state = act("{\"do\":\"pass\",\"what\":0}");
            assertThat(state.get("trace").asText().length()).isGreaterThan(before.length());
        }
        state = act("{\"do\":\"pass\",\"what\":3600000}");
        assertThat(state.get("over").asBoolean()).isTrue();
        assertThat(act("{\"do\":\"next\",\"what\":1}").get("trace")).isEqualTo(state.get("trace"));
    }

    @Test
    void movesTakeEffectAndTheSavedRunReplaysIdentically() throws IOException {
        JsonNode crashed = act("{\"do\":\"crash\",\"what\":2}");
        assertThat(crashed.get("nodes").get(1).get("up").asBoolean()).isFalse();
        assertThat(crashed.get("moves").asInt()).isEqualTo(1);
        assertThat(act("{\"do\":\"undo\"}").get("nodes").get(1).get("up").asBoolean())
                .isTrue();
        act("{\"do\":\"crash\",\"what\":2}");
        act("{\"do\":\"pass\",\"what\":500}");
        act("{\"do\":\"restart\",\"what\":2}");
        Path saved = Path.of(act("{\"do\":\"save\"}").get("saved").asText());
        assertThat(saved.getParent()).isEqualTo(folder.resolve("saved"));
        RunFile file = RunFiles.load(saved);
        assertThat(file.moves()).hasSize(2);
        assertThat(Replay.replayAndCompare(file, line -> {}).differences()).isEmpty();
    }
}
