package dev.regente.labs;

import dev.regente.election.kernel.Explanation;
import dev.regente.election.kernel.Host;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Notice;
import dev.regente.election.kernel.Value;
import dev.regente.sim.algorithm.paper.CountedMessage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Objects;

/**
 * Reports a kernel's effects to the grader. In a rehearsed run a simulator in this JVM carries them out as well, and
 * answers at once; else the grader answers.
 */
final class Reporter implements Host<Object> {
    private final Wire wire;
    private final SentMessages messages;
    private final Host<Object> rehearsal;
    private final long now;

    /**
     * Creates the host for one event.
     *
     * @param messages gets the messages, which the grader knows by their index; unused in a rehearsed run
     * @param rehearsal null if the grader runs the simulation
     */
    Reporter(Wire wire, SentMessages messages, Host<Object> rehearsal, long now) {
        this.wire = wire;
        this.messages = messages;
        this.rehearsal = rehearsal;
        this.now = now;
    }

    /** Writes to the connection. Its end is the end of this JVM. */
    private interface Message {
        void write() throws IOException;
    }

    private static void report(Message message) {
        try {
            message.write();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private long answer() {
        try {
            wire.flush();
            Op.ANSWER.expect(wire);
            return wire.number();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public long now() {
        return now;
    }

    /** Rejects missing values before a message is begun, which would otherwise end in its middle. */
    private static void require(Object... values) {
        for (Object value : values) {
            Objects.requireNonNull(value);
        }
    }

    @Override
    public void send(NodeId to, Object message) {
        require(to, message);
        if (rehearsal != null) {
            rehearsal.send(to, message);
        }
        CountedMessage counted = message instanceof CountedMessage it ? it : null;
        String type = counted == null ? message.getClass().getSimpleName() : counted.type();
        CountedMessage.Purpose purpose = counted == null ? CountedMessage.Purpose.ELECTION : counted.purpose();
        int ids = counted == null ? 0 : counted.ids();
        require(type, purpose);
        int number = rehearsal == null ? messages.add(message) : 0;
        report(() -> {
            Op.SEND.write(wire);
            wire.number(to.number()).number(number).text(type).constant(purpose).number(ids);
        });
    }

    @Override
    public void startTimer(String timer, long atLeastNanos, long atMostNanos) {
        require(timer);
        if (rehearsal != null) {
            rehearsal.startTimer(timer, atLeastNanos, atMostNanos);
        }
        report(() -> {
            Op.START_TIMER.write(wire);
            wire.text(timer).number(atLeastNanos).number(atMostNanos);
        });
    }

    @Override
    public void stopTimer(String timer) {
        require(timer);
        if (rehearsal != null) {
            rehearsal.stopTimer(timer);
        }
        report(() -> {
            Op.STOP_TIMER.write(wire);
            wire.text(timer);
        });
    }

    @Override
    public long persist(String store, Value record) {
        require(store, record);
        long ticket = rehearsal == null ? 0 : rehearsal.persist(store, record);
        report(() -> {
            Op.PERSIST.write(wire);
            wire.text(store).value(record);
        });
        return rehearsal == null ? answer() : ticket;
    }

    @Override
    public int choose(String label, int n) {
        require(label);
        int chosen = rehearsal == null ? 0 : rehearsal.choose(label, n);
        report(() -> {
            Op.CHOOSE.write(wire);
            wire.text(label).number(n);
        });
        return rehearsal == null ? Math.toIntExact(answer()) : chosen;
    }

    @Override
    public void publish(Notice notice) {
        require(notice);
        if (rehearsal != null) {
            rehearsal.publish(notice);
        }
        report(() -> Notices.write(notice, wire));
    }

    @Override
    public void explain(Explanation explanation) {
        require(explanation);
        if (rehearsal != null) {
            rehearsal.explain(explanation);
        }
        report(() -> {
            Op.EXPLAIN.write(wire);
            wire.text(explanation.key());
        });
    }
}
