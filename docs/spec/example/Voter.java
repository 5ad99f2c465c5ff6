import dev.regente.election.kernel.Host;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.StateFields;
import dev.regente.sim.algorithm.paper.AlgorithmKernel;
import dev.regente.sim.algorithm.paper.Setting;
import java.util.TreeSet;

/** One round of votes, as in Vote.tla. The setting {@code votes-twice} adds a mistake. */
public final class Voter extends AlgorithmKernel<Voter.Message> {
    public sealed interface Message {}

    public record Ask() implements Message {}

    public record Grant() implements Message {}

    private NodeId votedFor;
    private final TreeSet<NodeId> votes = new TreeSet<>();

    public Voter(Setting setting) {
        super(setting);
    }

    @Override
    protected void begin() {
        host.startTimer("campaign", 0, setting.timeoutNanos());
    }

    @Override
    public void timerFired(String timer, Host<Message> host) {
        if (votedFor == null) {
            votedFor = self;
            setting.others().forEach(node -> host.send(node, new Ask()));
        }
    }

    @Override
    public void received(NodeId from, Message message, Host<Message> host) {
        if (message instanceof Ask && (votedFor == null || setting.flag("votes-twice", false))) {
            votedFor = from;
            host.send(from, new Grant());
        } else if (message instanceof Grant && votes.add(from) && 2 * (votes.size() + 1) > setting.size()) {
            lead();
        }
    }

    @Override
    protected void fields(StateFields state) {
        votedFor = state.node("votedFor", votedFor);
        state.nodes("votes", votes);
    }
}
