package dev.regente.sim.process;

/**
 * An error that an external kernel program reported, or a violation of the protocol by that program. It has a message
 * but no stack trace.
 */
public final class KernelFailure extends RuntimeException {
    private static final int MAX_TEXT = 600;

    private final boolean end;

    KernelFailure(String text) {
        this(text, false);
    }

    KernelFailure(String text, boolean end) {
        super(text, null, false, false);
        this.end = end;
    }

    /** Returns true if the process exited or was killed, and false if the program itself reported the error. */
    public boolean isEnd() {
        return end;
    }

    /** Returns a program's text as one short line without control characters. */
    static String brief(String text) {
        String line = text.length() > MAX_TEXT ? text.substring(0, MAX_TEXT) + "..." : text;
        return line.replaceAll("[\\p{Cc}\\p{Cf}\\p{Cs}]+", " ");
    }

    @Override
    @SuppressWarnings("OverrideThrowableToString") // the simulator reports an exception by this text
    public String toString() {
        return getMessage();
    }
}
