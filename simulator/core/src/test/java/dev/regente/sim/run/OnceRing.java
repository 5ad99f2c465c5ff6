package dev.regente.sim.run;

import dev.regente.election.kernel.Event;
import dev.regente.election.kernel.Host;
import dev.regente.election.kernel.Kernel;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Value;
import dev.regente.election.protocol.ElectionNotice;
import dev.regente.sim.algorithm.paper.Setting;
import java.util.ArrayList;
import java.util.List;

/** A beginner's ring election: each starter sends a proposal round the ring. It detects no crash and knows no initial leader. */
public final class OnceRing implements Kernel<OnceRing.Proposal> {
    /** The largest id among the nodes that it passed. */
    public record Proposal(int largest, List<NodeId> passed) {}

    private final Setting place;

    public OnceRing(Setting place) {
        this.place = place;
    }

    @Override
    public void on(Event<Proposal> event, Host<Proposal> host) {
        int own = place.self().number();
        if (event instanceof Event.Started && place.starts()) {
            host.send(place.ahead(1), new Proposal(own, List.of(place.self())));
        } else if (event instanceof Event.Received<Proposal> received) {
            Proposal proposal = received.message();
            if (!proposal.passed().get(0).equals(place.self())) {
                List<NodeId> passed = new ArrayList<>(proposal.passed());
                passed.add(place.self());
                host.send(place.ahead(1), new Proposal(Math.max(own, proposal.largest()), passed));
            } else {
                if (proposal.largest() == own) {
                    host.publish(new ElectionNotice.Elected(0));
                }
                host.publish(new ElectionNotice.LeaderChanged(
                        NodeId.of(proposal.largest()), 0, false, "largest-of-the-ring"));
            }
        }
    }

    @Override
    public Value save() {
        return Value.rec("once");
    }

    @Override
    public void restore(Value state) {}
}
