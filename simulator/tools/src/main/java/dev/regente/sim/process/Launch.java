package dev.regente.sim.process;

import java.io.IOException;

/**
 * How to start the program of a kernel.
 *
 * @param name of the program, for messages
 * @param starter starts a process with pipes for standard input and output
 * @param preamble what the process reads before the protocol begins; may be empty
 * @param twin whether a second process gets the same requests, and must give the same replies
 * @param digest changes when the program changes
 */
public record Launch(String name, Starter starter, String preamble, boolean twin, String digest) {

    /** Starts a process of the program. */
    @FunctionalInterface
    public interface Starter {
        /**
         * Starts the process. If {@code twin} is true, starts it with different settings that must not affect the
         * kernel, such as another hash seed.
         */
        Process start(boolean twin) throws IOException;
    }
}
