package dev.regente.sim.explore.kernel;

import dev.regente.election.kernel.Kernel;
import dev.regente.election.kernel.Value;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The state of one node in the model checker: its process, clock, disk and connections. Immutable.
 *
 * <p>The disk holds named logs of records, called stores. Where a method takes {@code keepsOnlyLast}, that predicate
 * selects the stores in which each write replaces all earlier records.
 *
 * @param up whether the node's process is running
 * @param life the number of processes started on this node so far
 * @param wipes the number of disks lost on this node so far
 * @param copies how often the disk of this node was restored from an older copy
 * @param clock the local time in nanoseconds
 * @param kernel the saved state of the node's {@linkplain Kernel kernel}; null if the node is down
 * @param timers the names of the running timers, sorted
 * @param durable the records on the disk, oldest first, keyed by the name of their store
 * @param pending the writes that are not durable yet, oldest first
 * @param tickets the number of writes that the current process has issued; each write has a ticket
 * @param links a bit mask of the peers to which this node believes it is connected. The upper half has those
 *     that were down when the process started, and of which an oracle has yet to tell it
 */
public record NodeState(
        boolean up,
        int life,
        int wipes,
        int copies,
        long clock,
        Value kernel,
        List<String> timers,
        Map<String, List<Value>> durable,
        List<Write> pending,
        long tickets,
        long links) {
    /** A write that is not durable yet. */
    public record Write(String store, long ticket, Value record) {}

    /** Copies the collections. */
    public NodeState {
        timers = List.copyOf(timers);
        pending = List.copyOf(pending);
        durable = Collections.unmodifiableMap(new TreeMap<>(durable));
    }

    static NodeState createDown(int life, int wipes, int copies, long clock, Map<String, List<Value>> durable) {
        return new NodeState(false, life, wipes, copies, clock, null, List.of(), durable, List.of(), 0, 0);
    }

    /** Returns the durable records of a store. */
    public List<Value> durable(String store) {
        return durable.getOrDefault(store, List.of());
    }

    /** Returns the state just after a process has started, before it handles its first event. */
    NodeState afterStart(long connected) {
        return new NodeState(true, life + 1, wipes, copies, clock, null, List.of(), durable, List.of(), 0, connected);
    }

    /**
     * Returns the state after a crash. The oldest pending writes reach the disk and the others are lost; {@code kept}
     * is the number that reach the disk.
     */
    NodeState afterCrash(int kept, Predicate<String> keepsOnlyLast) {
        NodeState rest = this;
        for (int i = 0; i < kept; i++) {
            rest = rest.afterOldestWriteSynced(keepsOnlyLast);
        }
        return createDown(life, wipes, copies, clock, rest.durable);
    }

    /** Returns the state after the loss of the process and the disk. */
    NodeState afterDiskLoss() {
        return createDown(life, wipes + 1, 0, clock, Map.of());
    }

    /**
     * Returns the state after a crash in which the disk is replaced by an older copy. Each store keeps only its first
     * {@code records} records.
     */
    NodeState afterRestoreFromBackup(int records) {
        Map<String, List<Value>> older = new TreeMap<>(durable);
        older.replaceAll((store, all) -> all.subList(0, Math.min(records, all.size())));
        return createDown(life, wipes, copies + 1, clock, older);
    }

    /** Returns the state in which the oldest pending write is durable. */
    NodeState afterOldestWriteSynced(Predicate<String> keepsOnlyLast) {
        Write oldest = pending.get(0);
        List<Value> records = new ArrayList<>(keepsOnlyLast.test(oldest.store()) ? List.of() : durable(oldest.store()));
        records.add(oldest.record());
        Map<String, List<Value>> more = new TreeMap<>(durable);
        more.put(oldest.store(), List.copyOf(records));
        List<Write> rest = pending.subList(1, pending.size());
        return new NodeState(up, life, wipes, copies, clock, kernel, timers, more, rest, tickets, links);
    }

    /** Returns the state after the connection to {@code peer} opened or closed. */
    NodeState afterLinkChange(int peer, boolean connected) {
        long others = links & ~(1L << peer) & ~unreportedBit(peer);
        long bits = connected ? others | (1L << peer) : others;
        return new NodeState(up, life, wipes, copies, clock, kernel, timers, durable, pending, tickets, bits);
    }

    static long unreportedBit(int peer) {
        return 1L << (Integer.SIZE + peer);
    }

    NodeState afterClockJump(long nanos) {
        return new NodeState(up, life, wipes, copies, clock + nanos, kernel, timers, durable, pending, tickets, links);
    }

    /**
     * Returns the state after an event, given the kernel's new saved state, the running timers, the pending writes and
     * the latest write's ticket.
     */
    NodeState afterEvent(Value saved, List<String> running, List<Write> writes, long lastTicket) {
        return new NodeState(up, life, wipes, copies, clock, saved, running, durable, writes, lastTicket, links);
    }
}
