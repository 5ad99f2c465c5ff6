package dev.regente.sim.leasestore;

import static dev.regente.sim.leasestore.Deployment.MILLI;

import dev.regente.election.confirmation.HolderIdentity;
import dev.regente.election.confirmation.LeaseKernel;
import dev.regente.election.kernel.Event;
import dev.regente.election.kernel.Explanation;
import dev.regente.election.kernel.Host;
import dev.regente.election.kernel.Kernel;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Notice;
import dev.regente.election.kernel.Value;
import dev.regente.election.protocol.ElectionAsk;
import dev.regente.election.protocol.ElectionMessage;
import dev.regente.election.protocol.ElectionMessage.ChangeRow;
import dev.regente.election.protocol.ElectionMessage.RowAnswer;
import dev.regente.election.protocol.LeaseRow;
import dev.regente.sim.core.Simulation;
import dev.regente.sim.leasestore.Deployment.Instance;
import dev.regente.sim.leasestore.Deployment.Speed;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * One process: the kernel as a real node creates it, behind a model of {@code StoreThread}. It sends one request at a
 * time, drops a read behind an open request, and reports a failure as an answer without a row.
 */
final class QueuedCandidate implements Kernel<ElectionMessage>, Host<ElectionMessage> {
    private static final String REQUEST_ARRIVES = "REQUEST-ARRIVES";
    private static final String ANSWER_ARRIVES = "ANSWER-ARRIVES";

    final LeaseKernel kernel;
    boolean isClosed;
    long requests;

    private final Deployment deployment;
    private final Instance instance;
    private final Simulation simulation;
    private final Draw draw;
    private final Deque<ElectionMessage> queue = new ArrayDeque<>();

    private Host<ElectionMessage> host;
    private LeaseRow answer;
    private long requestDeadline;
    private long returnNanos;

    QueuedCandidate(Deployment deployment, Instance instance, Simulation simulation, Draw draw) {
        this.deployment = deployment;
        this.instance = instance;
        this.simulation = simulation;
        this.draw = draw;
        kernel = new LeaseKernel(
                deployment.settings(instance),
                "store",
                deployment.renewalInterval(instance),
                deployment.algorithm.nominatorFactory());
    }

    @Override
    public void on(Event<ElectionMessage> event, Host<ElectionMessage> simulated) {
        host = simulated;
        if (event instanceof Event.Started<ElectionMessage> it) {
            long identity = HolderIdentity.of(Duration.ofNanos(instance.lease), it.identity());
            kernel.on(new Event.Started<>(it.restored(), identity), this);
        } else if (event instanceof Event.TimerFired<ElectionMessage> it
                && it.timer().equals(REQUEST_ARRIVES)) {
            reachStore();
        } else if (event instanceof Event.TimerFired<ElectionMessage> it
                && it.timer().equals(ANSWER_ARRIVES)) {
            deliverAnswer();
        } else if (event instanceof Event.Received<ElectionMessage> it
                && it.message().body() instanceof RowAnswer row) {
            returnAnswer(row);
        } else {
            isClosed |= event instanceof Event.Asked<ElectionMessage> it && it.ask() instanceof ElectionAsk.Close;
            kernel.on(event, this);
        }
        if (isClosed && queue.isEmpty()) {
            simulation.at(simulation.now() + MILLI, world -> exit());
        }
    }

    private void exit() {
        if (this.equals(instance.process)) {
            simulation.crash(instance.id, false);
        }
    }

    @Override
    public void send(NodeId to, ElectionMessage message) {
        if (!to.equals(LeaseKernel.STORE)) {
            host.send(to, message);
        } else if (queue.isEmpty()) {
            queue.add(message);
            beginRequest();
        } else if (((ChangeRow) message.body()).next() != null) {
            queue.add(message);
        }
    }

    boolean awaitsAnswer() {
        return !queue.isEmpty();
    }

    private ChangeRow openRequest() {
        return (ChangeRow) queue.element().body();
    }

    private void beginRequest() {
        long roundTrip = instance.latency;
        if (deployment.speed == Speed.JITTER) {
            roundTrip = draw.between(0, roundTrip);
        } else if (deployment.speed == Speed.SLOW_WRITES && openRequest().next() == null) {
            roundTrip = MILLI;
        }
        returnNanos = draw.between(0, roundTrip);
        requestDeadline = simulation.now() + deployment.requestTimeout(instance);
        requests++;
        await(REQUEST_ARRIVES, roundTrip - returnNanos);
    }

    private void reachStore() {
        if (simulation.now() >= instance.outageEnd) {
            host.send(deployment.store, queue.element());
        } else if (instance.hangs && instance.outageEnd < requestDeadline) {
            await(REQUEST_ARRIVES, instance.outageEnd - simulation.now() + draw.between(MILLI, 20 * MILLI));
        } else {
            fail(instance.hangs);
        }
    }

    private void returnAnswer(RowAnswer row) {
        if (queue.isEmpty() || row.request() != openRequest().request()) {
            return;
        }
        if (simulation.now() < instance.lostAnswersEnd && draw.coin()) {
            fail(draw.coin());
        } else {
            answer = row.row();
            await(ANSWER_ARRIVES, returnNanos);
        }
    }

    private void fail(boolean hangs) {
        answer = null;
        await(ANSWER_ARRIVES, hangs ? requestDeadline - simulation.now() : returnNanos);
    }

    private void deliverAnswer() {
        RowAnswer row = new RowAnswer(openRequest().request(), answer);
        queue.remove();
        if (!queue.isEmpty()) {
            beginRequest();
        }
        kernel.on(new Event.Received<>(LeaseKernel.STORE, new ElectionMessage(0, 0, row)), this);
    }

    private void await(String timer, long nanos) {
        host.startTimer(timer, Math.max(1, nanos), Math.max(1, nanos));
    }

    @Override
    public long now() {
        return host.now();
    }

    @Override
    public void startTimer(String timer, long leastNanos, long mostNanos) {
        host.startTimer(timer, leastNanos, mostNanos);
    }

    @Override
    public void stopTimer(String timer) {
        host.stopTimer(timer);
    }

    @Override
    public long persist(String name, Value record) {
        return host.persist(name, record);
    }

    @Override
    public int choose(String label, int count) {
        return host.choose(label, count);
    }

    @Override
    public void publish(Notice notice) {
        host.publish(notice);
    }

    @Override
    public void explain(Explanation explanation) {
        host.explain(explanation);
    }

    @Override
    public Value save() {
        return kernel.save();
    }

    @Override
    public void restore(Value state) {
        throw new UnsupportedOperationException("a sweep never restores a process");
    }
}
