import dev.regente.election.kernel.Host;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Restored;
import dev.regente.election.kernel.Value;
import dev.regente.election.protocol.ElectionNotice;
import dev.regente.sim.algorithm.paper.AlgorithmKernel;
import dev.regente.sim.algorithm.paper.Setting;
import java.util.Set;
import java.util.TreeSet;

/** One node that elects by majority, as the last lab had it. README.md says what to add. */
public final class Lease extends AlgorithmKernel<Lease.Message> {
    public sealed interface Message {}

    public record AskVote(long term) implements Message {}

    public record Vote(long term) implements Message {}

    public record Heartbeat(long term) implements Message {}

    public record Heard(long term) implements Message {}

    private long term;
    private NodeId votedFor;
    /** The write of the newest vote, or 0 once it is on disk. */
    private long writing;

    private final Set<NodeId> votes = new TreeSet<>();
    private final Set<NodeId> heard = new TreeSet<>();

    public Lease(Setting setting) {
        super(setting);
    }

    @Override
    public void started(Restored restored, long identity, Host<Message> current) {
        restored.last("vote").map(Value.Rec.class::cast).ifPresent(vote -> {
            term = vote.num("term");
            votedFor = vote.node("for");
        });
        super.started(restored, identity, current);
    }

    @Override
    protected void begin() {
        waitForLeader();
    }

    private void waitForLeader() {
        host.startTimer("ELECTION", setting.timeoutNanos(), 2 * setting.timeoutNanos());
    }

    private boolean isMajority(Set<NodeId> nodes) {
        return 2 * nodes.size() > setting.size();
    }

    private void vote(long inTerm, NodeId candidate) {
        follow(null);
        term = inTerm;
        votedFor = candidate;
        writing = host.persist("vote", Value.rec("vote").with("term", term).with("for", votedFor));
        waitForLeader();
    }

    @Override
    public void durable(long ticket, Host<Message> current) {
        if (ticket != writing) {
            return;
        }
        writing = 0;
        if (self.equals(votedFor)) {
            votes.clear();
            votes.add(self);
            sendToOthers(new AskVote(term));
        } else {
            host.send(votedFor, new Vote(term));
        }
    }

    private void sendToOthers(Message message) {
        for (NodeId node : setting.nodes()) {
            if (!node.equals(self)) {
                host.send(node, message);
            }
        }
    }

    @Override
    public void received(NodeId from, Message message, Host<Message> current) {
        if (message instanceof AskVote ask && ask.term() > term) {
            vote(ask.term(), from);
        } else if (message instanceof Vote vote && vote.term() == term && self.equals(votedFor) && leader() == null) {
            votes.add(from);
            if (isMajority(votes)) {
                host.stopTimer("ELECTION");
                lead(term);
                // Add the lease: LeadUntil tells how long this lead lasts, by the clock of this node.
                heard.addAll(setting.nodes());
                beat();
            }
        } else if (message instanceof Heartbeat beat && beat.term() >= term) {
            if (beat.term() > term) {
                term = beat.term();
                votedFor = null;
                writing = 0;
            }
            follow(from);
            waitForLeader();
            host.send(from, new Heard(term));
        } else if (message instanceof Heard answer && answer.term() == term) {
            heard.add(from);
        }
    }

    private void beat() {
        sendToOthers(new Heartbeat(term));
        host.startTimer("BEAT", setting.heartbeatNanos(), setting.heartbeatNanos());
        host.startTimer("COUNT", setting.timeoutNanos(), setting.timeoutNanos());
    }

    @Override
    public void timerFired(String timer, Host<Message> current) {
        boolean leads = self.equals(leader());
        if (timer.equals("ELECTION")) {
            vote(term + 1, self);
        } else if (timer.equals("BEAT") && leads) {
            sendToOthers(new Heartbeat(term));
            host.startTimer("BEAT", setting.heartbeatNanos(), setting.heartbeatNanos());
        } else if (timer.equals("COUNT") && leads) {
            heard.add(self);
            if (isMajority(heard)) {
                heard.clear();
                host.startTimer("COUNT", setting.timeoutNanos(), setting.timeoutNanos());
            } else {
                follow(null);
                waitForLeader();
            }
        }
    }

    @Override
    protected Value.Rec saveMore() {
        // Save a map as a record with a field for each node. Read it with state.rec(name), has(field) and num(field).
        return Value.rec("lease")
                .with("term", term)
                .with("votedFor", votedFor)
                .with("writing", writing)
                .with("votes", Value.nodes(votes))
                .with("heard", Value.nodes(heard));
    }

    @Override
    protected void restoreMore(Value.Rec state) {
        term = state.num("term");
        votedFor = state.node("votedFor");
        writing = state.num("writing");
        votes.clear();
        votes.addAll(state.nodes("votes"));
        heard.clear();
        heard.addAll(state.nodes("heard"));
    }
}
