package dev.regente.sales.replica;

import dev.regente.election.kernel.Event;
import dev.regente.election.kernel.Explanation;
import dev.regente.election.kernel.Host;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Notice;
import dev.regente.election.kernel.Restored;
import dev.regente.election.kernel.Roster;
import dev.regente.election.kernel.Value;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;

/**
 * A replica kernel that a test drives: it takes events, and returns effects as text. A write becomes durable only when
 * the test says so.
 */
final class TestReplica implements Host<ReplicaMessage> {
    static final NodeId N1 = NodeId.of(1);
    static final NodeId N2 = NodeId.of(2);
    static final NodeId N3 = NodeId.of(3);

    /** At most two entries and two messages in flight, so that tests see batches and windows. */
    static final ReplicaConfig SMALL = new ReplicaConfig(
            ReplicaConfig.Timing.DEFAULTS,
            new ReplicaConfig.Limits(2, 256 * 1024, 64, 2, 4, 3, 10_000, 8 * 1024 * 1024));

    private final ReplicaKernel kernel;
    private final List<String> effects = new ArrayList<>();
    private final List<Value> written = new ArrayList<>();
    /** The records of earlier processes. */
    private final List<Value> restored = new ArrayList<>();

    private long nonce;
    private long tickets;
    private long now;

    private TestReplica(VotingStatus onNewDisk) {
        kernel = new ReplicaKernel(Roster.of(3), N1, SMALL, 0, Position.START, onNewDisk);
        kernel.on(new Event.Started<>(new Restored(Map.of()), 7), this);
    }

    /** Node 1 of three, with a new disk and this start state. */
    static TestReplica newDisk(VotingStatus start) {
        return new TestReplica(start);
    }

    TestReplica(int nodes, long appliedIndex, List<Value> log, ReplicaRule... removed) {
        EnumSet<ReplicaRule> rules = EnumSet.noneOf(ReplicaRule.class);
        rules.addAll(List.of(removed));
        kernel = new ReplicaKernel(Roster.of(nodes), N1, SMALL, appliedIndex, Position.START, rules);
        kernel.on(new Event.Started<>(new Restored(Map.of("journal", log)), 7), this);
    }

    private TestReplica(long copy, List<Value> log) {
        restored.addAll(log);
        kernel = new ReplicaKernel(Roster.of(3), N1, SMALL, 0, Position.START, EnumSet.noneOf(ReplicaRule.class));
        kernel.on(new Event.Started<>(new Restored(Map.of("journal", log), copy), 7), this);
    }

    /** Node 1, whose database is a backup or snapshot at this position. */
    TestReplica(int nodes, Position installed, List<Value> log) {
        this(nodes, installed, log, VotingStatus.VOTES);
    }

    TestReplica(int nodes, Position installed, List<Value> log, VotingStatus onNewDisk) {
        restored.addAll(log);
        kernel = new ReplicaKernel(Roster.of(nodes), N1, SMALL, installed.index(), installed, onNewDisk)
                .checkingBackup();
        kernel.on(new Event.Started<>(new Restored(Map.of("journal", log)), 7), this);
    }

    /** Node 1 of three after the restart of this disk, which was last copied under this number. */
    static TestReplica restarted(long copy, List<Value> log) {
        return new TestReplica(copy, log);
    }

    /** Like {@link #with}, but the disk returned from a copy with this number. Its questions are the first effects. */
    static TestReplica copied(long copy, long promised, long... terms) {
        return new TestReplica(copy, log(promised, terms));
    }

    /** Node 1 of three, with an empty disk. */
    static TestReplica fresh() {
        return new TestReplica(3, 0, List.of());
    }

    /** Node 1 of three whose log has entries of these terms, and which promised this term. */
    static TestReplica with(long promised, long... terms) {
        TestReplica bench = new TestReplica(3, 0, log(promised, terms));
        bench.effects.clear();
        return bench;
    }

    private static List<Value> log(long promised, long... terms) {
        List<Value> log = new ArrayList<>();
        for (int i = 0; i < terms.length; i++) {
            log.add(appended(i + 1, terms[i]));
        }
        if (promised > 0) {
            log.add(Value.rec("promise").with("term", promised));
        }
        return log;
    }

    /** Node 1 of three, serving term 1 with node 2's copy of the opening entry. */
    static TestReplica serving() {
        TestReplica bench = fresh();
        bench.ask(new ReplicaRequest.Lead(1));
        bench.makeDurable();
        bench.receive(N2, new ReplicaMessage.Promised(1, Position.START));
        bench.makeDurable();
        bench.receive(N2, new ReplicaMessage.Ack(1, 1, 1, 0, 0));
        return bench;
    }

    static Value appended(long index, long term) {
        return Value.rec("append")
                .with("index", index)
                .with("term", term)
                .with("payload", entry(term, index).payload());
    }

    /** The entry that every test log has at this index under this term. */
    static Entry entry(long term, long index) {
        return new Entry(term, payload("v" + term + "." + index));
    }

    static Value.Bytes payload(String text) {
        return Value.of(text.getBytes(StandardCharsets.UTF_8));
    }

    static List<Entry> entries(long from, long... terms) {
        List<Entry> entries = new ArrayList<>();
        for (int i = 0; i < terms.length; i++) {
            entries.add(entry(terms[i], from + i));
        }
        return entries;
    }

    // ---- events in, effects out

    List<String> ask(ReplicaRequest ask) {
        return on(new Event.Asked<>(ask));
    }

    List<String> receive(NodeId from, ReplicaMessage message) {
        return on(new Event.Received<>(from, message));
    }

    List<String> fire(String timer) {
        return on(new Event.TimerFired<>(timer));
    }

    /** Makes all writes so far durable. */
    List<String> makeDurable() {
        return on(new Event.Durable<>(tickets));
    }

    List<String> makeDurable(long ticket) {
        return on(new Event.Durable<>(ticket));
    }

    List<String> on(Event<ReplicaMessage> event) {
        effects.clear();
        kernel.on(event, this);
        return List.copyOf(effects);
    }

    /** The notices and messages of the last event, without timers, writes and explanations. */
    List<String> output() {
        return effects.stream()
                .filter(effect -> effect.startsWith("notice") || effect.startsWith("to "))
                .toList();
    }

    /** All records on the disk, if all writes are durable. */
    List<Value> disk() {
        List<Value> all = new ArrayList<>(restored);
        all.addAll(written);
        return all;
    }

    /** The number under which this node last asked the others where their logs end. */
    long nonce() {
        return nonce;
    }

    List<Value> written() {
        return List.copyOf(written);
    }

    ReplicaKernel kernel() {
        return kernel;
    }

    // ---- host

    @Override
    public long now() {
        return now;
    }

    @Override
    public void send(NodeId to, ReplicaMessage message) {
        if (message instanceof ReplicaMessage.LogEndRequest mark) {
            nonce = mark.nonce();
        }
        effects.add("to " + to + " " + message);
    }

    @Override
    public void startTimer(String timer, long atLeastNanos, long atMostNanos) {
        effects.add("start " + timer + " " + atLeastNanos / 1_000_000 + "ms");
    }

    @Override
    public void stopTimer(String timer) {
        effects.add("stop " + timer);
    }

    @Override
    public long persist(String store, Value record) {
        effects.add("persist " + store + " " + record);
        written.add(record);
        return ++tickets;
    }

    @Override
    public int choose(String label, int n) {
        throw new AssertionError("a replica chooses nothing, and asked for " + label);
    }

    @Override
    public void publish(Notice notice) {
        effects.add("notice " + notice);
    }

    @Override
    public void explain(Explanation explanation) {
        effects.add("explain " + explanation);
    }
}
