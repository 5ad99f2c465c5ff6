package dev.regente.examples.kit.client;

import dev.regente.examples.kit.Line;

/** Lets a {@link ClusterClient} ask its user what to do. The methods are called on the thread that uses the client. */
public interface ClientCallbacks {
    /** Callbacks that never ask anything, for programs that run without a user. */
    ClientCallbacks NONE = new ClientCallbacks() {};

    /** Returns the language in which the server should write error messages: {@code pt} or {@code en}. */
    default String language() {
        return "pt";
    }

    /**
     * Asks the user to log in again, because the session has ended or the user's password has changed. The client holds
     * back its pending request until this method returns.
     *
     * @param login the last login request that succeeded
     * @param refusal the error reply with which the server ended the session or rejected that login
     * @return the new login request, or null to continue without logging in
     */
    default Line loginAgain(Line login, Line refusal) {
        return null;
    }

    /**
     * Called when no active node (elected leader) has answered in time. Returns true to keep searching for one, or
     * false to let the pending request fail.
     */
    default boolean shouldContinueSearch() {
        return false;
    }
}
