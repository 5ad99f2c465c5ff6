import dev.regente.election.kernel.Ask;
import dev.regente.election.kernel.Host;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Restored;
import dev.regente.election.kernel.StateFields;
import dev.regente.election.kernel.Value;
import dev.regente.sim.algorithm.paper.AlgorithmKernel;
import dev.regente.sim.algorithm.paper.Sale;
import dev.regente.sim.algorithm.paper.Setting;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** One node of a replicated log. README.md says what it must do. */
public final class Log extends AlgorithmKernel<Log.Message> {
    /** An entry of the log. Its sale is empty if it has none. */
    public record Entry(long term, String sale) {
        Value toValue() {
            return Value.rec("entry").with("term", term).with("sale", sale);
        }

        static Entry of(Value.Rec value) {
            return new Entry(value.num("term"), value.text("sale"));
        }
    }

    /** What nodes say to each other. */
    public sealed interface Message {
        long term();
    }

    public record AskVote(long term, long lastTerm, int length) implements Message {}

    public record Vote(long term) implements Message {}

    /** The entries that follow the first `start` entries of the leader's log, of which the last has `startTerm`. */
    public record Append(long term, int start, long startTerm, List<Entry> entries, int committed) implements Message {
        public Append {
            entries = List.copyOf(entries);
        }
    }

    // Add the answers to an Append here.

    // Your state goes here, and into fields().
    private int committed;

    public Log(Setting setting) {
        super(setting);
    }

    /** This node is in a new term, and knows no leader. */
    private void termChanged() {}

    /** This node has just become the leader. */
    private void elected() {
        heartbeat();
    }

    /** On the leader: a client sends a sale, perhaps not for the first time. */
    private void sold(String sale) {
        // Append it to the log, call store(), and send it to the others.
    }

    /** On the leader: it is time for a heartbeat. */
    private void heartbeat() {
        for (NodeId node : setting.others()) {
            // Send the entries that this node may lack.
            host.send(node, new Append(term, 0, 0, List.of(), committed));
        }
    }

    /** On a follower: a message of the leader of this term. */
    private void appended(Append append) {
        // Record a committed sale with host.publish(new Sale.Recorded(sale)).
    }

    /** On the leader or a follower: all that store() wrote is on disk. */
    private void written() {}

    /** On the leader: one of your answers, of this term. */
    private void answered(NodeId from, Message answer) {}

    @Override
    protected void fields(StateFields state) {
        givenFields(state);
        // For a Map<NodeId, Long>: state.byNode("name", "item", "value", map)
        committed = state.integer("committed", committed);
    }

    // The election and the disk are given: you need not change anything below this line.

    private long term;
    private NodeId votedFor;
    private final List<Entry> log = new ArrayList<>();
    private final Set<NodeId> votes = new TreeSet<>();
    /** The newest write, or 0 once everything is on disk. */
    private long writing;

    /** Returns the term of the last one of the first `length` entries; 0 for none. */
    private long termAt(int length) {
        return length == 0 ? 0 : log.get(length - 1).term();
    }

    /** Begins to write term, vote and log to the disk. */
    private void store() {
        Value.Rec state = Value.rec("log").with("term", term).with("for", votedFor);
        writing = host.persist("log", state.with("entries", Value.seq(log, Entry::toValue)));
    }

    @Override
    public void started(Restored restored, long identity, Host<Message> current) {
        restored.last("log").map(Value.Rec.class::cast).ifPresent(state -> {
            term = state.num("term");
            votedFor = state.node("for");
            state.seq("entries").forEach(entry -> log.add(Entry.of((Value.Rec) entry)));
        });
        super.started(restored, identity, current);
    }

    @Override
    protected void begin() {
        waitForLeader();
    }

    private void waitForLeader() {
        host.startTimer("TICK", setting.timeoutNanos(), 2 * setting.timeoutNanos());
    }

    private void enterTerm(long newer) {
        if (self.equals(leader())) {
            waitForLeader();
        }
        follow(null);
        term = newer;
        votedFor = null;
        votes.clear();
        termChanged();
    }

    private void vote(NodeId candidate) {
        votedFor = candidate;
        store();
        waitForLeader();
    }

    @Override
    public void timerFired(String timer, Host<Message> current) {
        if (self.equals(leader())) {
            heartbeat();
            host.startTimer("TICK", setting.heartbeatNanos(), setting.heartbeatNanos());
        } else {
            enterTerm(term + 1);
            vote(self);
        }
    }

    @Override
    public void durable(long ticket, Host<Message> current) {
        if (ticket != writing) {
            return;
        }
        writing = 0;
        if (leader() != null) {
            written();
        } else if (self.equals(votedFor)) {
            votes.add(self);
            for (NodeId node : setting.others()) {
                host.send(node, new AskVote(term, termAt(log.size()), log.size()));
            }
        } else if (votedFor != null) {
            host.send(votedFor, new Vote(term));
        }
    }

    @Override
    public void received(NodeId from, Message message, Host<Message> current) {
        if (message.term() > term) {
            enterTerm(message.term());
        } else if (message.term() < term) {
            return;
        }
        if (message instanceof AskVote ask) {
            long lastTerm = termAt(log.size());
            boolean upToDate = ask.lastTerm() > lastTerm || (ask.lastTerm() == lastTerm && ask.length() >= log.size());
            if (votedFor == null && leader() == null && upToDate) {
                vote(from);
            }
        } else if (message instanceof Vote) {
            votes.add(from);
            if (leader() == null && votes.contains(self) && 2 * votes.size() > setting.size()) {
                lead(term);
                host.startTimer("TICK", setting.heartbeatNanos(), setting.heartbeatNanos());
                elected();
            }
        } else if (message instanceof Append append) {
            follow(from);
            waitForLeader();
            appended(append);
        } else if (self.equals(leader())) {
            answered(from, message);
        }
    }

    @Override
    public void asked(Ask ask, Host<Message> current) {
        if (ask instanceof Sale sale && self.equals(leader())) {
            sold(sale.id());
        }
    }

    private void givenFields(StateFields state) {
        term = state.number("term", term);
        votedFor = state.node("votedFor", votedFor);
        state.items("log", log, Entry::toValue, Entry::of);
        state.nodes("votes", votes);
        writing = state.number("writing", writing);
    }
}
