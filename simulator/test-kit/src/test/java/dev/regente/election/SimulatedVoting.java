package dev.regente.election;

import dev.regente.election.confirmation.ElectionKernel;

/** Derives the {@link VotingState} of a simulated node with the code of a real one. */
public final class SimulatedVoting {
    private SimulatedVoting() {}

    public static VotingState read(ElectionKernel kernel, long nowNanos) {
        String ignored = VotingReport.describeIgnoringVoters(kernel.findIgnoringVoters(), true, false);
        return VotingReport.read(kernel, kernel.findObstacle(), ignored, nowNanos)
                .toState(nowNanos, false);
    }
}
