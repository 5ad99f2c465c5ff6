package dev.regente.sim.scenario;

import dev.regente.election.kernel.NodeId;
import dev.regente.sim.core.Latency;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A fault or repair of a scenario: at a moment of virtual time, when a condition comes true, or repeatedly at random.
 *
 * <p>Common components: {@code target} selects the nodes, {@code links} the links; {@code forNanos} is the duration, 0
 * for a fault that does not end by itself.
 */
public sealed interface Fault {

    /** The moment in nanoseconds; inside a {@link When}, the delay after its condition came true. */
    long atNanos();

    /** The duration; 0 for a momentary fault and for one that does not end by itself. */
    default long forNanos() {
        return 0;
    }

    /** The nodes that it hits; null for a fault of links. */
    default Target target() {
        return null;
    }

    /** The links that it hits; null for a fault of nodes. */
    default LinkPattern links() {
        return null;
    }

    /** The end, as far as it is known before the run; {@link #atNanos} if the fault does not end by itself. */
    default long endNanos() {
        return atNanos() + forNanos();
    }

    /** Formats the fault as in a scenario, on one line. */
    default String text() {
        return FaultFormat.write(this);
    }

    /** The nodes that it names. */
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
     * Processes crash, and restart after the given time.
     *
     * @param silent as after a power cut: no connection is closed
     */
    record Crash(long atNanos, Target target, boolean silent, long forNanos) implements Fault {}

    /**
     * Processes start on nodes that are down.
     *
     * @param as the node whose id they use instead of their own; null for their own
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

    /** Nodes that are down lose their disks, and with them their identities. */
    record Wipe(long atNanos, Target target) implements Fault {}

    /**
     * Disks are replaced by older copies of themselves, as from a backup. Running processes end before, and restart.
     *
     * @param agoNanos the age of the copies
     * @param silent whether nothing on the machine shows that the disk is a copy
     */
    record Restore(long atNanos, Target target, long agoNanos, boolean silent) implements Fault {}

    /** Processes are paused. */
    record Pause(long atNanos, Target target, long forNanos) implements Fault {}

    /** Processes and their clocks are paused. */
    record Suspend(long atNanos, Target target, long forNanos) implements Fault {}

    /** Processes take this long for every event. */
    record SlowNode(long atNanos, Target target, long byNanos, long forNanos) implements Fault {}

    /** Something fails and works again, repeatedly; it works at the end. */
    sealed interface Flap extends Fault {
        /** How long it works. */
        long upNanos();

        /** How long it fails. */
        long downNanos();
    }

    /** Processes crash and restart repeatedly. */
    record FlapNode(long atNanos, Target target, long upNanos, long downNanos, long forNanos) implements Flap {}

    /** Every fsync takes longer by {@code byNanos}. */
    record SlowDisk(long atNanos, Target target, long byNanos, long forNanos) implements Fault {}

    /** Every fsync of the process fails, until a restart. */
    record FailDisk(long atNanos, Target target) implements Fault {}

    /** The lease record on this node is deleted, as a Kubernetes Lease can be. Its highest token survives, and its holder is unknown. */
    record DeleteRecord(long atNanos, Target target) implements Fault {}

    /** Clocks are set forward. */
    record JumpClock(long atNanos, Target target, long byNanos) implements Fault {}

    /** Clocks run at another rate from then on: faster by these parts per billion; slower if negative. */
    record DriftClock(long atNanos, Target target, long byPpb) implements Fault {}

    /**
     * No message passes between different groups.
     *
     * @param healNanos the moment at which it ends (not a duration); 0 for never
     * @param silent whether all connections stay open; otherwise each end may see its connection close
     */
    record Partition(long atNanos, List<List<NodeId>> groups, long healNanos, boolean silent) implements Fault {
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
            return groups.stream().flatMap(List::stream).toList();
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
     * An operator gives the cluster these voters, one after the other, while it runs. At the moment 0 they are the voters of the settings,
     * and the other nodes observe until they are among the voters.
     */
    record Members(long atNanos, List<NodeId> voters) implements Fault {
        /** Refuses an empty cluster. */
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

    /** All partitions and cuts end. */
    record Heal(long atNanos) implements Fault {}

    /** Messages on these links are held back, and all arrive when the fault ends. */
    record Clog(long atNanos, LinkPattern links, long forNanos) implements Fault {}

    /** Messages on these links are delayed. */
    record SlowLink(long atNanos, LinkPattern links, long byNanos, long forNanos) implements Fault {}

    /** What happens to a message that was picked. */
    enum Action {
        DROP,
        DELAY,
        DUPLICATE,
        HOLD,
        CORRUPT
    }

    /**
     * Picks single messages, counted from this moment on.
     *
     * @param nth the matching message to pick, from 1; 0 for all
     * @param byNanos the delay, for {@code DELAY}
     */
    record Match(long atNanos, MessagePattern messages, int nth, Action action, long byNanos, long forNanos)
            implements Fault {
        @Override
        public LinkPattern links() {
            return messages.links();
        }
    }

    /** Ends the holds of these messages, and delivers them. */
    record Release(long atNanos, MessagePattern messages) implements Fault {
        @Override
        public LinkPattern links() {
            return messages.links();
        }
    }

    /**
     * A fault that happens once, when a condition comes true.
     *
     * @param what the condition
     * @param nth how many times it must come true, from 1
     * @param then the fault; its moment counts from then on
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
     * A fault at a moment that each run draws: a fixed one would always hit the same phase of the heartbeats.
     *
     * @param then the fault; its own moment is 0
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

    /** The kinds of random faults. */
    enum Chaos {
        CRASH_RESTART,
        CRASH_LEADER,
        POWER_CUT,
        DISK_LOSS,
        PAUSE_ONE,
        PAUSE_LEADER,
        SUSPEND_ONE,
        SLOW_NODE,
        ISOLATE_ONE,
        ISOLATE_LEADER,
        SPLIT,
        BRIDGE,
        CUT_ONE_WAY,
        FLAP_LINK,
        SLOW_LINK,
        CLOG_ONE,
        SWIZZLE_CLOG,
        SLOW_DISK,
        FAIL_DISK,
        JUMP_CLOCK,
        DRIFT_CLOCK,
        FLAP_ONE,
        CORRUPT_ONE,
        DOUBLE_ONE,
        DISK_RETURN;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /**
     * Random faults, which are all healed at the end.
     *
     * @param interval the time between two faults
     * @param pick the kinds, with their weights
     * @param lasting the duration of a fault
     * @param swarm whether each run leaves out some of the kinds, drawn
     * @param untilNanos the end, when all is healed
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
