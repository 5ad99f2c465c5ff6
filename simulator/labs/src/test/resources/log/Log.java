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
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The reference solution. */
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

    public record Stored(long term, int length) implements Message {}

    public record Refused(long term, int start) implements Message {}

    private int committed;
    /** On a follower: the length up to which its log is known to equal that of the leader of this term. */
    private int matching;
    /** On the leader: where the next Append to each node starts. */
    private final Map<NodeId, Long> starts = new TreeMap<>();
    /** On the leader: how many of its entries each node has on disk. */
    private final Map<NodeId, Long> stored = new TreeMap<>();

    public Log(Setting setting) {
        super(setting);
    }

    private void termChanged() {
        matching = 0;
    }

    private void elected() {
        for (NodeId node : setting.nodes()) {
            starts.put(node, (long) log.size());
            stored.put(node, 0L);
        }
        append("");
    }

    private void sold(String sale) {
        if (log.stream().noneMatch(entry -> entry.sale().equals(sale))) {
            append(sale);
        }
    }

    private void append(String sale) {
        log.add(new Entry(term, sale));
        store();
        heartbeat();
    }

    private void heartbeat() {
        for (NodeId node : setting.others()) {
            replicate(node);
        }
    }

    private void replicate(NodeId node) {
        int start = starts.get(node).intValue();
        host.send(node, new Append(term, start, termAt(start), log.subList(start, log.size()), committed));
    }

    private void appended(Append append) {
        if (append.start() > log.size() || termAt(append.start()) != append.startTerm()) {
            host.send(leader(), new Refused(term, Math.min(append.start() - 1, log.size())));
            return;
        }
        int length = append.start();
        boolean changed = false;
        for (Entry entry : append.entries()) {
            length++;
            if (length > log.size() || termAt(length) != entry.term()) {
                log.subList(length - 1, log.size()).clear();
                log.add(entry);
                changed = true;
            }
        }
        matching = Math.max(matching, length);
        commit(Math.min(append.committed(), matching));
        if (changed) {
            store();
        } else if (writing == 0) {
            written();
        }
    }

    private void written() {
        if (self.equals(leader())) {
            acknowledged(self, log.size());
        } else {
            host.send(leader(), new Stored(term, matching));
        }
    }

    private void answered(NodeId from, Message answer) {
        if (answer instanceof Stored ack) {
            acknowledged(from, ack.length());
        } else if (answer instanceof Refused refusal && refusal.start() < starts.get(from)) {
            starts.put(from, (long) refusal.start());
            replicate(from);
        }
    }

    private void acknowledged(NodeId node, int length) {
        if (length > stored.get(node)) {
            stored.put(node, (long) length);
            starts.put(node, (long) length);
        }
        for (int end = committed + 1; end <= log.size(); end++) {
            int disks = 0;
            for (long each : stored.values()) {
                if (each >= end) {
                    disks++;
                }
            }
            if (2 * disks > setting.size() && termAt(end) == term) {
                commit(end);
            }
        }
    }

    private void commit(int length) {
        while (committed < length) {
            String sale = log.get(committed).sale();
            committed++;
            if (!sale.isEmpty()) {
                host.publish(new Sale.Recorded(sale));
            }
        }
    }

    @Override
    protected void fields(StateFields state) {
        givenFields(state);
        committed = state.integer("committed", committed);
        matching = state.integer("matching", matching);
        state.byNode("starts", "start", "length", starts);
        state.byNode("stored", "stored", "length", stored);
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
