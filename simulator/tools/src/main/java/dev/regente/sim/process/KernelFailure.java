package dev.regente.sim.process;

import dev.regente.election.kernel.Kernel;

/**
 * A failure of an external program that implements a {@linkplain Kernel kernel}. Either the program reported an error,
 * or it violated the JSON protocol of the simulator. The exception has a message but no stack trace.
 */
public final class KernelFailure extends RuntimeException {
    private static final int MAX_TEXT = 600;

    private final boolean processEnded;

    KernelFailure(String text) {
        this(text, false);
    }

    KernelFailure(String text, boolean processEnded) {
        super(text, null, false, false);
        this.processEnded = processEnded;
    }

    /**
     * Returns true if the program's process has exited or was killed, and false if the failure is an error that the
     * program itself reported.
     */
    public boolean hasProcessEnded() {
        return processEnded;
    }

    /** Shortens text from an external program to one line without control characters, for use in messages. */
    static String abbreviate(String text) {
        String line = text.length() > MAX_TEXT ? text.substring(0, MAX_TEXT) + "..." : text;
        return line.replaceAll("[\\p{Cc}\\p{Cf}\\p{Cs}]+", " ");
    }

    @Override
    // The simulator reports exceptions with toString(). The name of this Java class is left out, because it would mean
    // nothing to the author of the external program.
    @SuppressWarnings("OverrideThrowableToString")
    public String toString() {
        return getMessage();
    }
}
