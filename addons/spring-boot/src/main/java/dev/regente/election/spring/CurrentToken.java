package dev.regente.election.spring;

import dev.regente.election.spring.internal.CurrentJobContext;
import java.util.OptionalLong;

/**
 * Gives a {@link LeaderOnly} method the fencing token of its run. The token comes from the election of the method's
 * {@linkplain LeaderOnly#group job group}, or from the application's election if it has no group.
 */
public final class CurrentToken {
    private CurrentToken() {}

    /**
     * Returns the fencing token of the {@link LeaderOnly} method that runs on this thread. The result is empty outside
     * such a method, and at the safety level {@code classic}, which has no tokens.
     */
    public static OptionalLong get() {
        return CurrentJobContext.token();
    }
}
