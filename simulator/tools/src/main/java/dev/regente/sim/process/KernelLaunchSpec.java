package dev.regente.sim.process;

import dev.regente.election.kernel.Kernel;
import java.io.IOException;

/**
 * Describes how to start an external program that implements a {@linkplain Kernel kernel}.
 *
 * @param name the name of the program, for messages
 * @param starter starts a process with pipes for standard input and output
 * @param preamble the text that is sent to the process before the simulator's first request; may be empty
 * @param twin whether to check for determinism with a second process, which gets the same requests and must give the
 *     same replies
 * @param digest a hash of the program, which changes when the program changes
 */
public record KernelLaunchSpec(String name, Starter starter, String preamble, boolean twin, String digest) {

    /** Starts a process of the program. */
    @FunctionalInterface
    public interface Starter {
        /**
         * Starts a process of the program.
         *
         * @param twin whether this is the second process, which checks the first one for determinism. It must be
         *     started with different settings that should not affect the kernel, such as another hash seed
         */
        Process start(boolean twin) throws IOException;
    }
}
