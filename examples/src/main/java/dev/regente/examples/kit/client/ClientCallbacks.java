package dev.regente.examples.kit.client;

import dev.regente.examples.kit.Line;

/** Lets a {@link ClusterClient} ask its user what to do. The methods are called on the thread that uses the client. */
public interface ClientCallbacks {
    /** The callbacks of a program without a user. */
    ClientCallbacks NONE = new ClientCallbacks() {};

    /** Returns the language of refusals: {@code pt} or {@code en}. */
    default String language() {
        return "pt";
    }

    /**
     * Called when the session has ended or its password has changed. The request waits.
     *
     * @param login the last valid login
     * @param refusal the server's reply
     * @return the new login, or null to continue without one
     */
    default Line loginAgain(Line login, Line refusal) {
        return null;
    }

    /** Called when no node has answered in time. Returns whether to continue the search; the request waits. */
    default boolean continueSearch() {
        return false;
    }
}
