package dev.regente.sim.sales;

import dev.regente.election.kernel.Kernel;
import dev.regente.election.kernel.Notice;
import dev.regente.election.kernel.Value;
import dev.regente.sales.replica.Entry;
import dev.regente.sales.replica.ReplicaKernel;
import dev.regente.sales.replica.ReplicaLog;
import dev.regente.sales.replica.ReplicaNotice;
import dev.regente.sim.explore.kernel.NodeState;
import dev.regente.sim.explore.kernel.StateChecks;
import dev.regente.sim.explore.kernel.Step;
import dev.regente.sim.explore.search.BrokenProperty;
import dev.regente.sim.sales.ReplicaChecker.Fact;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Checks the safety properties of the replicated log during a state-space search. {@link ReplicaChecker} defines these
 * properties. With each state, the search stores the history of committed entries, and passes it to these methods as
 * {@code memory}. The checks read everything else from the nodes' states.
 */
final class ReplicaStateChecks implements StateChecks {
    /** The committed entries by index, each with the smallest term under which it is known to be committed. */
    private record CommitHistory(Map<Long, Fact> committed) {}

    /**
     * The facts about one node that the checks of a state need.
     *
     * @param serves the node's term if it accepts proposals as the leader, and otherwise 0
     * @param excused whether the node's disk was lost or restored from a copy. Such a node is not required to hold the
     *     committed entries
     */
    private record NodeSummary(long serves, List<Entry> log, ReplicaChecker.DiskContent disk, boolean excused) {}

    @Override
    public Object initialMemory() {
        return new CommitHistory(Map.of());
    }

    /**
     * Returns whether a step commits an entry or hands one to the application, and so may change the history of
     * committed entries.
     */
    @Override
    public boolean affectsMemory(Step step) {
        return readCommitIndex(step.after()) > readCommitIndex(step.before())
                || step.notices().stream().anyMatch(ReplicaNotice.Committed.class::isInstance);
    }

    private static Value.Rec readSharedState(NodeState node) {
        return ((Value.Rec) node.kernel()).rec("shared");
    }

    private static long readCommitIndex(NodeState node) {
        return node.kernel() == null ? 0 : readSharedState(node).num("commit");
    }

    private static List<Entry> readLog(NodeState node) {
        return readSharedState(node).rec("journal").seq("entries").stream()
                .map(Entry::fromValue)
                .toList();
    }

    private static long readTerm(NodeState node) {
        Value.Rec kernel = (Value.Rec) node.kernel();
        long leads = kernel.rec("coordinator").num("term");
        return leads > 0 ? leads : kernel.rec("voter").num("obeyedTerm");
    }

    /**
     * Checks that a node never truncates entries that it has published as committed, and that it publishes entries in
     * order and without gaps.
     */
    @Override
    public BrokenProperty checkStep(Step step) {
        long published = step.before().kernel() == null
                ? 0
                : readSharedState(step.before()).num("published");
        for (NodeState.Write written : step.written()) {
            Value.Rec rec = (Value.Rec) written.record();
            if (rec.name().equals("truncate") && rec.num("from") <= published) {
                return new BrokenProperty(
                        "NotTruncated",
                        step.node() + " truncated its log from index " + rec.num("from")
                                + ", although it had reported entries up to index " + published + " as committed");
            }
        }
        for (Notice notice : step.notices()) {
            if (notice instanceof ReplicaNotice.Contradicted) {
                return new BrokenProperty(
                        "NotTruncated", step.node() + " has committed entries that other nodes lack: " + notice);
            }
            if (notice instanceof ReplicaNotice.Committed committed && committed.index() != ++published) {
                return new BrokenProperty(
                        "InOrder", step.node() + " reported entry " + committed.index() + " as committed out of order");
            }
        }
        return null;
    }

    /**
     * Returns the history of committed entries after a step. Reports a violation if two different entries are committed
     * at one index ({@code Agreement}), or if one proposal is committed at two indexes ({@code NoDouble}).
     */
    @Override
    public Object updateMemory(Object memory, Step step, Consumer<BrokenProperty> broken) {
        Map<Long, Fact> committed = new TreeMap<>(((CommitHistory) memory).committed());
        if (step.after().kernel() != null) {
            List<Entry> log = readLog(step.after());
            for (long index = readCommitIndex(step.before()) + 1; index <= readCommitIndex(step.after()); index++) {
                onCommitted(index, new Fact(log.get((int) index - 1), readTerm(step.after())), committed, broken);
            }
        }
        for (Notice notice : step.notices()) {
            if (notice instanceof ReplicaNotice.Committed published) {
                Fact known = committed.get(published.index());
                Entry entry = new Entry(published.term(), published.payload());
                if (known == null || !known.entry().equals(entry)) {
                    broken.accept(new BrokenProperty(
                            "Agreement",
                            step.node() + " reported " + entry + " as committed at index " + published.index()
                                    + ", but " + ReplicaChecker.describeCommitted(known)));
                }
            }
        }
        return new CommitHistory(committed);
    }

    private static void onCommitted(long index, Fact fact, Map<Long, Fact> committed, Consumer<BrokenProperty> broken) {
        Fact known = committed.get(index);
        if (known != null && !known.entry().equals(fact.entry())) {
            broken.accept(new BrokenProperty(
                    "Agreement",
                    "two different entries were committed at index " + index + ": " + fact.entry() + " and "
                            + known.entry()));
            return;
        }
        committed.forEach((other, twin) -> {
            if (other != index
                    && !twin.entry().isOpening()
                    && twin.entry().payload().equals(fact.entry().payload())) {
                broken.accept(new BrokenProperty(
                        "NoDouble",
                        "the proposal " + twin.entry().payload() + " was committed twice, at indexes " + other + " and "
                                + index));
            }
        });
        if (known == null || fact.by() < known.by()) {
            committed.put(index, fact);
        }
    }

    /** Extracts from a node's state what is needed to check the properties of the whole cluster. */
    @Override
    public Object extractFact(NodeState node, Kernel<?> kernel) {
        ReplicaChecker.DiskContent disk = new ReplicaChecker.DiskContent();
        node.durable(ReplicaLog.STORE).forEach(record -> disk.applyRecord((Value.Rec) record));
        boolean serves = kernel instanceof ReplicaKernel replica && replica.isServing();
        return new NodeSummary(
                serves ? readTerm(node) : 0,
                serves ? readLog(node) : List.of(),
                disk,
                node.wipes() + node.copies() > 0);
    }

    /**
     * Checks that every leader that accepts proposals has all committed entries ({@code NoLoss}), and that a majority
     * stores each of them ({@code Copies}).
     */
    @Override
    public List<BrokenProperty> checkState(Object memory, List<Object> facts) {
        for (Map.Entry<Long, Fact> each : ((CommitHistory) memory).committed().entrySet()) {
            int index = (int) (long) each.getKey();
            Fact fact = each.getValue();
            int copies = 0;
            for (Object of : facts) {
                NodeSummary node = (NodeSummary) of;
                boolean has =
                        node.log().size() >= index && node.log().get(index - 1).equals(fact.entry());
                if (node.serves() >= fact.by() && !has) {
                    return List.of(new BrokenProperty(
                            "NoLoss",
                            "the coordinator of term " + node.serves() + " accepts requests, but lacks entry " + index
                                    + ", which was committed in term " + fact.by()));
                }
                copies += node.excused() || node.disk().holdsDurably(index, fact) ? 1 : 0;
            }
            if (2 * copies <= facts.size()) {
                return List.of(new BrokenProperty(
                        "Copies",
                        "entry " + index + " was committed in term " + fact.by() + ", but is durable on only " + copies
                                + " of " + facts.size() + " nodes, which is not a majority"));
            }
        }
        return List.of();
    }
}
