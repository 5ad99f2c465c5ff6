package dev.regente.kit.operations;

/** The clock of the episodes, in milliseconds. */
final class Time {
    private Time() {}

    static long now() {
        return System.nanoTime() / 1_000_000;
    }

    /** Sleeps for the whole time, even if the thread is interrupted. */
    static void sleep(long millis) {
        boolean wasInterrupted = false;
        for (long end = now() + millis; now() < end; ) {
            try {
                Thread.sleep(Math.max(1, end - now()));
            } catch (InterruptedException e) {
                wasInterrupted = true;
            }
        }
        if (wasInterrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
