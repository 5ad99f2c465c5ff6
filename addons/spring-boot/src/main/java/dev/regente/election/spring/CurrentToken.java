package dev.regente.election.spring;

import java.util.OptionalLong;

/**
 * Gives a {@link LeaderOnly} method the fencing token of its run. The token comes from the election of the method's
 * group, or from the application's election if it has no group.
 */
public final class CurrentToken {
    private static final ThreadLocal<Long> TOKEN = new ThreadLocal<>();

    private CurrentToken() {}

    /**
     * Returns the token of the method that runs on this thread; empty outside of such a method, and at the level
     * {@code classic}.
     */
    public static OptionalLong get() {
        Long token = TOKEN.get();
        return token == null ? OptionalLong.empty() : OptionalLong.of(token);
    }

    /** Sets the token, or none for 0. Returns the one before, in the same form. */
    static long set(long token) {
        long before = get().orElse(0);
        if (token == 0) {
            TOKEN.remove();
        } else {
            TOKEN.set(token);
        }
        return before;
    }
}
