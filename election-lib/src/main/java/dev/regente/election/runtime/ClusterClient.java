package dev.regente.election.runtime;

import java.util.function.Consumer;

/** An operator's access to a running cluster. Each call blocks, and may answer {@link MemberAnswer.Refused}. */
public interface ClusterClient {
    /** Returns the {@link MemberAnswer.Listing} to show. */
    MemberAnswer inspectMembers() throws InterruptedException;

    /**
     * Changes the members, and returns {@link MemberAnswer.Done}.
     *
     * @param progress receives a description of what the change is waiting for, each time the description changes
     */
    MemberAnswer change(MemberRequest.Change request, Consumer<String> progress) throws InterruptedException;

    /**
     * Transfers the leadership, and returns {@link MemberAnswer.Transferred}.
     *
     * @param target the number or the name of a node; empty to let the leader choose
     */
    MemberAnswer transfer(String target) throws InterruptedException;
}
