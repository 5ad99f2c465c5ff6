package dev.regente.election;

import static dev.regente.election.AwaitElection.awaitState;
import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.election.kernel.Ask;
import dev.regente.election.kernel.Event;
import dev.regente.election.kernel.Host;
import dev.regente.election.kernel.Kernel;
import dev.regente.election.kernel.MalformedMessage;
import dev.regente.election.kernel.MessageCodec;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Notice;
import dev.regente.election.kernel.Restored;
import dev.regente.election.kernel.Value;
import dev.regente.election.net.LoopbackPorts;
import dev.regente.support.ClusterTimes;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Attaches an embedder's kernel to an election: a durable counter that the leader increases and sends on. */
class AttachmentIT {

    @TempDir
    Path directory;

    record Lead(long token) implements Ask {}

    record EndLead(long token) implements Ask {}

    record Raise() implements Ask {}

    record Counted(long count, long token) implements Notice {}

    record GiveUp() implements Notice {}

    record Tell() implements Ask {}

    /** The counter of one node. */
    private static final class Counter implements Kernel<Long>, Event.Handler<Long> {
        private final NodeId peer;
        private long count;
        private long token;

        Counter(NodeId peer) {
            this.peer = peer;
        }

        @Override
        public void on(Event<Long> event, Host<Long> host) {
            event.dispatch(this, host);
        }

        @Override
        public void started(Restored restored, long identity, Host<Long> host) {
            count = restored.last("count")
                    .map(value -> ((Value.Num) value).value())
                    .orElse(0L);
        }

        @Override
        public void asked(Ask ask, Host<Long> host) {
            if (ask instanceof Lead lead) {
                token = lead.token();
            } else if (ask instanceof EndLead) {
                token = 0;
            } else if (ask instanceof Tell) {
                host.publish(new Counted(count, token));
            } else if (token > 0) {
                count++;
                host.persist("count", Value.of(count));
                host.persist("history", Value.of(count));
                if (count == 3) {
                    host.publish(new GiveUp());
                }
            }
        }

        @Override
        public void durable(long ticket, Host<Long> host) {
            host.publish(new Counted(count, token));
            host.send(peer, count);
        }

        @Override
        public void received(NodeId from, Long message, Host<Long> host) {
            count = Math.max(count, message);
            host.publish(new Counted(count, 0));
        }

        @Override
        public void timerFired(String timer, Host<Long> host) {}

        @Override
        public void persistFailed(long ticket, String reason, Host<Long> host) {}

        @Override
        public void linkUp(NodeId peer, Host<Long> host) {}

        @Override
        public void linkDown(NodeId peer, Host<Long> host) {}

        @Override
        public Value save() {
            return Value.of(count);
        }

        @Override
        public void restore(Value state) {
            count = ((Value.Num) state).value();
        }
    }

    private static final MessageCodec<Long> CODEC = new MessageCodec<>() {
        @Override
        public byte[] encode(Long message) {
            return ByteBuffer.allocate(8).putLong(message).array();
        }

        @Override
        public Long decode(byte[] bytes) throws MalformedMessage {
            if (bytes.length != 8) {
                throw new MalformedMessage("a count of " + bytes.length + " bytes");
            }
            return ByteBuffer.wrap(bytes).getLong();
        }
    };

    static Attachment<Long> counter(int peer, List<Notice> seen) {
        return Attachment.of("counter", new Counter(NodeId.of(peer)), CODEC)
                .keepsLast("count")
                .keepsAll("history")
                .fromElection(event -> switch (event.kind()) {
                    case ELECTED -> List.of(new Lead(event.term()));
                    case REVOKED -> List.of(new EndLead(event.term()));
                    default -> List.of();
                })
                .toElection(notice -> notice instanceof GiveUp
                        ? List.of(new ElectionRequest.StepDown(Duration.ofSeconds(30), "counted to three"))
                        : List.of())
                .listener(seen::add);
    }

    @Test
    void attachedKernelFollowsElectionAndRestoresItsState() throws Exception {
        String peers = LoopbackPorts.peers(2);
        for (int life = 0; life < 2; life++) {
            List<Notice> seen1 = new CopyOnWriteArrayList<>();
            List<Notice> seen2 = new CopyOnWriteArrayList<>();
            Attachment<Long> counter1 = counter(2, seen1);
            Attachment<Long> counter2 = counter(1, seen2);
            try (Election n1 = nodeBuilder(1, peers).attach(counter1).build().start();
                    Election n2 = nodeBuilder(2, peers).attach(counter2).build().start()) {
                boolean firstLeads = AwaitElection.awaitVoters(List.of(n1, n2)) == 1;
                Election leader = firstLeads ? n1 : n2;
                Attachment<Long> counter = firstLeads ? counter1 : counter2;
                List<Notice> own = firstLeads ? seen1 : seen2;
                List<Notice> others = firstLeads ? seen2 : seen1;
                long token = leader.lead().orElseThrow().token();
                assertThat(counter.request(new Raise())).isTrue();
                if (life == 1) {
                    // the leader has at least the count on the disk of the node that was behind
                    await(
                            () -> own.contains(new Counted(4, token)) || own.contains(new Counted(5, token)),
                            () -> "a count that goes on");
                    return;
                }
                await(() -> own.contains(new Counted(1, token)), () -> "the own count");
                await(() -> others.contains(new Counted(1, 0)), () -> "the other's count");
                counter.request(new Raise());
                counter.request(new Raise());
                await(() -> !leader.isLeader(), () -> "the end of the lead");
                await(() -> (firstLeads ? n2 : n1).isLeader(), () -> "the next lead");
                (firstLeads ? counter2 : counter1).request(new Raise());
                await(() -> own.contains(new Counted(4, 0)), () -> "four");
            }
        }
    }

    @Test
    void duplicateAttachmentNameIsRejectedAndReleasesDirectory() throws Exception {
        String peers = LoopbackPorts.peers(2);
        Election twice = nodeBuilder(1, peers)
                .attach(counter(2, new CopyOnWriteArrayList<>()))
                .attach(counter(2, new CopyOnWriteArrayList<>()))
                .build();
        assertThatThrownBy(twice::start)
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("two attachments are called counter");
        try (Election once = nodeBuilder(1, peers).build().start()) {
            assertThat(once.isLeader()).isFalse();
        }
    }

    @Test
    void tapSeesNoticesFirstAndCanHideThemFromListener() throws Exception {
        List<String> calls = new CopyOnWriteArrayList<>();
        Attachment<Long> counter = counter(2, new ArrayList<>())
                .tap(notice -> {
                    calls.add("tap " + notice);
                    return ((Counted) notice).count() == 1;
                })
                .listener(notice -> calls.add("listener " + notice));
        try (Election alone =
                nodeBuilder(1, LoopbackPorts.peers(1)).attach(counter).build().start()) {
            awaitState(alone, Election::isLeader);
            long token = alone.lead().orElseThrow().token();
            counter.request(new Raise());
            await(() -> calls.contains("tap " + new Counted(1, token)), () -> "one");
            counter.request(new Raise());
            await(() -> calls.contains("listener " + new Counted(2, token)), () -> "two");
            assertThat(calls)
                    .contains("tap " + new Counted(2, token))
                    .doesNotContain("listener " + new Counted(1, token));
        }
    }

    /** A caller that waits for the admission of a new disk would take "closed" for success. */
    @Test
    void blockedNodeIsNotReportedAsClosed() throws Exception {
        CountDownLatch held = new CountDownLatch(1);
        CountDownLatch release = new CountDownLatch(1);
        Attachment<Long> counter = counter(2, new ArrayList<>());
        try (Election alone =
                nodeBuilder(1, LoopbackPorts.peers(1)).attach(counter).build().start()) {
            counter.request(() -> {
                held.countDown();
                try {
                    release.await();
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                }
                return null;
            });
            held.await();
            assertThat(alone.explain()).hasToString("does-not-answer");
            release.countDown();
            // The lease may still be valid while the event loop has not yet caught up.
            awaitState(alone, election -> election.explain().key().equals("leads"));
            Thread.currentThread().interrupt();
            assertThat(alone.explain().key()).isEqualTo("leads");
            assertThat(Thread.interrupted()).isTrue();
        } finally {
            release.countDown();
        }
    }

    /** A callback that hangs for too long stops the node; the application must still learn that its lead has ended. */
    @Test
    void onRevokedIsCalledAfterHangingCallbackStopsNode() throws Exception {
        CountDownLatch hangs = new CountDownLatch(1);
        List<String> calls = new CopyOnWriteArrayList<>();
        Attachment<Long> counter = counter(2, new ArrayList<>());
        try (Election alone = nodeBuilder(1, LoopbackPorts.peers(1))
                .attach(counter)
                .timeout(Duration.ofMinutes(5)) // the flood of requests must not let the lease run out
                .onElected(lead -> {
                    calls.add("elected");
                    try {
                        hangs.await();
                    } catch (InterruptedException e) {
                        Thread.currentThread().interrupt();
                    }
                })
                .onRevoked((lead, reason) -> calls.add("revoked " + reason))
                .build()
                .start()) {
            await(() -> calls.contains("elected"), () -> "a lead");
            await(
                    () -> {
                        for (int i = 0; i < 1_000; i++) {
                            counter.request(new Tell());
                        }
                        return alone.explain().key().equals("stopped");
                    },
                    () -> "the end of the node");
            assertThat(alone.isLeader()).isFalse();
            hangs.countDown();
            await(() -> calls.contains("revoked BROKEN"), () -> "the end of the lead: " + calls);
        } finally {
            hangs.countDown();
        }
    }

    private ElectionBuilder nodeBuilder(int id, String peers) {
        return ElectionCluster.setTimes(Election.builder("counters"), ClusterTimes.LONG)
                .node(id)
                .peers(peers)
                .safety(Safety.TOKENS)
                .data(directory.resolve("n" + id));
    }
}
