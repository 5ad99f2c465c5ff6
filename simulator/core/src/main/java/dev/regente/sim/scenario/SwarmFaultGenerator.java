package dev.regente.sim.scenario;

import dev.regente.election.kernel.NodeId;
import dev.regente.sim.core.Choices;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * Generates the random faults of one run for swarm testing (Groce and others, "Swarm testing", ISSTA 2012), in which
 * each run uses only a random subset of the kinds of faults.
 *
 * <p>Three groups of faults are included less often, because they invalidate many of the election's guarantees: faults
 * that affect individual messages, clocks that exceed their drift bound, and processes that start with the id of
 * another node.
 */
final class SwarmFaultGenerator {
    private static final long MILLI = 1_000_000;
    private static final long MAX_DRIFT_PPB = 300_000_000;

    /** The kinds of faults. */
    private enum Kind {
        CRASH,
        CRASH_LEADER,
        POWER_CUT,
        DISK_LOSS,
        PAUSE,
        PAUSE_LEADER,
        PARTITION,
        CUT,
        ISOLATE,
        FLAP_LINK,
        FLAP_NODE,
        SLOW_NODE,
        SLOW_DISK,
        FAIL_DISK,
        CLOG,
        SLOW_LINK,
        DROP,
        DELAY,
        DUPLICATE,
        CORRUPT,
        HOLD,
        SUSPEND,
        JUMP_CLOCK,
        DRIFT_CLOCK,
        WRONG_ID,
        DISK_RETURN;

        boolean affectsMessages() {
            return compareTo(CLOG) >= 0 && compareTo(HOLD) <= 0;
        }

        boolean affectsClocks() {
            return compareTo(SUSPEND) >= 0 && compareTo(DRIFT_CLOCK) <= 0;
        }
    }

    private final List<NodeId> nodes;
    private final FaultSchedules.Limits limits;
    private final Choices.Stream draw;
    private final List<Fault> faults;
    private final List<Kind> kinds;

    /** Creates a generator for one schedule, and picks the random subset of fault kinds that the schedule uses. */
    SwarmFaultGenerator(List<NodeId> nodes, FaultSchedules.Limits limits, Choices.Stream draw, List<Fault> faults) {
        this.nodes = nodes;
        this.limits = limits;
        this.draw = draw;
        this.faults = faults;
        this.kinds = List.copyOf(drawKinds());
    }

    /**
     * Adds a fault that begins at the time {@code at} and has the duration {@code lasting}. Its kind is chosen at
     * random from this schedule's subset.
     */
    void addRandomFault(long at, long lasting) {
        addFault(kinds.get(draw.choose(kinds.size())), at, lasting);
    }

    private Set<Kind> drawKinds() {
        boolean messages = draw.choose(3) == 2;
        boolean clocks = draw.choose(4) == 3;
        boolean identities = draw.choose(8) == 7;
        Set<Kind> kinds = EnumSet.noneOf(Kind.class);
        for (Kind kind : Kind.values()) {
            boolean possible = (!kind.affectsMessages() || messages)
                    && (!kind.affectsClocks() || clocks)
                    && (kind != Kind.WRONG_ID || identities)
                    && (kind != Kind.FAIL_DISK || limits.diskFailures())
                    && (kind != Kind.DISK_RETURN || limits.returns());
            if (possible && draw.choose(2) == 1) {
                kinds.add(kind);
            }
        }
        if (kinds.isEmpty()) {
            kinds.add(Kind.CRASH);
        }
        return kinds;
    }

    private void addFault(Kind kind, long at, long lasting) {
        switch (kind) {
            case CRASH -> faults.add(new Fault.Crash(at, drawTarget(), flipCoin(), lasting));
            case CRASH_LEADER -> faults.add(new Fault.Crash(at, Target.Then.LEADER, flipCoin(), lasting));
            case POWER_CUT -> faults.add(new Fault.Crash(at, Target.Then.ALL, flipCoin(), lasting));
            case DISK_LOSS -> addDiskLoss(at, lasting);
            case PAUSE -> faults.add(new Fault.Pause(at, drawTarget(), lasting));
            case PAUSE_LEADER -> faults.add(new Fault.Pause(at, Target.Then.LEADER, lasting));
            case PARTITION ->
                faults.add(new Fault.Partition(at, FaultSchedules.drawPartitionGroups(nodes, draw), at + lasting));
            case CUT -> faults.add(new Fault.Cut(at, drawLink(flipCoin()), lasting));
            case ISOLATE -> faults.add(new Fault.Cut(at, LinkPattern.ofNode(drawNode()), lasting));
            case FLAP_LINK ->
                faults.add(new Fault.FlapLink(
                        at,
                        flipCoin() ? LinkPattern.ofNode(drawNode()) : drawLink(true),
                        drawFlapNanos(),
                        drawFlapNanos(),
                        lasting));
            case FLAP_NODE ->
                faults.add(new Fault.FlapNode(at, drawTarget(), drawFlapNanos(), drawFlapNanos(), lasting));
            case SLOW_NODE ->
                faults.add(new Fault.SlowNode(at, drawTarget(), draw.between(MILLI / 10, 20 * MILLI), lasting));
            case SLOW_DISK ->
                faults.add(new Fault.SlowDisk(at, drawTarget(), draw.between(MILLI, 1_000 * MILLI), lasting));
            case FAIL_DISK -> {
                Target one = Target.of(drawNode());
                faults.add(new Fault.FailDisk(at, one));
                faults.add(new Fault.Crash(at + lasting, one, true, MILLI));
            }
            case CLOG ->
                faults.add(new Fault.Clog(
                        at, flipCoin() ? LinkPattern.ofNode(drawNode()) : drawLink(flipCoin()), lasting));
            case SLOW_LINK ->
                faults.add(new Fault.SlowLink(at, drawLink(flipCoin()), draw.between(MILLI, 500 * MILLI), lasting));
            case DROP -> addMessageFault(at, Fault.Action.DROP, lasting);
            case DELAY -> addMessageFault(at, Fault.Action.DELAY, lasting);
            case DUPLICATE -> addMessageFault(at, Fault.Action.DUPLICATE, lasting);
            case CORRUPT -> addMessageFault(at, Fault.Action.CORRUPT, lasting);
            case HOLD -> addMessageFault(at, Fault.Action.HOLD, lasting);
            case SUSPEND -> faults.add(new Fault.Suspend(at, drawTarget(), lasting));
            case JUMP_CLOCK -> faults.add(new Fault.JumpClock(at, drawTarget(), draw.between(MILLI, 5_000 * MILLI)));
            case DRIFT_CLOCK -> {
                Target one = Target.of(drawNode());
                faults.add(new Fault.DriftClock(at, one, draw.between(0, 2 * MAX_DRIFT_PPB) - MAX_DRIFT_PPB));
                faults.add(new Fault.DriftClock(at + lasting, one, 0));
            }
            case WRONG_ID -> addRestartUnderWrongId(at, lasting);
            case DISK_RETURN -> faults.add(new Fault.Restore(at, drawTarget(), draw.between(MILLI, MILLI + at), false));
        }
    }

    private void addDiskLoss(long at, long lasting) {
        Target one = Target.of(drawNode());
        faults.add(new Fault.Crash(at, one, true, 0));
        if (limits.wipes()) {
            faults.add(new Fault.Wipe(at + MILLI / 2, one));
        }
        faults.add(new Fault.Restart(at + lasting, one));
    }

    /** Adds faults that restart a random node with the id of another node, and later restart it with its own id. */
    private void addRestartUnderWrongId(long at, long lasting) {
        NodeId node = drawNode();
        List<NodeId> others = nodes.stream().filter(id -> !id.equals(node)).toList();
        if (!others.isEmpty()) {
            Target one = Target.of(node);
            faults.add(new Fault.Crash(at, one, flipCoin(), 0));
            faults.add(new Fault.Restart(at + MILLI, one, others.get(draw.choose(others.size()))));
            faults.add(new Fault.Crash(at + MILLI + lasting, one, flipCoin(), MILLI));
        }
    }

    /**
     * Adds a fault that applies {@code action} to the messages of a random link or node. The fault affects either all
     * of these messages while it lasts, or a single message.
     */
    private void addMessageFault(long at, Fault.Action action, long lasting) {
        MessagePattern messages =
                new MessagePattern(null, flipCoin() ? LinkPattern.ofNode(drawNode()) : drawLink(flipCoin()));
        int nth = draw.choose(2) * (1 + draw.choose(5));
        long by = action == Fault.Action.DELAY ? draw.between(MILLI, 1_000 * MILLI) : 0;
        faults.add(new Fault.Match(at, messages, nth, action, by, lasting));
        if (action == Fault.Action.HOLD) {
            faults.add(new Fault.Release(at + lasting, messages));
        }
    }

    private boolean flipCoin() {
        return draw.choose(2) == 1;
    }

    private long drawFlapNanos() {
        return draw.between(10 * MILLI, 1_000 * MILLI);
    }

    private NodeId drawNode() {
        return nodes.get(draw.choose(nodes.size()));
    }

    private Target drawTarget() {
        return FaultSchedules.drawTarget(nodes, draw);
    }

    private LinkPattern drawLink(boolean bothWays) {
        return LinkPattern.draw(nodes, bothWays, draw);
    }
}
