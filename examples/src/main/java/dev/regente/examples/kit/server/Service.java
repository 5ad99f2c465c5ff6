package dev.regente.examples.kit.server;

/** The application that a {@link ClusterNode} runs, such as the bank or the mail server. */
public interface Service {
    /**
     * Creates missing tables and initial data. Called in the first transaction of a newly elected node; once that has
     * committed, no former leader can write.
     */
    void prepareDatabase(Sql db);

    /** Creates the session of a new connection. */
    Session newSession();
}
