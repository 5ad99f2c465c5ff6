package dev.regente.election.runtime;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.platform.Log;
import dev.regente.election.platform.LoopTimer;
import dev.regente.election.platform.Timers;
import java.util.function.Consumer;

/**
 * Tells a node when its lease store becomes {@linkplain LeaseStoreLink#isUnavailable unavailable}, and when it is back.
 * It polls, because a store that hangs causes no event. Used on the event loop only.
 */
public final class OutageWatch {
    private static final Log LOG = Log.of(OutageWatch.class).alwaysQueued();
    private static final long POLL_NANOS = 100_000_000;

    private final NodeId self;
    private final LeaseStoreLink store;
    private final Consumer<Boolean> onChange;
    private final LoopTimer nextPoll;
    private boolean isUnavailable;

    /** Creates a watch that has not started. {@code onChange} gets whether the store is unavailable now. */
    public OutageWatch(NodeId self, LeaseStoreLink store, Timers timers, Consumer<Boolean> onChange) {
        this.self = self;
        this.store = store;
        this.onChange = onChange;
        this.nextPoll = timers.createTimer(this::poll);
    }

    /** Starts the watch unless it runs, and returns whether the store is unavailable. */
    public boolean start() {
        if (!nextPoll.isStarted()) {
            nextPoll.start(POLL_NANOS);
        }
        return isUnavailable;
    }

    private void poll() {
        nextPoll.start(POLL_NANOS);
        if (store.isUnavailable() != isUnavailable) {
            isUnavailable = !isUnavailable;
            if (isUnavailable) {
                LOG.warn("{} is no candidate until it can use its lease store: {}", self, store.describeProblem());
            } else {
                LOG.info("{} can use its lease store again", self);
            }
            onChange.accept(isUnavailable);
        }
    }
}
