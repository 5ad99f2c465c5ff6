package dev.regente.election.runtime;

import static dev.regente.election.runtime.ToyElection.received;
import static dev.regente.election.runtime.ToyElection.send;
import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.kernel.Ask;
import dev.regente.election.kernel.Event;
import dev.regente.election.kernel.Host;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.net.Address;
import dev.regente.election.net.Mesh;
import dev.regente.election.protocol.ElectionMessage;
import dev.regente.election.protocol.ElectionMessage.Heartbeat;
import dev.regente.election.protocol.ElectionMessage.HeartbeatAck;
import dev.regente.election.protocol.ElectionMessage.Vote;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Named elections that open and close at different times on two nodes. */
class SharedChannelIT {
    private static final NodeId N1 = NodeId.of(1);
    private static final NodeId N2 = NodeId.of(2);
    private static final long PERIOD = 10_000_000;

    private ToyNode n1;
    private ToyNode n2;

    private static class Named extends ToyElection {
        final ToyNode node;
        final NamedElectionHost host;

        Named(ToyNode node, String name) {
            super(name);
            this.node = node;
            this.host = node.node.createElection(setup, "voter");
        }

        Named open() {
            node.node.openElection(host, () -> {});
            awaitSeen("started");
            return this;
        }

        void ask(Ask ask) {
            node.run(() -> host.requestNow(ask));
        }

        void close() {
            node.run(() -> node.node.closeElection(host));
        }
    }

    @BeforeEach
    void connect() throws Exception {
        Map<NodeId, Address> addresses = ToyNode.freeAddresses(2);
        n1 = new ToyNode(1, addresses);
        n2 = new ToyNode(2, addresses);
        n1.sharing = new NodeLoop.SharedChannelSettings("elections", PERIOD);
        n2.sharing = n1.sharing;
        n1.start();
        n2.start().awaitEvent("up n1");
        n1.awaitEvent("up n2");
    }

    @AfterEach
    void stop() {
        n1.stop();
        n2.stop();
        assertThat(n1.stopReason).hasNullValue();
        assertThat(n2.stopReason).hasNullValue();
    }

    @Test
    void electionSeesAPeerOnlyWhileItIsOpenThereToo() {
        Named here = new Named(n1, "orders").open();
        assertThat(n1.read(here.host::describeLinks)).containsEntry(N2, NamedElectionHost.NOT_OPEN);
        here.ask(send(2, new Vote(1, null)));
        Named there = new Named(n2, "orders").open();
        here.awaitSeen(new Event.LinkUp<>(N2));
        assertThat(n1.read(here.host::describeLinks)).containsEntry(N2, Mesh.CONNECTED);
        here.ask(send(2, new Vote(2, null)));
        there.awaitSeen(received(1, new Vote(2, null)));
        assertThat(there.seen)
                .containsExactly(
                        "started", "n1 is voter hello", new Event.LinkUp<>(N1), received(1, new Vote(2, null)));
        there.close();
        here.awaitSeen(new Event.LinkDown<>(N2));
        assertThat(n1.read(here.host::describeLinks)).containsEntry(N2, NamedElectionHost.NOT_OPEN);
    }

    @Test
    void messagesReachTheirOwnElectionThoughItsNumberIsReused() {
        Named closed = new Named(n1, "closed").open();
        Named orders = new Named(n1, "orders").open();
        closed.close();
        Named bills = new Named(n1, "bills").open();
        assertThat(List.of(bills.host.number(), orders.host.number())).containsExactly(0, 1);
        Named theirOrders = new Named(n2, "orders").open();
        Named theirBills = new Named(n2, "bills").open();
        bills.awaitSeen(new Event.LinkUp<>(N2));
        orders.ask(send(2, new Vote(1, null)));
        bills.ask(send(2, new Vote(2, null)));
        theirBills.awaitSeen(received(1, new Vote(2, null)));
        assertThat(theirOrders.seen).endsWith(received(1, new Vote(1, null)));
        assertThat(theirBills.seen).doesNotContain(received(1, new Vote(1, null)));
    }

    @Test
    void electionsLinkAgainAfterALostConnection() {
        Named here = new Named(n1, "orders").open();
        Named there = new Named(n2, "orders").open();
        here.awaitSeen(new Event.LinkUp<>(N2));
        n1.run(() -> n1.node.reconnect("a test"));
        await(() -> Collections.frequency(here.seen, new Event.LinkUp<>(N2)) == 2);
        assertThat(here.seen).containsOnlyOnce(new Event.LinkDown<>(N2));
        n1.node.stop(() -> here.host.requestNow(send(2, new Vote(1, null))), 0);
        there.awaitSeen(received(1, new Vote(1, null)));
    }

    @Test
    void earlyRequestWaitsForTheStartAndAClosedElectionGetsNothing() {
        Named orders = new Named(n1, "orders");
        Ask ask = new ToyElection.Do(host -> orders.seen.add("asked"));
        n1.node.openElection(orders.host, () -> orders.host.requestNow(ask));
        orders.awaitSeen("asked");
        n1.run(() -> {
            orders.host.startTimer("periodic", PERIOD, PERIOD);
            orders.host.startTimer("other", 1, 1);
            n1.node.closeElection(orders.host);
            orders.host.requestNow(ask);
        });
        Named next = new Named(n1, "orders").open();
        orders.close();
        next.ask(new ToyElection.Do(host -> host.startTimer("later", 3 * PERIOD, 3 * PERIOD)));
        next.awaitSeen(new Event.TimerFired<>("later"));
        assertThat(orders.seen).containsExactly("started", "asked");
    }

    @Test
    void timerThatIsStoppedOrStartedAgainDoesNotFireAtItsOldTime() {
        Named orders = new Named(n1, "orders").open();
        orders.ask(new ToyElection.Do(host -> {
            host.startTimer("periodic", PERIOD, PERIOD);
            host.startTimer("other", 1, 1);
            host.startTimer("moved", PERIOD, PERIOD);
            host.stopTimer("periodic");
            host.stopTimer("other");
            host.startTimer("moved", 1_000 * ToyNode.SECOND, 1_000 * ToyNode.SECOND);
            host.startTimer("last", 3 * PERIOD, 3 * PERIOD);
        }));
        orders.awaitSeen(new Event.TimerFired<>("last"));
        assertThat(orders.seen).containsExactly("started", new Event.TimerFired<>("last"));
    }

    /** Rounds that repeat the previous one are encoded in another way. */
    @Test
    void periodicHeartbeatsAreAcknowledgedWithTheirStamps() {
        List<Long> stamps = new CopyOnWriteArrayList<>();
        Named leader = new Named(n1, "orders") {
            @Override
            public void on(Event<ElectionMessage> event, Host<ElectionMessage> effects) {
                super.on(event, effects);
                if ((event instanceof Event.LinkUp || event instanceof Event.TimerFired) && stamps.size() < 5) {
                    stamps.add(effects.now());
                    effects.send(
                            N2, new ElectionMessage(1, 1, new Heartbeat(1, stamps.get(stamps.size() - 1), true, null)));
                    effects.startTimer("beat", PERIOD, PERIOD);
                }
            }
        }.open();
        new Named(n2, "orders") {
            @Override
            public void on(Event<ElectionMessage> event, Host<ElectionMessage> effects) {
                super.on(event, effects);
                if (event instanceof Event.Received<ElectionMessage> it
                        && it.message().body() instanceof Heartbeat beat) {
                    effects.send(N1, new ElectionMessage(1, 1, new HeartbeatAck(1, 1, beat.stampNanos(), true)));
                }
            }
        }.open();
        await(() -> stamps.size() == 5);
        stamps.forEach(stamp -> leader.awaitSeen(received(2, new HeartbeatAck(1, 1, stamp, true))));
    }
}
