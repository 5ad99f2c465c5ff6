package dev.regente.election.net;

import static dev.regente.election.net.FrameFormat.CONTROL;
import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.kernel.NodeId;
import java.net.InetAddress;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Whom a node dials, and when. The tests do the periodic checks themselves, and no name server is asked. */
class DiallingIT extends MeshFixture {
    private static final InetAddress[] HERE = {InetAddress.getLoopbackAddress()};

    private static Hello hello(NodeId from, long session, Map<String, String> facts) {
        return new Hello(FrameFormat.PROTOCOL_VERSION, "toys", from, N2, KNOWN_DISK, session, facts, "", List.of());
    }

    private Address named() {
        return new Address("peer.test", node4.socket().getLocalPort());
    }

    @ParameterizedTest
    @CsvSource({
        "false, false, 9, false",
        "true, false, 1, false",
        "true, false, 2, true",
        "true, true, 4, false",
        "true, true, 5, true"
    })
    void overduePeerIsDialledLaterIfAnUnidentifiedCallerMayBeThatPeer(
            boolean dialsAll, boolean hasCaller, int ticks, boolean isDialled) throws Exception {
        start(new MeshConfig.Times(5 * NEVER, NEVER, NEVER));
        if (hasCaller) {
            call();
            await(() -> ask(() -> mesh.links().stream().anyMatch(Link::isHalfOpen)));
        }

        PeerList list = ask(() -> new PeerList(mesh));
        if (dialsAll) {
            run(list::enableDiallingAllPeers);
        }
        for (int i = 0; i < ticks; i++) {
            run(list::dialOverduePeers);
        }

        assertThat(ask(() -> list.find(N3).attempt != null)).isEqualTo(isDialled);
        assertThat(ask(() -> list.find(N1).target))
                .as("a lower peer has a timer for this")
                .isNull();
    }

    /** Node 1 calls, although it is this node's job to dial it. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            false | false | false | dialling  | false
            true  | false | false | idle      | true
            true  | false | true  | idle      | false
            true  | false | true  | dialling  | true
            true  | true  | false | idle      | false
            false | true  | false | idle      | false
            false | true  | false | dialling  | true
            false | true  | false | connected | false
            true  | true  | false | connected | true
            true  | true  | false | restarted | false
            """)
    void callOfALowerPeerIsRedundantIfThisNodeMakesTheConnection(
            boolean dialsAll, boolean changedHere, boolean changedThere, String state, boolean isRedundant)
            throws Exception {
        start();
        acceptGreeting().send(CONTROL, greeting(N1, KNOWN_DISK, 1)).catchUp();
        Map<String, String> facts = changedThere ? Map.of("members", "changed") : Map.of();

        assertThat(ask(() -> {
                    Link link = mesh.links().iterator().next();
                    PeerList list = new PeerList(mesh);
                    if (dialsAll) {
                        list.enableDiallingAllPeers();
                    }
                    if (changedHere) {
                        list.replace(mesh.config.peers());
                    }
                    list.find(N1).attempt = state.equals("dialling") ? link : null;
                    list.find(N1).link = state.endsWith("ed") ? link : null;
                    return Arrays.asList(
                            list.isRedundantIncomingConnection(hello(N1, state.equals("restarted") ? 2 : 1, facts)),
                            list.isRedundantIncomingConnection(hello(N3, 1, facts)),
                            list.isRedundantIncomingConnection(hello(N4, 1, facts)));
                }))
                .containsExactly(isRedundant, false, false);
    }

    @Test
    void onlyTheFirstChangeOfTheListDialsHigherPeers() throws Exception {
        start();
        run(() -> mesh.changeMembers(Map.of()));

        run(() -> mesh.changeMembers(Map.of(N4, addressOf(node4))));

        assertThat(ask(() -> mesh.links().size())).isZero();
        assertThat(ask(mesh::describeLinks)).isEqualTo(Map.of(N4, "it has not connected yet"));
    }

    @Test
    void unlistedNodeIsAcceptedOnlyOnceTheMembersHaveChanged() throws Exception {
        start();
        assertThat(call().send(CONTROL, greeting(N4, KNOWN_DISK, 1)).next()).contains("not among the configured");

        run(() -> mesh.changeMembers(Map.of()));

        assertThat(call().send(CONTROL, greeting(N4, KNOWN_DISK, 1)).next()).isEqualTo("greeting");
    }

    @Test
    void numberOfPeersIsLimited() throws Exception {
        start();
        Map<NodeId, Address> many = new TreeMap<>();
        for (int id = 10; id < 80; id++) {
            many.put(NodeId.of(id), addressOf(node4));
        }
        run(() -> mesh.changeMembers(Map.of()));

        run(() -> mesh.changeMembers(many));

        assertThat(ask(mesh::describeLinks)).hasSize(64);
        assertThat(greet(KNOWN_DISK, 1).next()).contains("too many nodes");
    }

    @Test
    void nameThatPointsOutsideLoopbackIsNotDialledWithoutEncryption() throws Exception {
        resolver = host -> new InetAddress[] {InetAddress.getByAddress(new byte[4])};
        start();

        run(() -> mesh.ask(N4, named(), "list", events::add, failure -> events.add(failure.reason())));

        await(() -> !events.isEmpty());
        assertThat(events).containsExactly(named() + " is outside this machine, and the traffic is not encrypted");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void requestFailsIfTheNameIsUnknownOrTheResolverBreaks(boolean breaks) throws Exception {
        if (breaks) {
            resolver = host -> {
                throw new IllegalStateException("broken");
            };
        }
        start();

        run(() -> mesh.ask(N4, named(), "list", events::add, failure -> events.add(failure.reason())));

        await(() -> !events.isEmpty());
        assertThat(events).containsExactly("the name peer.test is unknown");
    }

    @Test
    void requestEndsEvenIfItsLookupHangs() throws Exception {
        CompletableFuture<InetAddress[]> answer = new CompletableFuture<>();
        resolver = host -> answer.join();
        start(new MeshConfig.Times(SOON / 10, NEVER, NEVER));

        run(() -> mesh.ask(N4, named(), "list", events::add, failure -> events.add(failure.toString())));

        await(() -> !events.isEmpty());
        answer.complete(HERE);
        assertThat(events).containsExactly(new Mesh.Unanswered("no answer in time", false, false, false).toString());
    }

    @Test
    void requestWaitsForItsLookup() throws Exception {
        resolver = host -> HERE;
        start();

        run(() -> mesh.ask(N4, named(), "list", events::add, failure -> events.add(failure.reason())));

        assertThat(keep(node4.accept()).next()).isEqualTo("toys asks: list");
        assertThat(events).isEmpty();
    }

    @Test
    void nameOfASilentPeerIsResolvedAgainWithoutEndingTheAttempt() throws Exception {
        AtomicInteger lookups = new AtomicInteger();
        resolver = host -> {
            lookups.incrementAndGet();
            return HERE;
        };
        start(new MeshConfig.Times(NEVER, NEVER, SOON));
        run(() -> mesh.changeMembers(Map.of(N4, named())));
        ScriptedPeer silent = keep(node4.accept());
        assertThat(silent.next()).isEqualTo("greeting");

        await(() -> lookups.get() >= 2);

        silent.send(CONTROL, greeting(N4, KNOWN_DISK, 1, Map.of("members", "changed"), "chat"));
        await(() -> events.contains("up n4 process 1"));
    }

    @Test
    void formerPeerIsNotDialledEvenIfItsRetryIsDue() throws Exception {
        start();
        acceptGreeting();
        List<Peer> former = ask(() -> List.copyOf(mesh.peers()));
        run(() -> mesh.changeVoters("2", Map.of()));

        run(() -> former.forEach(mesh.dialler()::dial));

        assertThat(ask(() -> mesh.links().size())).isZero();
    }
}
