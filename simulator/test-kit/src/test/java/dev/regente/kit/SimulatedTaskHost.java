package dev.regente.kit;

import dev.regente.election.LeaderTask;
import dev.regente.election.kernel.Ask;
import dev.regente.election.kernel.Host;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Notice;
import dev.regente.election.protocol.ElectionAsk;
import dev.regente.election.protocol.ElectionNotice;
import dev.regente.election.protocol.ElectionNotice.Reason;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Drives {@link SimulatedLeaderTask}, and plays its kernel and its timers. */
final class SimulatedTaskHost implements TaskHost {
    private static final NodeId FOLLOWER = NodeId.of(2);
    private static final long LIMIT_NANOS = 30_000_000_000L;

    private final Map<String, Long> timers = new TreeMap<>();
    private final Deque<Ask> requests = new ArrayDeque<>();
    private final SimulationThread thread;
    private final SimulatedElection election;
    private final ProcessTasks tasks;
    private SimulatedLeaderTask runner;
    private Runnable onTransfer;
    private long now;
    private long token;
    private int unanswered;
    private boolean leads;
    private boolean isCandidate = true;

    SimulatedTaskHost(SimulationThread thread) {
        @SuppressWarnings("unchecked") // the tasks only start timers
        Host<Void> host = (Host<Void>) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {Host.class},
                (proxy, startTimer, arguments) -> timers.put((String) arguments[0], now + (long) arguments[1]));
        this.thread = thread;
        this.election = new SimulatedElection(NodeId.of(1), () -> now);
        this.tasks = new ProcessTasks(thread, () -> host);
    }

    @Override
    public void open(LeaderTask task, Runnable transferred) {
        onTransfer = transferred;
        runner = new SimulatedLeaderTask(
                task,
                LIMIT_NANOS,
                election,
                tasks,
                notice -> requests.add(((SimulatedLeaderTask.Request) notice).ask()));
        election.setTaskStart(runner::begin);
    }

    @Override
    public void elect() {
        leads = true;
        publish(new ElectionNotice.Elected(++token));
    }

    @Override
    public boolean leads() {
        return leads;
    }

    @Override
    public void apply(Cause cause) {
        switch (cause) {
            case TRANSFER, PREEMPTION -> giveUp(new ElectionAsk.HandOff(FOLLOWER));
            case REFUSED_TRANSFER -> giveUp(new ElectionAsk.HandOff(NodeId.of(9)));
            case STEP_DOWN, STEP_DOWN_BY_TASK, CLOSE -> giveUp(new ElectionAsk.StepDown(0, "asked"));
            case LOST_LEASE -> revoke(Reason.QUORUM_LOST);
            case PROCESS_PAUSE -> publish(new ElectionNotice.LeadUntil(token, now));
            case NEW_TOKEN -> {
                if (leads) {
                    revoke(Reason.RENEWED);
                    elect();
                }
            }
            case LIMIT -> now += LIMIT_NANOS;
            case TASK_FAILS -> {}
        }
        step();
    }

    private void giveUp(Ask request) {
        unanswered++;
        requests.add(new SimulatedLeaderTask.GiveUp(request));
    }

    private void revoke(Reason reason) {
        leads = false;
        publish(new ElectionNotice.Revoked(token, reason));
    }

    private void publish(Notice notice) {
        election.onNotice(notice, now).forEach(routed -> requests.add(routed.ask()));
    }

    @Override
    public void step() {
        now++;
        thread.call(() -> {
            for (String timer : List.copyOf(timers.keySet())) {
                if (timers.get(timer) <= now) {
                    timers.remove(timer);
                    tasks.onTimer(timer);
                    runner.advance();
                }
            }
            while (!requests.isEmpty()) {
                handle(requests.remove());
                runner.advance();
            }
        });
    }

    private void handle(Ask ask) {
        if (ask instanceof SimulatedElection.Callback) {
            election.runNextCallback();
        } else if (ask instanceof SimulatedLeaderTask.Input input) {
            runner.on(input);
        } else if (ask instanceof ElectionAsk.Eligible it) {
            isCandidate = it.eligible();
        } else if (ask instanceof ElectionAsk.StepDown it) {
            unanswered -= it.reason().equals("asked") ? 1 : 0;
            revoke(Reason.STEPPED_DOWN);
        } else if (ask instanceof ElectionAsk.DeclineHandOff) {
            unanswered--;
        } else if (ask instanceof ElectionAsk.HandOff it) {
            unanswered--;
            boolean isDone = leads && it.target().equals(FOLLOWER);
            if (isDone) {
                onTransfer.run();
                revoke(Reason.HANDED_OFF);
            }
            publish(new ElectionNotice.HandOffEnded(it.target(), isDone, "decided"));
        }
    }

    @Override
    public boolean hasAnswered() {
        return unanswered == 0;
    }

    @Override
    public boolean isCandidate() {
        return isCandidate;
    }

    @Override
    public void passTime(Duration time) {
        now += time.toNanos();
    }

    @Override
    public boolean sleepOrInterrupt() {
        try {
            tasks.sleep(1);
            return false;
        } catch (InterruptedException e) {
            return true;
        }
    }
}
