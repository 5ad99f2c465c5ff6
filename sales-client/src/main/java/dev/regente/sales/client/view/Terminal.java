package dev.regente.sales.client.view;

import java.util.Optional;

/** Shows text to the user and reads input. Not thread-safe. */
public interface Terminal {
    /** Shows {@code text} as one or more lines. */
    void show(String text);

    /** Shows a prompt and reads one line. Returns empty at the end of input. */
    Optional<String> ask(String prompt);

    /** Reads one line without echoing it, if the terminal supports that. Returns empty at the end of input. */
    Optional<String> askSecret(String prompt);

    /**
     * Returns whether the user has pressed Ctrl-C at a prompt. Ctrl-C ends the input, and also sends a signal to the
     * child processes of this program.
     */
    default boolean wasInterrupted() {
        return false;
    }
}
