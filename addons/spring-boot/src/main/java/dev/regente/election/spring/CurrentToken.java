package dev.regente.election.spring;

import dev.regente.election.spring.internal.CurrentRun;
import java.util.OptionalLong;

/**
 * Gives a {@link LeaderOnly} method the fencing token of its run. The token comes from the election of the method's
 * group, or from the application's election if it has no group.
 */
public final class CurrentToken {
    private CurrentToken() {}

    /**
     * Returns the token of the method that runs on this thread; empty outside of such a method, and at the level
     * {@code classic}.
     */
    public static OptionalLong get() {
        return CurrentRun.token();
    }
}
