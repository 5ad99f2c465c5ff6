package dev.regente.election.net;

import static dev.regente.election.net.FrameFormat.CONTROL;
import static dev.regente.election.net.ScriptedPeer.CLOSED;
import static dev.regente.support.Await.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The promises of the transport, against peers that are silent, slow, wrong or restarting. */
class MeshIT extends MeshFixture {
    @Test
    void peerThatAcceptsAndStaysSilentIsDialledAgain() throws Exception {
        start(new MeshConfig.Times(SOON, NEVER, NEVER));

        ScriptedPeer silent = keep(node1.accept());

        assertThat(silent.next().equals("greeting") ? silent.next() : CLOSED).isEqualTo(CLOSED);
        keep(node1.accept());
        assertThat(ask(mesh::describeLinks).get(N1)).startsWith("no answer in time");
        assertThat(events).isEmpty();
    }

    @Test
    void callerThatSendsHalfAFrameIsDisconnected() throws Exception {
        start(new MeshConfig.Times(SOON, NEVER, NEVER));
        ScriptedPeer slow = call();

        slow.channel.write(ByteBuffer.allocate(1));

        assertThat(slow.next()).isEqualTo(CLOSED);
    }

    @Test
    void greetingThatArrivesByteByByteIsAccepted() throws Exception {
        start();
        ScriptedPeer slow = call();
        ByteArrayOutputStream frame = new ByteArrayOutputStream();
        FrameFormat.Queue queue = new FrameFormat.Queue(FrameFormat.MAX_FRAME);
        assertThat(queue.add(CONTROL, greeting(N3, KNOWN_DISK, 1)) && queue.drainTo(Channels.newChannel(frame)))
                .isTrue();

        for (byte each : frame.toByteArray()) {
            slow.channel.write(ByteBuffer.wrap(new byte[] {each}));
            run(() -> {});
        }

        assertThat(slow.catchUp()).containsExactly("greeting");
    }

    @Test
    void lostConnectionIsReportedAndDialledAgain() throws Exception {
        start();
        acceptGreeting().send(CONTROL, greeting(N1, KNOWN_DISK, 1)).close();
        ScriptedPeer second = acceptGreeting().send(CONTROL, greeting(N1, KNOWN_DISK, 2));
        second.catchUp();

        run(() -> mesh.disconnect(N1, "a test"));

        assertThat(second.next()).isEqualTo(CLOSED);
        acceptGreeting();
        assertThat(events).containsExactly("up n1 process 1", "down n1", "up n1 process 2", "down n1");
        assertThat(ask(mesh::describeLinks)).containsEntry(N1, "a test");
    }

    @Test
    void meshKnowsItsPeerWhileItIsConnected() throws Exception {
        start();
        Supplier<List<Object>> facts = () -> List.of(
                mesh.isConnected(N3),
                mesh.hasChannel(N3, "chat"),
                mesh.hasChannel(N3, "news"),
                mesh.getPeerDirectoryId(N3),
                mesh.getPeerSessionId(N3),
                mesh.send(N3, 1, new byte[1]),
                mesh.sendLowPriority(N3, 1, new byte[1]));
        assertThat(ask(facts)).containsExactly(false, false, false, 0L, 0L, false, false);

        connect(KNOWN_DISK, 5);

        assertThat(ask(facts)).containsExactly(true, true, false, KNOWN_DISK, 5L, true, true);
        assertThat(ask(mesh::describeLinks)).containsEntry(N3, Mesh.CONNECTED);
    }

    @Test
    void restartedPeerIsNotTakenForACloneByALateAnswerOfItsDeadProcess() throws Exception {
        start();
        ScriptedPeer dead = connect(KNOWN_DISK, 1);
        assertThat(greet(KNOWN_DISK, 2).next()).isEqualTo(CLOSED);
        answerProbe(dead);

        assertThat(greet(KNOWN_DISK, 2).next()).isEqualTo(CLOSED);

        dead.close();
        await(() -> events.contains("down n3"));
        connect(KNOWN_DISK, 2);
    }

    @Test
    void restartedPeerReplacesAProcessThatDoesNotAnswer() throws Exception {
        start(new MeshConfig.Times(NEVER, SOON, NEVER));
        connect(KNOWN_DISK, 1);

        assertThat(greet(KNOWN_DISK, 2).next()).isEqualTo(CLOSED);

        await(() -> events.contains("down n3"));
        assertThat(ask(mesh::describeLinks)).containsEntry(N3, "no answer");
        connect(KNOWN_DISK, 2);
    }

    @Test
    void cloneIsRefusedOnceTheOriginalHasAnsweredTwice() throws Exception {
        start();
        ScriptedPeer original = connect(KNOWN_DISK, 1);
        for (int i = 0; i < 2; i++) {
            assertThat(greet(KNOWN_DISK, 2).next()).isEqualTo(CLOSED);
            answerProbe(original);
        }

        assertThat(greet(KNOWN_DISK, 2).next()).isEqualTo("refused: " + CLONE.formatted(N3));
        assertThat(greet(KNOWN_DISK, 3).next())
                .as("a process that came after the answers")
                .isEqualTo(CLOSED);
        assertThat(events).containsExactly("up n3 process 1");
    }

    @Test
    void onlyTheRefusalOfACloneIsReportedAsOne() throws Exception {
        start();

        acceptGreeting().send(CONTROL, ControlFrames.encodeRefusal("not today"));
        ScriptedPeer second = acceptGreeting();
        assertThat(ask(mesh::describeLinks)).containsEntry(N1, "it refused: not today");
        assertThat(events).isEmpty();

        second.send(CONTROL, ControlFrames.encodeRefusal(CLONE.formatted(N2)));
        acceptGreeting();
        assertThat(events).containsExactly("clone, says n1");
    }

    @Test
    void newConnectionOfTheSameProcessReplacesTheOldOne() throws Exception {
        start();
        ScriptedPeer old = connect(KNOWN_DISK, 1);

        connect(KNOWN_DISK, 1);

        assertThat(old.next()).isEqualTo(CLOSED);
        assertThat(events).containsExactly("up n3 process 1", "down n3", "up n3 process 1");
    }

    @Test
    void knownDiskDisplacesAnUnknownOneAndNotTheOtherWayRound() throws Exception {
        start();
        ScriptedPeer stranger = connect(OTHER_DISK, 1);
        assertThat(ask(mesh::describeLinks).get(N3)).contains("unknown disk");

        ScriptedPeer owner = connect(KNOWN_DISK, 2);

        assertThat(stranger.next()).startsWith("refused: another process is connected as n3");
        assertThat(stranger.next()).isEqualTo(CLOSED);
        assertThat(greet(OTHER_DISK, 1).next()).isEqualTo(CLOSED);
        assertThat(owner.catchUp()).containsExactly("probe");
        assertThat(events).containsExactly("up n3 process 1", "down n3", "up n3 process 2");
    }

    @ParameterizedTest
    @CsvSource({
        "nothing, 3, false",
        "nothing, 4, true",
        "message, 1, false",
        "message, 2, true",
        "low priority, 2, true"
    })
    void silentPeerIsProbedSoonerIfItOwesAnAnswer(String sent, int ticks, boolean isProbed) throws Exception {
        start();
        ScriptedPeer peer = connect(KNOWN_DISK, 1);
        if (!sent.equals("nothing")) {
            assertThat(ask(() -> sent.equals("message")
                            ? mesh.send(N3, 1, new byte[1])
                            : mesh.sendLowPriority(N3, 1, new byte[1])))
                    .isTrue();
        }

        tick(ticks, NEVER);

        assertThat(peer.catchUp().contains("probe")).isEqualTo(isProbed);
    }

    @Test
    void onlyOneProbeIsUnderWay() throws Exception {
        start();
        ScriptedPeer peer = connect(KNOWN_DISK, 1);

        tick(20, NEVER);
        assertThat(peer.catchUp()).containsExactly("probe");
        tick(20, SOON);

        assertThat(List.of(peer.next(), peer.next())).containsExactly("probe", CLOSED);
    }

    @Test
    void peerThatReadsLateGetsAllThatWasNotDropped() throws Exception {
        start();
        ScriptedPeer peer = connect(KNOWN_DISK, 1);
        byte[] large = new byte[FrameFormat.MAX_FRAME - 1];

        long queued = ask(() ->
                LongStream.range(0, 20).filter(i -> mesh.send(N3, 1, large)).count());

        assertThat(queued).isBetween(7L, 8L);
        for (int i = 0; i < queued; i++) {
            assertThat(peer.next()).isEqualTo(large.length + " bytes");
        }
        assertThat(ask(() -> mesh.send(N3, 1, new byte[FrameFormat.MAX_FRAME]))).isFalse();
        assertThat(peer.send(1, large).catchUp()).isEmpty();
        assertThat(events).endsWith("n3 says " + large.length + " bytes");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "early message",
                "early probe",
                "second greeting",
                "late request",
                "unasked answer",
                "long answer",
                "bad message"
            })
    void frameThatBreaksTheProtocolEndsItsConnection(String mistake) throws Exception {
        start();
        ScriptedPeer peer = mistake.startsWith("early") ? call() : connect(KNOWN_DISK, 1);

        switch (mistake) {
            case "early message" -> peer.send(1, new byte[1]);
            case "early probe" -> peer.sendControl(ControlFrames.PROBE);
            case "second greeting" -> peer.send(CONTROL, greeting(N3, KNOWN_DISK, 1));
            case "late request" -> peer.send(CONTROL, ControlFrames.encodeAdminRequest("toys", "list"));
            case "unasked answer" -> peer.send(CONTROL, ControlFrames.encodeAdminAnswer("done"));
            case "long answer" -> peer.send(CONTROL, new byte[] {ControlFrames.PROBE_ANSWER, 0});
            default -> peer.send(1, new byte[0]);
        }

        assertThat(peer.next()).isEqualTo(CLOSED);
        assertThat(events).noneMatch(event -> event.contains("says"));
        connect(KNOWN_DISK, 1);
    }

    @Test
    void adminRequestGetsOneAnswerFromItsOwnCluster() throws Exception {
        start();

        ScriptedPeer own = call().send(CONTROL, ControlFrames.encodeAdminRequest("toys", "list"));
        ScriptedPeer other = call().send(CONTROL, ControlFrames.encodeAdminRequest("tools", "list"));

        assertThat(List.of(own.next(), own.next())).containsExactly("answer: list!", CLOSED);
        assertThat(other.next()).startsWith("refused: ").contains("toys", "tools");
    }

    @Test
    void oldestSilentCallerMakesRoomAndPeersStay() throws Exception {
        start();
        ScriptedPeer peer = connect(KNOWN_DISK, 1);
        ScriptedPeer oldest = call();
        ScriptedPeer second = call();

        for (int i = 0; i < ConnectionAcceptor.EXTRA_HALF_OPEN_PER_ADDRESS + 1; i++) {
            call();
        }

        assertThat(oldest.next()).isEqualTo(CLOSED);
        assertThat(peer.catchUp()).isEmpty();
        assertThat(second.send(CONTROL, ControlFrames.encodeAdminRequest("toys", "list"))
                        .next())
                .isEqualTo("answer: list!");
    }

    @Test
    void closeSendsTheQueuedMessagesAndDoesNotWaitForEver() throws Exception {
        start();
        ScriptedPeer peer = connect(KNOWN_DISK, 1);
        CompletableFuture<Void> closed = new CompletableFuture<>();

        run(() -> {
            mesh.sendLowPriority(N3, 1, "so long".getBytes(UTF_8));
            mesh.send(N3, 1, "bye".getBytes(UTF_8));
            mesh.close(() -> closed.complete(null));
        });

        closed.get();
        assertThat(List.of(peer.next(), peer.next())).containsExactlyInAnyOrder("so long", "bye");
        assertThat(peer.next()).isEqualTo(CLOSED);
        assertThat(ask(() -> mesh.isConnected(N3))).isFalse();
        assertThat(events).containsExactly("up n3 process 1");
    }

    @Test
    void abandonClosesTheSocketsWithoutCallingTheListener() throws Exception {
        start();
        ScriptedPeer peer = connect(KNOWN_DISK, 1);

        run(mesh::abandon);

        assertThat(peer.next()).isEqualTo(CLOSED);
        assertThat(events).containsExactly("up n3 process 1");
    }

    @Test
    void isolationClosesConnectionsAndLetsCallersWait() throws Exception {
        start();
        ScriptedPeer peer = connect(KNOWN_DISK, 1);

        run(() -> mesh.setIsolated(true));
        assertThat(peer.next()).isEqualTo(CLOSED);
        ScriptedPeer waiting = greet(KNOWN_DISK, 2);
        assertThat(ask(() -> mesh.links().size())).isZero();

        run(() -> mesh.setIsolated(false));
        assertThat(waiting.next()).isEqualTo("greeting");
    }

    @Test
    void portInUseAndChangesWithoutAKeyAreRefused() throws Exception {
        start();

        Mesh.checkMemberList(mesh.config);
        assertThatThrownBy(() -> Mesh.checkMemberList(mesh.config.withPort(mesh.port())))
                .isInstanceOf(MeshException.class)
                .hasMessageContaining("using the port");
        assertThatIllegalStateException().isThrownBy(() -> mesh.changePeers(Map.of()));
    }

    private void request(String text) throws Exception {
        run(() -> mesh.ask(N4, addressOf(node4), text, events::add, failure -> events.add(failure.toString())));
    }

    private ScriptedPeer acceptRequest(String text) throws Exception {
        ScriptedPeer peer = keep(node4.accept());
        assertThat(peer.next()).isEqualTo("toys asks: " + text);
        return peer;
    }

    @Test
    void requestsToOneNodeTakeTurnsAndOnlyTheLatestWaits() throws Exception {
        start();
        request("first");
        request("second");
        request("third");
        ScriptedPeer first = acceptRequest("first").send(CONTROL, ControlFrames.encodeAdminAnswer("one"));
        assertThat(first.next()).isEqualTo(CLOSED);
        acceptRequest("third").send(CONTROL, ControlFrames.encodeAdminAnswer("three"));
        await(() -> events.size() == 2);
        assertThat(events).containsExactly("one", "three");
    }

    @ParameterizedTest
    @CsvSource({"closes, false, false", "refuses, false, true", "greets, false, true", "stays silent, true, false"})
    void requestFailsOnceAndSaysWhetherTheNodeHangs(String node, boolean hangs, boolean responds) throws Exception {
        start();
        request("list");
        ScriptedPeer peer = acceptRequest("list");
        switch (node) {
            case "closes" -> peer.close();
            case "refuses" -> peer.send(CONTROL, ControlFrames.encodeRefusal("not today"));
            case "greets" -> peer.send(CONTROL, greeting(N4, KNOWN_DISK, 1));
            // lets the time limit of the connection expire
            default ->
                run(() -> mesh.links().stream()
                        .filter(link -> link.inquiry != null)
                        .forEach(link -> link.probe(1)));
        }
        await(() -> !events.isEmpty());
        request("again");
        acceptRequest("again");
        assertThat(events).singleElement().asString().endsWith("hangs=" + hangs + ", hasResponded=" + responds + "]");
    }

    @Test
    void requestToAClosedPortFails() throws Exception {
        start();
        Address closed = new Address("127.0.0.1", LoopbackPorts.find(1).get(0));
        request("list");
        acceptRequest("list");
        run(() -> mesh.ask(N4, closed, "list", events::add, failure -> events.add(failure.toString())));
        await(() -> !events.isEmpty());
        assertThat(events).containsExactly(new Mesh.Unanswered("connection refused", false, false, false).toString());
    }

    @Test
    void requestOfAClosingMeshEndsWithoutAResult() throws Exception {
        start();
        request("list");
        acceptRequest("list");
        CompletableFuture<Void> closed = new CompletableFuture<>();
        run(() -> mesh.close(() -> closed.complete(null)));
        closed.get();
        assertThat(events).isEmpty();
    }

    @Test
    void otherVotersEndTheConnectionsWithPeersButNoRequest() throws Exception {
        start();
        ScriptedPeer attempt = acceptGreeting();
        ScriptedPeer peer = connect(KNOWN_DISK, 1);
        request("list");
        ScriptedPeer asked = acceptRequest("list");
        run(() -> mesh.changeVoters("1, 2", Map.of(N1, addressOf(node1))));
        assertThat(List.of(attempt.next(), peer.next())).containsOnly(CLOSED);
        assertThat(acceptGreeting().hello.facts()).containsEntry("voters", "1, 2");
        assertThat(greet(KNOWN_DISK, 1).next()).contains("n3 is not among the configured nodes");
        asked.send(CONTROL, ControlFrames.encodeAdminAnswer("done"));
        await(() -> events.contains("done"));
    }

    @Test
    void connectionsEndWhenTheLineageChangesButNotWhenItBecomesKnown() throws Exception {
        start();
        ScriptedPeer peer = connect(KNOWN_DISK, 1);
        run(() -> List.of("", "a", "a").forEach(lineage -> mesh.setLineage(lineage, false)));
        assertThat(peer.catchUp()).isEmpty();
        run(() -> mesh.setLineage("b", false));
        assertThat(peer.next()).isEqualTo(CLOSED);
        assertThat(call().send(CONTROL, greeting(N3, KNOWN_DISK, 1, Map.of(), "regente-lineage=a"))
                        .next())
                .contains("two clusters of the same name");
        run(() -> mesh.setUndecided(true));
        assertThat(connect(KNOWN_DISK, 1).hello.channels()).contains("regente-lineage=b", "regente-undecided");
    }

    @Test
    void connectionFromAnotherClusterEndsWhenTheLineageBecomesKnown() throws Exception {
        start();
        run(() -> mesh.setLineage("", false));
        ScriptedPeer peer = call().send(CONTROL, greeting(N3, KNOWN_DISK, 1, Map.of(), "regente-lineage=a"));
        assertThat(peer.catchUp()).containsExactly("greeting");
        run(() -> mesh.setLineage("b", false));
        assertThat(peer.next()).isEqualTo(CLOSED);
    }

    @Test
    void nodeAtTheWrongAddressIsRefusedAndTheAddressIsTriedAgain() throws Exception {
        start();
        ScriptedPeer wrong = acceptGreeting().send(CONTROL, greeting(N3, KNOWN_DISK, 1));
        assertThat(wrong.next()).startsWith("refused: expected n1 at this address, but found n3");
        acceptGreeting();
        assertThat(ask(mesh::describeLinks).get(N1)).startsWith("refused: expected n1");
    }

    @Test
    void higherPeerThatDoesNotCallIsDialledOnRequest() throws Exception {
        start(new MeshConfig.Times(NEVER, NEVER, SOON));
        assertThat(acceptGreeting().hello.to()).isEqualTo(N1);
        run(mesh::enableDiallingAllPeers);
        ScriptedPeer higher = acceptGreeting();
        assertThat(higher.hello.to()).isEqualTo(N3);
        higher.close();
        acceptGreeting();
        assertThat(ask(mesh::describeLinks)).containsEntry(N3, "it has not connected yet");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void callOfALowerPeerIsDroppedWhileThisNodeDialsIt(boolean membersChanged) throws Exception {
        start();
        ScriptedPeer dialled = acceptGreeting();
        run(membersChanged ? () -> mesh.changeMembers(Map.of(N1, addressOf(node1))) : mesh::enableDiallingAllPeers);
        assertThat(call().send(CONTROL, greeting(N1, KNOWN_DISK, 1)).next()).isEqualTo(CLOSED);
        dialled.send(CONTROL, greeting(N1, KNOWN_DISK, 1)).catchUp();
        assertThat(events).containsExactly("up n1 process 1");
    }

    @Test
    void newMemberIsDialledAndARemovedOneIsKeptOnlyWhileItIsConnected() throws Exception {
        start(new MeshConfig.Times(NEVER, NEVER, SOON));
        ScriptedPeer attempt = acceptGreeting();
        ScriptedPeer removed = greet(KNOWN_DISK, 1);
        assertThat(removed.next()).isEqualTo("greeting");
        run(() -> mesh.changeMembers(Map.of(N2, addressOf(node1), N4, addressOf(node4))));
        assertThat(attempt.next()).isEqualTo(CLOSED);
        ScriptedPeer added = keep(node4.accept());
        assertThat(added.next()).isEqualTo("greeting");
        assertThat(added.hello.facts()).containsOnlyKeys("members");
        assertThat(ask(mesh::describeLinks)).containsOnlyKeys(N3, N4);
        removed.close();
        await(() -> !ask(mesh::describeLinks).containsKey(N3));
    }

    @Test
    void peerThatHasMovedIsTriedAtTheListedAndTheConfiguredAddress() throws Exception {
        start();
        acceptGreeting();
        run(() -> mesh.changeMembers(Map.of(N1, addressOf(node4))));
        keep(node4.accept()).close();
        ScriptedPeer configured = acceptGreeting().send(CONTROL, greeting(N1, KNOWN_DISK, 1));
        configured.catchUp();
        configured.close();
        acceptGreeting().close();
        keep(node4.accept());
        assertThat(events).containsExactly("up n1 process 1", "down n1");
    }

    @Test
    void idlePeerIsProbedByThePeriodicCheck() throws Exception {
        start(new MeshConfig.Times(NEVER, NEVER, SOON / 10));
        ScriptedPeer peer = greet(KNOWN_DISK, 1);
        assertThat(List.of(peer.next(), peer.next())).containsExactly("greeting", "probe");
    }

    @Test
    void isolatedNodeDialsAgainAfterwards() throws Exception {
        start();
        ScriptedPeer attempt = acceptGreeting();
        run(() -> mesh.setIsolated(true));
        assertThat(attempt.next()).isEqualTo(CLOSED);
        run(() -> mesh.setIsolated(false));
        assertThat(acceptGreeting().hello.to()).isEqualTo(N1);
    }

    @Test
    void largeMessagesTravelInPartsAsFastAsThePeerConfirmsThem() throws Exception {
        channels = List.of("chat", MessageParts.CHANNEL);
        start();
        Hello hello = new Hello(
                FrameFormat.PROTOCOL_VERSION,
                "toys",
                N3,
                N2,
                KNOWN_DISK,
                1,
                Map.of(),
                "",
                List.of(MessageParts.CHANNEL, "news", "chat"));
        ScriptedPeer peer = call().send(CONTROL, ControlFrames.encodeHello(hello));
        byte[] large = new byte[2 * MessageParts.BYTES + 200];
        for (int offset = 0; offset < large.length; offset += MessageParts.BYTES) {
            peer.send(1, MessageParts.createPart(3, large, offset));
        }
        peer.send(2, new byte[1]).send(4, new byte[1]).catchUp();
        assertThat(events).containsExactly("up n3 ", "n3 says " + large.length + " bytes");

        run(() -> mesh.sendLowPriority(N3, 1, large));

        assertThat(peer.catchUp()).containsExactly("4098 bytes", "probe", "4098 bytes", "probe");
        assertThat(peer.number).isEqualTo(2);
        assertThat(peer.sendControl(ControlFrames.PROBE_ANSWER).next()).isEqualTo("202 bytes");
    }

    @Test
    void closeSendsWhatTheWindowHasHeldBack() throws Exception {
        start();
        ScriptedPeer peer = connect(KNOWN_DISK, 1);
        assertThat(ask(() -> mesh.sendLowPriority(N3, 1, new byte[SendWindow.MIN_BYTES])))
                .isTrue();
        assertThat(ask(() -> mesh.sendLowPriority(N3, 1, "held back".getBytes(UTF_8))))
                .isTrue();
        assertThat(peer.catchUp()).containsExactly("8192 bytes", "probe");

        run(() -> mesh.close(() -> {}));

        assertThat(List.of(peer.next(), peer.next())).containsExactly("held back", CLOSED);
    }

    @Test
    void closingNodeEndsItsOutputAfterTheLastByteAndWaitsForThePeer() throws Exception {
        start();
        ScriptedPeer peer = connect(KNOWN_DISK, 1);
        byte[] large = new byte[1_000_000];
        run(() -> {
            LongStream.range(0, 8).forEach(i -> mesh.send(N3, 1, large));
            mesh.close(() -> events.add("closed"));
            // lifts the time limit of the closing connection
            mesh.links().stream().filter(link -> !link.isOutgoing()).forEach(link -> link.probe(NEVER));
        });

        for (int i = 0; i < 8; i++) {
            assertThat(peer.next()).isEqualTo(large.length + " bytes");
        }
        assertThat(List.of(peer.next(), peer.next())).containsExactly("probe", CLOSED);
        assertThat(events).doesNotContain("closed");

        peer.close();
        await(() -> events.contains("closed"));
    }

    @Test
    void lowPriorityQueueIsBounded() throws Exception {
        start();
        connect(KNOWN_DISK, 1);
        byte[] large = new byte[1_000_000];

        assertThat(ask(() -> LongStream.range(0, 20)
                        .filter(i -> mesh.sendLowPriority(N3, 1, large))
                        .count()))
                .isEqualTo(9);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void listenerMayRemoveThePeerOrCloseTheMeshWhileAConnectionIsReplaced(boolean closes) throws Exception {
        start();
        connect(KNOWN_DISK, 1);
        afterLinkDown = closes ? () -> mesh.close(() -> {}) : () -> mesh.changeMembers(Map.of());

        ScriptedPeer second = greet(KNOWN_DISK, 1);

        assertThat(second.next().equals("greeting") ? second.next() : CLOSED).isEqualTo(CLOSED);
        assertThat(ask(() -> mesh.isConnected(N3))).isFalse();
        assertThat(events).containsExactly("up n3 process 1", "down n3");
    }

    @ParameterizedTest
    @ValueSource(longs = {KNOWN_DISK, OTHER_DISK})
    void unknownDiskDisplacesNobody(long connectedDisk) throws Exception {
        start();
        ScriptedPeer first = connect(connectedDisk, 1);

        for (int i = 0; i < 2; i++) {
            assertThat(greet(OTHER_DISK + 1, 2).next())
                    .as("the first process may have crashed silently")
                    .isEqualTo(CLOSED);
            answerProbe(first);
        }
        assertThat(greet(OTHER_DISK + 1, 2).next()).startsWith("refused: another process is connected as n3");

        assertThat(first.catchUp()).containsExactly("probe");
        assertThat(ask(() -> mesh.getPeerDirectoryId(N3))).isEqualTo(connectedDisk);
    }

    @Test
    void onlyTheLatestDuplicatesAreRemembered() throws Exception {
        start();
        ScriptedPeer original = connect(KNOWN_DISK, 1);
        for (int session = 2; session < 10; session++) {
            assertThat(greet(KNOWN_DISK, session).next()).isEqualTo(CLOSED);
            answerProbe(original);
        }
        assertThat(greet(KNOWN_DISK, 2).next()).isEqualTo("refused: " + CLONE.formatted(N3));

        assertThat(greet(KNOWN_DISK, 10).next()).isEqualTo(CLOSED);

        assertThat(greet(KNOWN_DISK, 2).next()).isEqualTo(CLOSED);
    }

    @Test
    void duplicatesAreForgottenWithTheConnection() throws Exception {
        start();
        connect(KNOWN_DISK, 1);
        assertThat(greet(KNOWN_DISK, 2).next()).isEqualTo(CLOSED);
        ScriptedPeer again = connect(KNOWN_DISK, 1);

        again.sendControl(ControlFrames.PROBE_ANSWER)
                .sendControl(ControlFrames.PROBE_ANSWER)
                .catchUp();

        assertThat(greet(KNOWN_DISK, 2).next()).isEqualTo(CLOSED);
    }

    @Test
    void connectionThatIsResetIsReported() throws Exception {
        start();
        ScriptedPeer peer = connect(KNOWN_DISK, 1);

        peer.channel.setOption(StandardSocketOptions.SO_LINGER, 0).close();

        await(() -> events.contains("down n3"));
        assertThat(ask(mesh::describeLinks).get(N3)).isNotBlank().isNotEqualTo(Mesh.CONNECTED);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void endedMeshFreesItsPortAndItsThreadsAndDialsNoMore(boolean isGraceful) throws Exception {
        start();
        ScriptedPeer attempt = acceptGreeting();

        run(isGraceful ? () -> mesh.close(() -> events.add("closed")) : mesh::abandon);

        assertThat(attempt.next()).isEqualTo(CLOSED);
        await(() -> !isGraceful || events.contains("closed"));
        assertThat(mesh.keyring.thread().execute(() -> {}, failure -> {})).isFalse();
        await(() -> ask(() -> loop.selector().keys().isEmpty()));
        run(() -> mesh.peers().forEach(mesh.dialler()::dial));
        assertThat(ask(() -> loop.selector().keys().isEmpty())).isTrue();
    }

    @Test
    void meshWithoutConnectionsClosesAtOnce() throws Exception {
        start();
        run(() -> mesh.changeMembers(Map.of()));

        run(() -> {
            mesh.close(() -> events.add("closed"));
            events.add("returned");
        });

        assertThat(events).containsExactly("closed", "returned");
    }

    @Test
    void listenerIsCalledAtEveryCheck() throws Exception {
        start(new MeshConfig.Times(NEVER, NEVER, SOON / 10));

        await(() -> checks.get() >= 2);
    }

    @Test
    void lowerPeerMustWaitToBeDialled() throws Exception {
        start();

        assertThat(call().send(CONTROL, greeting(N1, KNOWN_DISK, 1)).next()).contains("the higher id must open");
    }
}
