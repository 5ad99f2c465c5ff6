package dev.regente.election.runtime;

import dev.regente.election.platform.Durations;
import dev.regente.election.platform.Log;
import dev.regente.election.platform.LoopTimer;
import dev.regente.election.platform.SupervisedThread;
import dev.regente.election.platform.Timers;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.Executor;

/**
 * Periodically calls one eligibility check (the application's test of whether this node may lead), and notifies
 * listeners when the result changes. The check is called only while there are listeners. Used on the event loop only;
 * the check itself runs on another thread, and the loop does not wait for it.
 */
public final class EligibilityWatch {
    private static final Log LOG = Log.of(EligibilityWatch.class).alwaysQueued();
    private static final LeadershipObjection NOT_YET =
            new LeadershipObjection("its eligibility check has not answered yet", false);

    /**
     * The result that is used if the check throws and its exception cannot be formatted, usually for lack of memory.
     */
    private static final LeadershipObjection FAILED = new LeadershipObjection("its eligibility check failed", true);

    private final String name;
    private final Check check;
    private final Executor threads;
    private final Executor loop;
    private final LoopTimer nextCall;
    private final LoopTimer timeout;
    private final Set<Runnable> listeners = new LinkedHashSet<>();
    private LeadershipObjection answer = NOT_YET;
    private LeadershipObjection logged = LeadershipObjection.NONE;

    private boolean hasAnswered;
    /** Whether the check was called and has not answered. */
    private boolean isCallPending;
    /** Whether the pending call of the check has started on its thread. */
    private volatile boolean hasCallStarted;

    /**
     * A check of the application, with its interval and time limit.
     *
     * @param question the check itself; it may block, and throw
     * @param every the time from an answer to the next call
     * @param atMost the longest time for an answer
     */
    public record Check(Callable<LeadershipObjection> question, Duration every, Duration atMost) {
        /** Refuses durations that are out of range. */
        public Check {
            Durations.checkSettingRange(every, "time between two eligibility checks");
            Durations.checkSettingRange(atMost, "time that an eligibility check may take");
        }
    }

    /**
     * Creates a watch that has no listeners yet.
     *
     * @param name the name of the node or election, for the log
     * @param threads the executor that runs the check
     * @param loop runs tasks on the thread of the timers
     */
    public EligibilityWatch(String name, Check check, Timers timers, Executor threads, Executor loop) {
        this.name = name;
        this.check = check;
        this.threads = threads;
        this.loop = loop;
        this.nextCall = timers.createTimer(this::callCheck);
        this.timeout = timers.createTimer(this::onTimeout);
    }

    /** Returns the last answer of the check. */
    LeadershipObjection lastResult() {
        return answer;
    }

    /** Adds a listener, which runs when the result changes. The first listener starts the periodic calls. */
    void addListener(Runnable listener) {
        boolean first = listeners.isEmpty();
        listeners.add(listener);
        if (first) {
            answer = NOT_YET;
            callCheck();
        }
    }

    /** Removes a listener. The calls stop when none is left. */
    void removeListener(Runnable listener) {
        listeners.remove(listener);
        if (listeners.isEmpty()) {
            nextCall.stop();
            timeout.stop();
        }
    }

    private void callCheck() {
        timeout.start(check.atMost().toNanos());
        if (!isCallPending) {
            isCallPending = true;
            hasCallStarted = false;
            threads.execute(() -> {
                hasCallStarted = true;
                LeadershipObjection found = runCheckAndCatch();
                // Keep trying to deliver the answer, because the check is not called again until its answer has
                // arrived.
                SupervisedThread.retryOnOutOfMemory(Long.MAX_VALUE, () -> loop.execute(() -> handleAnswer(found)));
            });
        }
    }

    /** Calls the check, and converts an exception to an objection. Runs outside the event loop. */
    private LeadershipObjection runCheckAndCatch() {
        try {
            return check.question().call();
        } catch (Throwable e) {
            return toObjection(e);
        }
    }

    private LeadershipObjection toObjection(Throwable failure) {
        try {
            LOG.debug("{}: the eligibility check failed", name, failure);
            return new LeadershipObjection(
                    "its eligibility check failed: "
                            + failure.toString().lines().findFirst().orElse(""),
                    true);
        } catch (Throwable e) {
            return FAILED;
        }
    }

    private void handleAnswer(LeadershipObjection found) {
        isCallPending = false;
        if (!listeners.isEmpty()) {
            timeout.stop();
            nextCall.start(check.every().toNanos());
            updateResultAndNotify(found);
        }
    }

    private void onTimeout() {
        String time = Durations.format(check.atMost());
        updateResultAndNotify(new LeadershipObjection(
                hasCallStarted
                        ? "its eligibility check has not answered within " + time
                        : "its eligibility check got no thread within " + time + ": too many other checks are blocked",
                true));
    }

    private void updateResultAndNotify(LeadershipObjection found) {
        logIfVerdictChanged(found);
        if (!found.equals(answer)) {
            answer = found;
            List.copyOf(listeners).forEach(Runnable::run);
        }
    }

    /**
     * Logs the result only if its kind has changed (may lead, is not eligible, must step down). A changed reason alone
     * is not logged, because a reason that contains a changing number would fill the log.
     */
    private void logIfVerdictChanged(LeadershipObjection found) {
        boolean none = found.equals(LeadershipObjection.NONE);
        if (none != logged.equals(LeadershipObjection.NONE) || found.endsLead() != logged.endsLead()) {
            if (none) {
                LOG.info("{} may lead", name);
            } else if (found.endsLead()) {
                LOG.warn("{} must not lead: {}", name, found.reason());
            } else {
                // An application that is not ready to lead is normal during a start or a shutdown.
                LOG.info("{} {}: {}", name, hasAnswered ? "is not eligible" : "may not lead yet", found.reason());
            }
        }
        logged = found;
        hasAnswered = true;
    }
}
