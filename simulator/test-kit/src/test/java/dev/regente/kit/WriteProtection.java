package dev.regente.kit;

import dev.regente.election.protocol.ElectionAsk;
import dev.regente.election.protocol.ElectionMessage;
import dev.regente.sim.core.Checker;
import dev.regente.sim.core.Occurrence;
import dev.regente.sim.core.Simulation;
import dev.regente.sim.core.World;
import dev.regente.sim.property.LeaderView;

/** Starts each node as with {@code protectsWritesOf}, and notes whether a candidate has ignored a vote for that reason. */
final class WriteProtection implements Checker {
    private boolean hasIgnoredVote;

    @Override
    public void after(Occurrence o, World world) {
        if (o.kind() == Occurrence.Kind.STARTED && LeaderView.PART.equals(o.part())) {
            ((Simulation) world).deliverRequestNow(o.node(), LeaderView.PART, new ElectionAsk.ProtectWrites());
        } else if (o.message() instanceof ElectionMessage message
                && message.body() instanceof ElectionMessage.VoteGranted) {
            hasIgnoredVote |=
                    o.explanations().stream().anyMatch(each -> each.key().equals("ignored-message"));
        }
    }

    boolean hasIgnoredVote() {
        return hasIgnoredVote;
    }
}
