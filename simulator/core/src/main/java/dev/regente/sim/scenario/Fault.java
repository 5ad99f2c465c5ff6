package dev.regente.sim.scenario;

import dev.regente.election.kernel.NodeId;
import dev.regente.sim.core.Latency;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A fault or repair that a scenario injects into a run: at a given virtual time, when a condition comes true, or
 * repeatedly at random.
 *
 * <p>Each kind of fault is a record below. These record components have the same meaning in all of them:
 *
 * <ul>
 * <li>{@code atNanos} is the time at which the fault begins.
 * <li>{@code target} selects the affected nodes, and {@code links} selects the affected network links.
 * <li>{@code forNanos} is the duration, or 0 for a fault that does not end by itself.
 * </ul>
 */
public sealed interface Fault {

    /**
     * Returns the time of the fault in nanoseconds. For a fault inside a {@link When}, returns the delay after the
     * condition has come true.
     */
    long atNanos();

    /** Returns the duration; 0 for a momentary fault and for one that does not end by itself. */
    default long forNanos() {
        return 0;
    }

    /** Returns the nodes that the fault affects; null for a fault of links. */
    default Target target() {
        return null;
    }

    /** Returns the links that the fault affects; null for a fault of nodes. */
    default LinkPattern links() {
        return null;
    }

    /** Returns whether the links or groups of the fault depend on the node that leads when the fault begins. */
    default boolean namesLeader() {
        return links() != null && links().namesLeader();
    }

    /**
     * Returns the time at which the fault ends, as far as it is known before the run, or {@link #atNanos} if the fault
     * does not end by itself.
     */
    default long endNanos() {
        return atNanos() + forNanos();
    }

    /** Formats the fault as in a scenario, on one line. */
    default String text() {
        return FaultFormat.write(this);
    }

    /**
     * Returns the nodes that the fault mentions by their ids. Nodes that are selected by a word such as {@code leader}
     * are not included.
     */
    default List<NodeId> named() {
        List<NodeId> named = new ArrayList<>();
        if (target() instanceof Target.Ids hit) {
            named.addAll(hit.ids());
        }
        if (links() != null) {
            named.addAll(links().named());
        }
        return named;
    }

    /**
     * The target processes crash. They restart after {@code forNanos}, or stay down if that duration is 0.
     *
     * @param silent whether the crash leaves the process's connections open, as a power cut does
     */
    record Crash(long atNanos, Target target, boolean silent, long forNanos) implements Fault {}

    /**
     * The target nodes are started again if they are down.
     *
     * @param as the id of another node, to simulate a process that is started with the wrong id; normally null
     */
    record Restart(long atNanos, Target target, NodeId as) implements Fault {
        /** Creates a restart of processes under their own ids. */
        public Restart(long atNanos, Target target) {
            this(atNanos, target, null);
        }

        @Override
        public List<NodeId> named() {
            List<NodeId> named = Fault.super.named();
            if (as != null) {
                named.add(as);
            }
            return named;
        }
    }

    /** Nodes notice that the leader is gone, and start an election. */
    record Elect(long atNanos, Target target) implements Fault {}

    /**
     * The target nodes, which must be down, get empty disks. Each disk has a random number (its identity) by which
     * peers recognize it, and that number is lost too.
     */
    record Wipe(long atNanos, Target target) implements Fault {}

    /**
     * Disks are replaced by older copies of themselves, as from a backup. A running process is stopped first and
     * restarted afterwards.
     *
     * @param agoNanos the age of the copies
     * @param silent whether the node cannot detect that its disk was restored
     */
    record Restore(long atNanos, Target target, long agoNanos, boolean silent) implements Fault {}

    /** The target processes are paused while their clocks keep running, as in a long garbage collection. */
    record Pause(long atNanos, Target target, long forNanos) implements Fault {}

    /** The target processes are paused and their clocks stop too, as in a suspended virtual machine. */
    record Suspend(long atNanos, Target target, long forNanos) implements Fault {}

    /** Processes take {@code byNanos} to handle each event. */
    record SlowNode(long atNanos, Target target, long byNanos, long forNanos) implements Fault {}

    /** A node or link fails and recovers repeatedly, and is working at the end. */
    sealed interface Flap extends Fault {
        /** Returns the length of each working period. */
        long upNanos();

        /** Returns the length of each failed period. */
        long downNanos();
    }

    /** Processes crash and restart repeatedly. */
    record FlapNode(long atNanos, Target target, long upNanos, long downNanos, long forNanos) implements Flap {}

    /** Every fsync takes longer by {@code byNanos}. */
    record SlowDisk(long atNanos, Target target, long byNanos, long forNanos) implements Fault {}

    /** Every fsync of the process fails, until a restart. */
    record FailDisk(long atNanos, Target target) implements Fault {}

    /**
     * The lease record on this node is deleted, as a Kubernetes Lease can be. The highest fencing token is kept, but
     * the store no longer knows who holds the lease.
     */
    record DeleteRecord(long atNanos, Target target) implements Fault {}

    /** Clocks are set forward. */
    record JumpClock(long atNanos, Target target, long byNanos) implements Fault {}

    /**
     * Clocks run faster by {@code byPpb} parts per billion from the time of the fault, or slower if the value is
     * negative.
     */
    record DriftClock(long atNanos, Target target, long byPpb) implements Fault {}

    /**
     * A network partition: no message passes between different groups.
     *
     * @param healNanos the time at which the partition ends (not a duration), or 0 if it never ends
     * @param silent whether all connections stay open; otherwise each end may see its connection close
     */
    record Partition(long atNanos, List<List<NodeId>> groups, long healNanos, boolean silent) implements Fault {
        /** Stands for the word {@code others} in a group, as {@link LinkPattern#LEADER} does for {@code leader}. */
        static final NodeId OTHERS = NodeId.of(Integer.MAX_VALUE - 1);

        /** Creates a partition that may close connections. */
        public Partition(long atNanos, List<List<NodeId>> groups, long healNanos) {
            this(atNanos, groups, healNanos, false);
        }

        /** Makes a defensive copy. */
        public Partition {
            groups = groups.stream().map(List::copyOf).toList();
        }

        @Override
        public long forNanos() {
            return Math.max(0, healNanos - atNanos);
        }

        @Override
        public List<NodeId> named() {
            return groups.stream()
                    .flatMap(List::stream)
                    .filter(node -> !node.equals(LinkPattern.LEADER) && !node.equals(OTHERS))
                    .toList();
        }

        @Override
        public boolean namesLeader() {
            return groups.stream().anyMatch(group -> group.contains(LinkPattern.LEADER));
        }

        /**
         * Returns the groups with nodes in place of the words {@code leader} and {@code others}. The leader leaves a
         * group that lists its id.
         *
         * @param leader null unless the partition {@linkplain #namesLeader names the leader}
         */
        public List<List<NodeId>> resolveGroups(NodeId leader, List<NodeId> nodes) {
            List<NodeId> others = new ArrayList<>(nodes);
            others.removeAll(Set.copyOf(named()));
            return groups.stream()
                    .map(group -> group.stream()
                            .flatMap(node -> node.equals(OTHERS) ? others.stream() : Stream.of(node))
                            .filter(node -> !node.equals(leader))
                            .map(node -> node.equals(LinkPattern.LEADER) ? leader : node)
                            .toList())
                    .toList();
        }
    }

    /**
     * No message passes on these links.
     *
     * @param silent whether all connections stay open; otherwise each end may see its connection close
     */
    record Cut(long atNanos, LinkPattern links, long forNanos, boolean silent) implements Fault {
        /** Creates a cut that may close connections. */
        public Cut(long atNanos, LinkPattern links, long forNanos) {
            this(atNanos, links, forNanos, false);
        }

        /** Cuts one link in one direction. */
        public Cut(long atNanos, NodeId from, NodeId to, long forNanos) {
            this(atNanos, new LinkPattern(from, to, false), forNanos);
        }
    }

    /** Links are cut and healed repeatedly. */
    record FlapLink(long atNanos, LinkPattern links, long upNanos, long downNanos, long forNanos) implements Flap {}

    /**
     * An operator changes the voters of the running cluster to {@code voters}, one node at a time. At time 0 this fault
     * sets the initially configured voters instead; the other nodes are observers until they become voters.
     */
    record Members(long atNanos, List<NodeId> voters) implements Fault {
        /** Rejects an empty list of voters. */
        public Members {
            voters = List.copyOf(voters);
            if (voters.isEmpty()) {
                throw new IllegalArgumentException("members must name at least one voting node");
            }
        }

        @Override
        public List<NodeId> named() {
            return voters;
        }
    }

    /** A repair that ends all network partitions and restores all cut links. */
    record Heal(long atNanos) implements Fault {}

    /** Messages on these links are held back, and all arrive when the fault ends. */
    record Clog(long atNanos, LinkPattern links, long forNanos) implements Fault {}

    /** Messages on these links are delayed. */
    record SlowLink(long atNanos, LinkPattern links, long byNanos, long forNanos) implements Fault {}

    /** What a {@link Match} does to a matching message. */
    enum Action {
        DROP,
        DELAY,
        DUPLICATE,
        HOLD,
        CORRUPT
    }

    /**
     * Drops, delays, duplicates, holds back or corrupts the messages that match the pattern {@code messages}.
     *
     * @param nth which matching message is affected: 1 for the first one after the fault begins, 2 for the second, and
     *     so on; 0 if all are affected
     * @param byNanos the length of the delay if the action is {@code DELAY}
     */
    record Match(long atNanos, MessagePattern messages, int nth, Action action, long byNanos, long forNanos)
            implements Fault {
        @Override
        public LinkPattern links() {
            return messages.links();
        }
    }

    /**
     * Ends the {@link Match} fault that has the same message pattern, and delivers the messages that it has held back.
     */
    record Release(long atNanos, MessagePattern messages) implements Fault {
        @Override
        public LinkPattern links() {
            return messages.links();
        }

        /** Returns false, because the pattern only names the other fault, whoever leads now. */
        @Override
        public boolean namesLeader() {
            return false;
        }
    }

    /**
     * A fault that happens once, when a condition comes true.
     *
     * @param what the condition
     * @param nth how many times the condition must come true before the fault happens; at least 1
     * @param then the fault to apply; its {@code atNanos} is the delay after the condition comes true
     */
    record When(Proposition what, int nth, Fault then) implements Fault {
        @Override
        public long atNanos() {
            return 0;
        }

        @Override
        public List<NodeId> named() {
            List<NodeId> named = new ArrayList<>(what.named());
            named.addAll(then.named());
            return named;
        }
    }

    /**
     * A fault whose time is drawn at random between {@code fromNanos} and {@code toNanos}. With a fixed time, the fault
     * would hit the same point of the heartbeat interval in every run.
     *
     * @param then the fault to apply; its own {@code atNanos} is 0
     */
    record Drawn(long fromNanos, long toNanos, Fault then) implements Fault {
        @Override
        public long atNanos() {
            return fromNanos;
        }

        @Override
        public long endNanos() {
            return toNanos + then.endNanos();
        }

        @Override
        public List<NodeId> named() {
            return then.named();
        }
    }

    /**
     * The kinds of faults that {@link Every} picks from at random. A name that ends in {@code _ONE} affects one random
     * node.
     */
    enum Chaos {
        CRASH_RESTART,
        CRASH_LEADER,
        /** All nodes crash, and restart later. */
        POWER_CUT,
        DISK_LOSS,
        PAUSE_ONE,
        PAUSE_LEADER,
        SUSPEND_ONE,
        SLOW_NODE,
        ISOLATE_ONE,
        ISOLATE_LEADER,
        /** The nodes are partitioned into two groups. */
        SPLIT,
        /** The nodes are partitioned into two groups, but one node still reaches both groups. */
        BRIDGE,
        CUT_ONE_WAY,
        FLAP_LINK,
        SLOW_LINK,
        /** The messages of one node are held back for a while. */
        CLOG_ONE,
        /** The messages of several nodes are held back, and the nodes are released in another order. */
        SWIZZLE_CLOG,
        SLOW_DISK,
        FAIL_DISK,
        JUMP_CLOCK,
        DRIFT_CLOCK,
        FLAP_ONE,
        CORRUPT_ONE,
        /** All messages from and to one node are duplicated. */
        DOUBLE_ONE,
        /** A node restarts with an older copy of its disk. */
        DISK_RETURN;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /**
     * Injects a random fault again and again, from {@code atNanos} until {@code untilNanos}.
     *
     * @param interval the distribution of the time between two faults
     * @param pick the kinds of faults to pick from, with their weights
     * @param lasting the distribution of the duration of a fault
     * @param swarm whether each run leaves out a random subset of the kinds
     * @param untilNanos the time at which the random faults stop and all of them are healed
     */
    record Every(
            long atNanos,
            Latency interval,
            SortedMap<Chaos, Integer> pick,
            Latency lasting,
            boolean swarm,
            long untilNanos)
            implements Fault {
        /** Makes a defensive copy. */
        public Every {
            pick = new TreeMap<>(pick);
        }

        @Override
        public long endNanos() {
            return untilNanos;
        }
    }
}
