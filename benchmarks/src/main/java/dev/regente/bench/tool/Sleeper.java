package dev.regente.bench.tool;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Blocks the calling thread for a given time, such as between two requests or faults. */
public final class Sleeper {
    private static final CountDownLatch NEVER = new CountDownLatch(1);

    private Sleeper() {}

    /** Blocks for {@code time} milliseconds. */
    public static void sleepMillis(long time) throws InterruptedException {
        NEVER.await(time, TimeUnit.MILLISECONDS);
    }
}
