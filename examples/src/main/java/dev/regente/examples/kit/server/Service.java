package dev.regente.examples.kit.server;

/** The application that a {@link ClusterNode} runs, such as the bank or the mail server. */
public interface Service {
    /**
     * Creates missing tables and initial data. A newly elected node calls this in its first transaction. Once that
     * transaction has committed, no former leader can write.
     */
    void prepareDatabase(Sql db);

    /** Creates the session of a new connection. */
    Session newSession();
}
