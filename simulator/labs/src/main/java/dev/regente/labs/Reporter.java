package dev.regente.labs;

import dev.regente.election.kernel.Explanation;
import dev.regente.election.kernel.Host;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Notice;
import dev.regente.election.kernel.Value;
import dev.regente.sim.algorithm.paper.CountedMessage;
import java.util.Objects;

/**
 * Reports a kernel's effects to the grader. In a rehearsed run a simulator in this JVM carries them out as well, and
 * answers at once; else the grader answers.
 *
 * @param messages gets the messages, which the grader knows by their index; unused in a rehearsed run
 * @param rehearsal null if the grader runs the simulation
 */
record Reporter(Wire wire, SentMessages messages, Host<Object> rehearsal, long now) implements Host<Object> {

    private long answer() {
        wire.flush();
        Op.ANSWER.expect(wire);
        return wire.number();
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
        Op.SEND.write(wire).number(to.number()).number(number);
        wire.text(type).constant(purpose).number(ids);
    }

    @Override
    public void startTimer(String timer, long atLeastNanos, long atMostNanos) {
        require(timer);
        if (rehearsal != null) {
            rehearsal.startTimer(timer, atLeastNanos, atMostNanos);
        }
        Op.START_TIMER.write(wire).text(timer).number(atLeastNanos).number(atMostNanos);
    }

    @Override
    public void stopTimer(String timer) {
        require(timer);
        if (rehearsal != null) {
            rehearsal.stopTimer(timer);
        }
        Op.STOP_TIMER.write(wire).text(timer);
    }

    @Override
    public long persist(String store, Value record) {
        require(store, record);
        long ticket = rehearsal == null ? 0 : rehearsal.persist(store, record);
        Op.PERSIST.write(wire).text(store).value(record);
        return rehearsal == null ? answer() : ticket;
    }

    @Override
    public int choose(String label, int n) {
        require(label);
        int chosen = rehearsal == null ? 0 : rehearsal.choose(label, n);
        Op.CHOOSE.write(wire).text(label).number(n);
        return rehearsal == null ? Math.toIntExact(answer()) : chosen;
    }

    @Override
    public void publish(Notice notice) {
        require(notice);
        if (rehearsal != null) {
            rehearsal.publish(notice);
        }
        Notices.write(notice, wire);
    }

    @Override
    public void explain(Explanation explanation) {
        require(explanation);
        if (rehearsal != null) {
            rehearsal.explain(explanation);
        }
        Op.EXPLAIN.write(wire).text(explanation.key());
    }
}
