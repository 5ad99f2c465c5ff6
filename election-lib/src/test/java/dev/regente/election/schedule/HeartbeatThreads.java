package dev.regente.election.schedule;

import java.util.Set;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Waits for the heartbeat threads that a test has started. A run does not wait for its last heartbeat, which may therefore still create
 * a file while JUnit deletes the directory of the slots.
 */
final class HeartbeatThreads implements BeforeEachCallback, AfterEachCallback {
    private Set<Thread> earlier;

    @Override
    public void beforeEach(ExtensionContext context) {
        earlier = Thread.getAllStackTraces().keySet();
    }

    @Override
    public void afterEach(ExtensionContext context) throws InterruptedException {
        for (Thread thread : Thread.getAllStackTraces().keySet()) {
            if (thread.getName().startsWith("regente-job-") && !earlier.contains(thread)) {
                thread.join();
            }
        }
    }
}
