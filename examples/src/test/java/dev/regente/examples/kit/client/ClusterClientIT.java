package dev.regente.examples.kit.client;

import static dev.regente.examples.kit.Replies.OK;
import static dev.regente.examples.kit.Replies.refused;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.examples.kit.HostPort;
import dev.regente.examples.kit.Line;
import dev.regente.examples.kit.server.LineServer;
import dev.regente.examples.kit.server.Service;
import dev.regente.examples.kit.server.Session;
import dev.regente.examples.kit.server.Sql;
import dev.regente.examples.kit.server.TestCluster;
import dev.regente.kit.FreePorts;
import dev.regente.support.ClusterTimes;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.SocketFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A client finds the active node through any node, and follows it. */
class ClusterClientIT {
    @TempDir
    Path dir;

    /** A service that only knows whether the client has logged in. */
    private static final class LoginService implements Service {
        @Override
        public void prepareDatabase(Sql db) {
            // nothing to make
        }

        @Override
        public Session newSession() {
            return new Session() {
                private boolean in;

                @Override
                public Line answer(Line request) {
                    in |= request.verb().equals("LOGIN");
                    return in ? Line.ok(request.verb()) : Line.of("ERRO", "401", "who are you?");
                }

                @Override
                public boolean isLoggedIn() {
                    return in;
                }
            };
        }
    }

    private static ClusterClient client(HostPort only) {
        return new ClusterClient(
                List.of(only), Duration.ofSeconds(60), SocketFactory.getDefault(), ClientCallbacks.NONE);
    }

    private TestCluster.Setup setup(LineServer.Limits limits, ClusterTimes times) {
        return new TestCluster.Setup(dir.resolve("door.db").toString(), limits, times);
    }

    @Test
    void clientFindsActiveNodeAndFollowsFailOver() throws Exception {
        try (TestCluster cluster = new TestCluster(
                "door", dir, setup(LineServer.Limits.DEFAULT, ClusterTimes.LONG), 3, node -> new LoginService())) {
            int active = cluster.awaitActive();
            int other = active == 1 ? 2 : 1;
            try (ClusterClient client = client(cluster.address(other))) {
                assertThat(client.call("HELLO")).is(refused("401"));
                assertThat(client.login("LOGIN", "ana")).is(OK);
                assertThat(client.call("HELLO")).isEqualTo(Line.ok("HELLO"));
                assertThat(client.currentNode()).isEqualTo(cluster.address(active));
                cluster.stop(active);
                assertThat(client.call("HELLO")).as("logged in again by itself").isEqualTo(Line.ok("HELLO"));
                assertThat(client.currentNode()).isNotEqualTo(cluster.address(active));
                client.logout();
                cluster.start(active);
                cluster.stop(cluster.awaitActive());
                assertThat(client.call("HELLO")).is(refused("401"));
            }
        }
    }

    @Test
    void idleClientMustLogInAgain() throws IOException {
        LineServer.Limits shortLimits = new LineServer.Limits(100, Duration.ofMillis(500), Duration.ofSeconds(30));
        try (TestCluster cluster = new TestCluster(
                        "door", dir, setup(shortLimits, ClusterTimes.ENDLESS), 1, node -> new LoginService());
                ClusterClient client = client(cluster.address(1))) {
            assertThat(client.login("LOGIN", "ana")).is(OK);
            HostPort active = client.currentNode();
            long end = System.nanoTime() + Duration.ofMinutes(5).toNanos();
            Line reply = Line.ok();
            while (reply.isOk() && System.nanoTime() - end < 0) {
                try (LineConnection witness = new LineConnection(active)) {
                    assertThat(witness.receive()).is(refused("408")); // and the client was silent for longer
                }
                reply = client.call("HELLO");
            }
            assertThat(reply).is(refused("401"));
        }
    }

    @Test
    void missingActiveNodeIsReported() throws IOException {
        HostPort nobody = new HostPort("127.0.0.1", FreePorts.find(1).get(0));
        try (ClusterClient client = new ClusterClient(
                List.of(nobody), Duration.ofMillis(300), SocketFactory.getDefault(), ClientCallbacks.NONE)) {
            assertThatThrownBy(() -> client.call("HELLO"))
                    .isInstanceOf(IOException.class)
                    .hasMessageStartingWith("no active node among [" + nobody + "]");
        }
    }

    /** If a node becomes active between the login and the request, it must not get the request without the login. */
    @Test
    void loginRefusedByInactiveNodeIsRetried() throws Exception {
        List<String> requests = new CopyOnWriteArrayList<>();
        try (ServerSocket socket = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            Thread node = new Thread(() -> runFakeNode(socket, requests));
            node.setDaemon(true);
            node.start();
            HostPort address = new HostPort("127.0.0.1", socket.getLocalPort());
            try (ClusterClient client = client(address)) {
                assertThat(client.login("LOGIN", "ana")).is(OK);
                assertThat(client.call("HELLO")).isEqualTo(Line.ok("HELLO"));
            }
        }
        assertThat(requests).containsExactly("LOGIN", "HELLO", "LOGIN", "LOGIN", "HELLO");
    }

    /** Closes the connection at the first HELLO, and refuses the next login like a node that is not active yet. */
    private static void runFakeNode(ServerSocket socket, List<String> requests) {
        try {
            while (true) {
                try (Socket caller = socket.accept();
                        BufferedReader in = new BufferedReader(
                                new InputStreamReader(caller.getInputStream(), StandardCharsets.UTF_8));
                        PrintStream out = new PrintStream(caller.getOutputStream(), true, StandardCharsets.UTF_8)) {
                    boolean known = false;
                    for (String text = in.readLine(); text != null; text = in.readLine()) {
                        String verb = text.contains("LOGIN") ? "LOGIN" : text.contains("NOS") ? "NOS" : "HELLO";
                        if (!verb.equals("NOS")) {
                            requests.add(verb);
                        }
                        if (requests.size() == 2 && verb.equals("HELLO")) {
                            break;
                        }
                        boolean early = verb.equals("LOGIN") && requests.size() == 3;
                        known |= verb.equals("LOGIN") && !early;
                        out.println(
                                early
                                        ? "[\"ERRO\",\"503\",\"not yet\"]"
                                        : verb.equals("HELLO") && !known
                                                ? "[\"ERRO\",\"401\",\"who are you?\"]"
                                                : "[\"OK\",\"" + verb + "\"]");
                    }
                }
            }
        } catch (IOException e) {
            // the test is over
        }
    }
}
