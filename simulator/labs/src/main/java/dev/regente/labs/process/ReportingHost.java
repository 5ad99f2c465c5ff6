package dev.regente.labs.process;

import dev.regente.election.kernel.Explanation;
import dev.regente.election.kernel.Host;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Notice;
import dev.regente.election.kernel.Value;
import dev.regente.sim.algorithm.paper.CountedMessage;
import java.util.Objects;

/**
 * The {@link Host} that a student's kernel uses while it runs in a child JVM of the grader. It reports each call to the
 * grader.
 *
 * <p>Either of the two JVMs may run the simulation. If the child JVM does, this host also forwards each call to {@code
 * localHost}, which provides the return value. Otherwise the grader sends the return value.
 *
 * @param wire the channel to the grader
 * @param messages the sent messages, which the grader refers to by index; unused if the child JVM simulates the run
 * @param localHost the host of the child JVM's simulator, or null if the grader simulates the run
 * @param now the simulated time of the event that the kernel is handling, in nanoseconds
 */
record ReportingHost(GraderChannel wire, SentMessages messages, Host<Object> localHost, long now)
        implements Host<Object> {

    private long awaitAnswer() {
        wire.flush();
        Opcode.ANSWER.readAndVerify(wire);
        return wire.readLong();
    }

    /** Rejects null arguments before anything is written, so that an exception cannot leave a half-written message. */
    private static void requireAllNonNull(Object... values) {
        for (Object value : values) {
            Objects.requireNonNull(value);
        }
    }

    @Override
    public void send(NodeId to, Object message) {
        requireAllNonNull(to, message);
        if (localHost != null) {
            localHost.send(to, message);
        }
        CountedMessage counted = message instanceof CountedMessage it ? it : null;
        String type = counted == null ? message.getClass().getSimpleName() : counted.type();
        CountedMessage.Purpose purpose = counted == null ? CountedMessage.Purpose.ELECTION : counted.purpose();
        int ids = counted == null ? 0 : counted.ids();
        requireAllNonNull(type, purpose);
        int number = localHost == null ? messages.add(message) : 0;
        Opcode.SEND.write(wire).writeLong(to.number()).writeLong(number);
        wire.writeString(type).writeEnum(purpose).writeLong(ids);
    }

    @Override
    public void startTimer(String timer, long atLeastNanos, long atMostNanos) {
        requireAllNonNull(timer);
        if (localHost != null) {
            localHost.startTimer(timer, atLeastNanos, atMostNanos);
        }
        Opcode.START_TIMER
                .write(wire)
                .writeString(timer)
                .writeLong(atLeastNanos)
                .writeLong(atMostNanos);
    }

    @Override
    public void stopTimer(String timer) {
        requireAllNonNull(timer);
        if (localHost != null) {
            localHost.stopTimer(timer);
        }
        Opcode.STOP_TIMER.write(wire).writeString(timer);
    }

    @Override
    public long persist(String store, Value record) {
        requireAllNonNull(store, record);
        long ticket = localHost == null ? 0 : localHost.persist(store, record);
        Opcode.PERSIST.write(wire).writeString(store).writeValue(record);
        return localHost == null ? awaitAnswer() : ticket;
    }

    @Override
    public int choose(String label, int n) {
        requireAllNonNull(label);
        int chosen = localHost == null ? 0 : localHost.choose(label, n);
        Opcode.CHOOSE.write(wire).writeString(label).writeLong(n);
        return localHost == null ? Math.toIntExact(awaitAnswer()) : chosen;
    }

    @Override
    public void publish(Notice notice) {
        requireAllNonNull(notice);
        if (localHost != null) {
            localHost.publish(notice);
        }
        NoticeCodec.write(notice, wire);
    }

    @Override
    public void explain(Explanation explanation) {
        requireAllNonNull(explanation);
        if (localHost != null) {
            localHost.explain(explanation);
        }
        Opcode.EXPLAIN.write(wire).writeString(explanation.key());
    }
}
