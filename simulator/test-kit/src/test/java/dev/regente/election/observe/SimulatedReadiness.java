package dev.regente.election.observe;

import dev.regente.election.SimulatedVoting;
import dev.regente.election.VotingState;
import dev.regente.election.confirmation.ElectionKernel;
import java.util.Optional;

/** Asks {@link Health} whether a simulated node is ready. */
public final class SimulatedReadiness {
    private SimulatedReadiness() {}

    public static Optional<String> whyNotReady(ElectionKernel kernel, long nowNanos) {
        Optional<String> whyMute = Optional.of(SimulatedVoting.read(kernel, nowNanos))
                .filter(VotingState::isImpaired)
                .map(VotingState::description);
        return Health.whyNotReady(kernel.explainState(nowNanos), kernel.leader() != null, whyMute, "");
    }
}
