package dev.regente.election.observe;

import dev.regente.election.platform.Log;
import dev.regente.election.platform.SupervisedThread;

/**
 * A thread group that logs the death of a thread of the JDK's HTTP server. An {@link Error}, such as an {@code
 * OutOfMemoryError}, permanently ends the thread that accepts requests. Health checks then get no answer, so a
 * supervisor restarts the process, and this log line says why.
 */
final class WatchedThreads extends ThreadGroup {
    private static final Log LOG = Log.of(WatchedThreads.class);

    private final String node;

    WatchedThreads(String node) {
        super("regente-" + node + "-http");
        this.node = node;
    }

    @Override
    public void uncaughtException(Thread thread, Throwable e) {
        SupervisedThread.retryOnOutOfMemory(
                Long.MAX_VALUE,
                () -> SupervisedThread.logSafely(() -> LOG.error(
                        "{}: the thread {} of its HTTP endpoint has ended: if the endpoint does not answer any more,"
                                + " restart the process",
                        node,
                        thread.getName(),
                        e)));
    }
}
