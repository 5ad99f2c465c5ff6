package dev.regente.kit.operations;

import dev.regente.election.Attachment;
import dev.regente.election.kernel.Event;
import dev.regente.election.kernel.Host;
import dev.regente.election.kernel.Kernel;
import dev.regente.election.kernel.MalformedMessage;
import dev.regente.election.kernel.MemberChanges;
import dev.regente.election.kernel.MessageCodec;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Notice;
import dev.regente.election.kernel.Value;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/** An attached kernel that counts, stores each number, and then sends it to its connected peers. */
final class CountingKernel implements Kernel<Long> {
    private static final String STORE = "count";
    private static final long INTERVAL_NANOS = 400_000_000;

    private record Began(long count) implements Notice {}

    private record Stored(long count) implements Notice {}

    /** {@code previous} is the last number on the same connection. */
    private record Heard(NodeId from, long count, long previous) implements Notice {}

    private final Map<NodeId, Long> lastHeard = new TreeMap<>();
    private long count;

    @Override
    public void on(Event<Long> event, Host<Long> host) {
        if (event instanceof Event.Started<Long> it) {
            count = it.restored()
                    .last(STORE)
                    .map(record -> ((Value.Rec) record).num("count"))
                    .orElse(0L);
            host.publish(new Began(count));
            host.startTimer("next", INTERVAL_NANOS, INTERVAL_NANOS);
        } else if (event instanceof Event.TimerFired<Long>) {
            count++;
            host.persist(STORE, Value.rec("count").with("count", count));
        } else if (event instanceof Event.Durable<Long>) {
            host.publish(new Stored(count));
            lastHeard.keySet().forEach(peer -> host.send(peer, count));
            host.startTimer("next", INTERVAL_NANOS, INTERVAL_NANOS);
        } else if (event instanceof Event.LinkUp<Long> it) {
            lastHeard.put(it.peer(), 0L);
        } else if (event instanceof Event.LinkDown<Long> it) {
            lastHeard.remove(it.peer());
        } else if (event instanceof Event.Received<Long> it) {
            host.publish(new Heard(it.from(), it.message(), lastHeard.getOrDefault(it.from(), 0L)));
            lastHeard.replace(it.from(), it.message());
        }
    }

    @Override
    public Value save() {
        return Value.of(count);
    }

    @Override
    public void restore(Value state) {
        throw new UnsupportedOperationException("only the simulator restores a kernel");
    }

    private static final class Codec implements MessageCodec<Long> {
        @Override
        public byte[] encode(Long message) {
            return ByteBuffer.allocate(Long.BYTES).putLong(message).array();
        }

        @Override
        public Long decode(byte[] bytes) throws MalformedMessage {
            if (bytes.length != Long.BYTES) {
                throw new MalformedMessage("not a count");
            }
            return ByteBuffer.wrap(bytes).getLong();
        }
    }

    /** Checks the kernels of one machine: a connection loses and reorders nothing, and a stored number outlasts a restart. */
    static final class Checker {
        /** The numbers of the peers that were heard since the test last cleared this set. */
        final Set<Integer> heard = ConcurrentHashMap.newKeySet();

        private final int machine;
        private final Judge judge;
        private volatile long stored;

        Checker(int machine, Judge judge) {
            this.machine = machine;
            this.judge = judge;
        }

        Attachment<Long> createAttachment(Settings settings) {
            if (!settings.hasDisks()) {
                onDiskChanged();
            }
            Attachment<Long> attachment = Attachment.of("counter", new CountingKernel(), new Codec())
                    .keepsAll(STORE)
                    .listener(this::check);
            return settings.get("attached").equals("followsMembers")
                    ? attachment.followsMembers(MemberChanges.IGNORED)
                    : attachment;
        }

        void onDiskChanged() {
            stored = 0;
        }

        private void check(Notice notice) {
            if (notice instanceof Began it && it.count() < stored) {
                judge.fail("a durable record stays", machine + " had stored " + stored + ", but " + it);
            } else if (notice instanceof Stored it) {
                stored = it.count();
            } else if (notice instanceof Heard it) {
                heard.add(it.from().number());
                if (it.previous() != 0 && it.count() != it.previous() + 1) {
                    judge.fail("a connection keeps its messages in order", machine + ": " + it);
                }
            }
        }
    }
}
