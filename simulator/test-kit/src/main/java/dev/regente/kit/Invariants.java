package dev.regente.kit;

import dev.regente.sim.jvm.KernelStackFrames;
import java.util.Optional;
import java.util.function.Predicate;

/** Tests a user's invariant, which is broken if it returns false or throws, as an assertion does. */
final class Invariants {
    private Invariants() {}

    /** Returns what to append to the violation's text, which is "" after a plain false; empty if the invariant holds. */
    static <T> Optional<String> findFailure(Predicate<? super T> holds, T value) {
        try {
            return holds.test(value) ? Optional.empty() : Optional.of("");
        } catch (AssertionError | RuntimeException e) {
            String line = KernelStackFrames.findUserFrame(e.getStackTrace())
                    .map(frame -> " at " + frame)
                    .orElse("");
            return Optional.of(", the invariant threw" + line + ": "
                    + e.toString().replaceAll("\\s+", " ").strip());
        }
    }
}
