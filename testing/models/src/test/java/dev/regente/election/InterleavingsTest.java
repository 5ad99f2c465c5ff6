package dev.regente.election;

import dev.regente.election.fencing.MemoryGuard;
import dev.regente.election.fencing.StaleTokenException;
import dev.regente.election.platform.NanoClock;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.jetbrains.lincheck.Lincheck;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Lincheck tries the interleavings of two threads in the small concurrent classes, and reports a hang or an exception. */
@Tag("slow")
class InterleavingsTest {
    private static final int INTERLEAVINGS = 2_000;
    private static final long HOUR = 3_600_000_000_000L;

    private static void together(Runnable one, Runnable other) {
        Thread thread = new Thread(one);
        thread.start();
        other.run();
        try {
            thread.join();
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    private static void check(boolean holds, String otherwise) {
        if (!holds) {
            throw new AssertionError(otherwise);
        }
    }

    @Test
    void workUnderOneTokenRunsConcurrently() {
        Lincheck.runConcurrentTest(INTERLEAVINGS, () -> {
            MemoryGuard guard = new MemoryGuard();
            CountDownLatch both = new CountDownLatch(2);
            Runnable meet = () -> {
                try {
                    guard.run(1, () -> {
                        both.countDown();
                        both.await();
                    });
                } catch (InterruptedException e) {
                    throw new AssertionError(e);
                }
            };
            together(meet, meet);
        });
    }

    @Test
    void smallerTokenNeverWorksAfterLargerOne() {
        Lincheck.runConcurrentTest(INTERLEAVINGS / 4, () -> {
            MemoryGuard guard = new MemoryGuard();
            AtomicLong last = new AtomicLong();
            together(() -> guard.run(2, () -> last.set(2)), () -> {
                try {
                    guard.run(1, () -> last.set(1));
                } catch (StaleTokenException expected) {
                    // the other thread came first
                }
            });
            check(last.get() == 2, "token 1 wrote last");
        });
    }

    @Test
    void leadThatWasSeenOverIsNotExtended() {
        Lincheck.runConcurrentTest(INTERLEAVINGS / 4, () -> {
            Lead lead = new Lead(1, NanoClock.nanos() - HOUR);
            AtomicBoolean extended = new AtomicBoolean();
            AtomicBoolean seenOver = new AtomicBoolean();
            together(() -> extended.set(lead.extend(NanoClock.nanos() + HOUR)), () -> seenOver.set(!lead.isValid()));
            check(seenOver.get() != extended.get(), "both or neither won");
            check(lead.isValid() == extended.get(), "the loser's view holds");
        });
    }
}
