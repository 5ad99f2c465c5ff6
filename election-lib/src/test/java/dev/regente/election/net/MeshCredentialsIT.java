package dev.regente.election.net;

import static dev.regente.election.net.FrameFormat.CONTROL;
import static dev.regente.election.net.ScriptedPeer.CLOSED;
import static dev.regente.support.Await.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.election.kernel.NodeId;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Connections and admin requests with keys and certificates, and the reloading of their files. */
class MeshCredentialsIT extends MeshFixture {
    private static final Duration DAY = Duration.ofDays(1);

    @TempDir
    Path directory;

    private Authority authority;
    private Mesh third;

    @AfterEach
    void stopThird() throws Exception {
        if (third != null) {
            run(third::abandon);
        }
    }

    private SharedKeyFile key() throws CredentialException {
        SharedKeyFile key = new SharedKeyFile(directory.resolve("key"));
        if (!Files.exists(key.file())) {
            key.create();
        }
        return key;
    }

    private TlsFiles certificate(int id, Duration validFor) throws Exception {
        if (authority == null) {
            authority = new Authority("ca");
        }
        return authority.write(directory, "n" + id, "regente://toys/" + id, validFor);
    }

    private CredentialSource credentialsOf(int id, String kind) throws Exception {
        return kind.equals("key") ? key() : certificate(id, DAY);
    }

    private void start(CredentialSource own) throws Exception {
        credentials = Optional.of(own);
        start();
    }

    private MeshConfig clientConfig(String cluster, NodeId id, CredentialSource source) {
        Address here = new Address("127.0.0.1", mesh.port());
        return new MeshConfig(
                cluster,
                id,
                here,
                Map.of(N2, here),
                KNOWN_DISK,
                1,
                Map.of(),
                "",
                channels,
                false,
                Optional.of(source),
                mesh.config.times());
    }

    /** Creates node 3, which does not dial yet. */
    private void openThird(CredentialSource source) throws Exception {
        Mesh.Listener listener = new Mesh.Listener() {
            @Override
            public void onLinkUp(NodeId peer, String profile) {}

            @Override
            public void onLinkDown(NodeId peer) {}
        };
        third = ask(() -> new Mesh(loop, clientConfig("toys", N3, source), new SplittableRandom(1), listener));
        third.open(false);
    }

    private void connectThird(String kind) throws Exception {
        start(credentialsOf(2, kind));
        openThird(credentialsOf(3, kind));
        run(third::start);
        await(() -> ask(() -> third.isConnected(N2)));
    }

    /** Sends a request from node 3, and returns the answer or the reason for its absence. */
    private String request() throws Exception {
        CompletableFuture<String> result = new CompletableFuture<>();
        run(() -> third.ask(N2, third.config.bind(), "list", result::complete, why -> result.complete(why.reason())));
        return result.get();
    }

    /** Does the periodic check of the files, and waits for its outcome. */
    private void checkFiles(int times) throws Exception {
        for (int i = 0; i < times; i++) {
            run(mesh.keyring::checkExpiryAndFileChanges);
            CompletableFuture.runAsync(() -> {}, task -> mesh.keyring.thread().execute(task, failure -> {}))
                    .get();
            run(() -> {});
        }
    }

    @ParameterizedTest
    @CsvSource({"key, somebody", "certificate, the certificate of [n3]"})
    void nodeLearnsWhoAsks(String kind, String who) throws Exception {
        start(credentialsOf(2, kind));
        openThird(credentialsOf(3, kind));

        assertThat(request()).isEqualTo("list!");

        assertThat(lastAsker).hasToString(who + " at 127.0.0.1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"key", "certificate"})
    void burstOfMessagesArrivesInOrder(String kind) throws Exception {
        connectThird(kind);
        List<String> expected = new ArrayList<>(events);

        run(() -> {
            for (int size : List.of(FrameFormat.MAX_FRAME - 1, 101, 70_000, 16_384, 102)) {
                third.send(N2, 1, new byte[size]);
                expected.add("n3 says " + size + " bytes");
            }
        });

        await(() -> events.size() == expected.size());
        assertThat(events).isEqualTo(expected);
        run(() -> third.close(() -> {}));
        await(() -> events.contains("down n3"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void greetingOrRequestWithoutTheKeyIsRefused(boolean greets) throws Exception {
        start(key());

        ScriptedPeer caller =
                greets ? greet(KNOWN_DISK, 1) : call().send(CONTROL, ControlFrames.encodeAdminRequest("toys", "list"));

        assertThat(caller.next()).startsWith("refused: n2 requires the shared key");
        assertThat(caller.next()).isEqualTo(CLOSED);
        assertThat(events).isEmpty();
        assertThat(lastAsker).isNull();
    }

    @Test
    void cloneThatIsReportedBeforeTheAuthenticationIsNotBelieved() throws Exception {
        start(key());

        keep(node1.accept()).send(CONTROL, ControlFrames.encodeRefusal(CLONE.formatted(N2)));

        keep(node1.accept());
        assertThat(events).isEmpty();
    }

    @Test
    void plaintextCallerOfATlsNodeIsToldWhy() throws Exception {
        start(certificate(2, DAY));

        assertThat(greet(KNOWN_DISK, 1).next()).startsWith("refused: n2 uses TLS, but the other side does not");
    }

    @Test
    void callerWithABrokenTlsHandshakeGetsAnAlertAndIsDisconnected() throws Exception {
        start(certificate(2, DAY));
        ScriptedPeer caller = call();
        byte[] emptyClientHello = {22, 3, 3, 0, 4, 1, 0, 0, 0};
        byte alert = 21;

        caller.channel.write(ByteBuffer.wrap(emptyClientHello));

        assertThat(Channels.newInputStream(caller.channel).readAllBytes()).startsWith(alert);
    }

    @Test
    void peerThatHangsUpDuringTheTlsHandshakeIsDialledAgain() throws Exception {
        start(certificate(2, DAY));

        keep(node1.accept()).channel.shutdownOutput();

        keep(node1.accept());
        assertThat(ask(mesh::describeLinks).get(N1)).contains("does it speak TLS?");
    }

    @Test
    void certificateOfAnotherClusterIsRefused() throws Exception {
        start(certificate(2, DAY));
        Credentials foreign =
                authority.write(directory, "other", "regente://tools/3", DAY).load("tools", N3);
        try (TlsChannel channel = new TlsChannel(call().channel, ((TlsIdentity) foreign).createEngine(true))) {
            assertThat(channel.continueHandshake()).isEqualTo(TlsChannel.Progress.DONE);

            assertThat(new String(Channels.newInputStream(channel).readNBytes(60), UTF_8))
                    .contains("its certificate names no node");
        }
    }

    @Test
    void filesAreCheckedEverySecondTimeAndReadOnlyIfTheyHaveChanged() throws Exception {
        start(key());
        Credentials first = mesh.keyring.current();
        checkFiles(2);
        assertThat(mesh.keyring.current()).isSameAs(first);

        key().add();
        checkFiles(1);
        assertThat(mesh.keyring.current()).isSameAs(first);
        checkFiles(1);
        Credentials second = mesh.keyring.current();
        assertThat(((SharedKeys) second).keyNames()).hasSize(2);

        checkFiles(2);
        assertThat(mesh.keyring.current()).isSameAs(second);
    }

    @Test
    void connectionOutlastsAMissingFileAndANewKeyButNotTheLossOfItsKey() throws Exception {
        connectThird("key");
        SharedKeyFile key = key();
        Path away = Files.move(key.file(), directory.resolve("away"));
        checkFiles(2);
        Files.move(away, key.file());
        key.add();
        checkFiles(2);
        assertThat(events).containsExactly("up n3 ");

        Files.write(key.file(), Files.readAllLines(key.file()).subList(0, 1));
        checkFiles(2);

        assertThat(events).containsExactly("up n3 ", "down n3");
    }

    @Test
    void connectionOutlastsARenewalButNotAChangeOfTheAuthority() throws Exception {
        connectThird("certificate");
        Instant first = mesh.certificateExpiry().orElseThrow();

        // The added lines change the size, for file systems whose times are coarse.
        Path renewed = certificate(2, DAY.multipliedBy(20)).certificate();
        Files.writeString(renewed, Files.readString(renewed) + "\n".repeat(20));
        checkFiles(2);
        assertThat(mesh.certificateExpiry().orElseThrow()).isAfter(first.plus(DAY));
        assertThat(events).containsExactly("up n3 ");

        authority = new Authority("next");
        Files.write(
                directory.resolve("ca.pem"),
                Files.readAllBytes(certificate(2, DAY).authority()));
        checkFiles(2);
        assertThat(events).containsExactly("up n3 ", "down n3");
        assertThat(request()).contains("authority");
    }

    @Test
    void keyHasNoExpiryAndAMissingOneFailsTheCheck() throws Exception {
        start(key());
        assertThat(mesh.certificateExpiry()).isEmpty();
        Mesh.checkMemberList(mesh.config);

        assertThatThrownBy(
                        () -> Mesh.checkMemberList(mesh.config.withKey(new SharedKeyFile(directory.resolve("lost")))))
                .isInstanceOf(MeshException.class)
                .hasMessageContaining("lost");
    }

    @ParameterizedTest
    @CsvSource({"key, list!", "lost, lost", "other, it refused"})
    void adminClientGetsTheAnswerOrTheReason(String file, String expected) throws Exception {
        start(key());
        new SharedKeyFile(directory.resolve("other")).create();
        MeshConfig client = clientConfig("toys", AdminRequest.ASKER, new SharedKeyFile(directory.resolve(file)));
        AtomicReference<String> result = new AtomicReference<>();

        // The client has a fixed time limit, which a busy machine can miss.
        await(() -> {
            try {
                result.set(AdminRequest.send(client, "list"));
            } catch (MeshException e) {
                result.set(e.getMessage());
            }
            return !result.get().startsWith("no answer within");
        });

        assertThat(result.get()).contains(expected);
    }
}
