package dev.regente.applications;

import static dev.regente.support.Await.await;

import dev.regente.election.LeaderElection;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;

/** What the listeners of all instances in this JVM have handled. A message that begins with "slow" takes until {@link #endSlowMessage}. */
final class Journal {
    /** Each finished message, as "instance: message". */
    final List<String> handled = new CopyOnWriteArrayList<>();
    /** Each message that was handled beside another one, or without the leadership. */
    final List<String> violations = new CopyOnWriteArrayList<>();
    /** What the listener's error handler has got. */
    final List<Throwable> errors = new CopyOnWriteArrayList<>();
    /** Runs in each handler, and may throw. */
    volatile Consumer<String> action = message -> {};

    private final AtomicReference<String> current = new AtomicReference<>();
    private final Semaphore slowEnds = new Semaphore(0);

    /** The base of a bean with a listener method. */
    abstract static class Listener {
        @Autowired
        private Journal journal;

        @Autowired
        private LeaderElection election;

        @Value("${instance}")
        private String instance;

        void handle(String message) {
            String entry = instance + ": " + message;
            String other = journal.current.getAndSet(entry);
            if (other != null) {
                journal.violations.add(entry + " beside " + other);
            }
            try {
                checkLeadership(entry);
                journal.action.accept(message);
                if (message.startsWith("slow")) {
                    journal.slowEnds.acquireUninterruptibly();
                }
                checkLeadership(entry);
                journal.handled.add(entry);
            } finally {
                journal.current.set(null);
            }
        }

        private void checkLeadership(String entry) {
            if (!election.isLeader()) {
                journal.violations.add(entry + " without the leadership");
            }
        }
    }

    void awaitBegin(String entry) {
        await(() -> entry.equals(current.get()), () -> entry + " begins, after " + handled);
    }

    void awaitHandled(String message) {
        await(() -> messages().contains(message), () -> message + " is handled, after " + handled);
    }

    List<String> messages() {
        return handled.stream().map(entry -> entry.split(": ")[1]).toList();
    }

    void endSlowMessage() {
        slowEnds.release();
    }

    /** Lets all slow messages end, also later ones. */
    void open() {
        slowEnds.release(1000);
    }
}
