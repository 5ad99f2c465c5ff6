package dev.regente.sales.client.view;

import java.util.Optional;

/** Shows text to the user and reads input. Not thread-safe. */
public interface Terminal {
    /** Shows {@code text} as one or more lines. */
    void show(String text);

    /** Reads one line; empty at the end of input. */
    Optional<String> ask(String prompt);

    /** Reads one line without showing it, if the terminal can do that; empty at the end of input. */
    Optional<String> askSecret(String prompt);

    /**
     * Returns whether the user has pressed Ctrl-C at a prompt. That ends the input, and also signals the processes that
     * this one started.
     */
    default boolean wasInterrupted() {
        return false;
    }
}
