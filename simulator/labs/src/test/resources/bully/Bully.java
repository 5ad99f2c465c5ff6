import dev.regente.election.kernel.Host;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Value;
import dev.regente.sim.algorithm.paper.AlgorithmKernel;
import dev.regente.sim.algorithm.paper.Setting;

/** The reference solution. */
public final class Bully extends AlgorithmKernel<Bully.Message> {
    public sealed interface Message {}

    public record Election() implements Message {}

    public record Answer() implements Message {}

    public record Coordinator() implements Message {}

    private static final String ANSWER = "ANSWER";
    private static final String COORDINATOR = "COORDINATOR";

    private boolean electing;

    public Bully(Setting setting) {
        super(setting);
    }

    @Override
    protected void begin() {
        if (setting.starts() || setting.restarted()) {
            elect();
        }
    }

    private void elect() {
        electing = true;
        boolean highest = true;
        for (NodeId node : setting.nodes()) {
            if (node.compareTo(self) > 0) {
                highest = false;
                host.send(node, new Election());
            }
        }
        if (highest) {
            win();
        } else {
            host.startTimer(ANSWER, setting.timeoutNanos(), setting.timeoutNanos());
        }
    }

    private void win() {
        electing = false;
        lead();
        for (NodeId node : setting.nodes()) {
            if (!node.equals(self)) {
                host.send(node, new Coordinator());
            }
        }
    }

    @Override
    public void received(NodeId from, Message message, Host<Message> current) {
        if (message instanceof Election) {
            host.send(from, new Answer());
            if (!electing) {
                elect();
            }
        } else if (message instanceof Answer) {
            host.stopTimer(ANSWER);
            host.startTimer(COORDINATOR, 3 * setting.timeoutNanos(), 3 * setting.timeoutNanos());
        } else if (from.compareTo(self) > 0) {
            electing = false;
            host.stopTimer(ANSWER);
            host.stopTimer(COORDINATOR);
            follow(from);
        }
    }

    @Override
    public void timerFired(String timer, Host<Message> current) {
        if (timer.equals(ANSWER)) {
            win();
        } else {
            elect();
        }
    }

    @Override
    public void linkDown(NodeId peer, Host<Message> current) {
        if (peer.equals(leader())) {
            follow(null);
            elect();
        }
    }

    @Override
    protected Value.Rec saveMore() {
        return Value.rec("bully").with("electing", electing);
    }

    @Override
    protected void restoreMore(Value.Rec state) {
        electing = state.flag("electing");
    }
}
