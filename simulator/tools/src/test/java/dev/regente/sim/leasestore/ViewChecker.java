package dev.regente.sim.leasestore;

import static dev.regente.sim.leasestore.Deployment.NEVER;
import static dev.regente.sim.leasestore.StoreRun.withDrift;

import dev.regente.election.kernel.Event;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Notice;
import dev.regente.election.protocol.ElectionMessage;
import dev.regente.election.protocol.ElectionMessage.HoldsRow;
import dev.regente.election.protocol.ElectionNotice.Elected;
import dev.regente.election.protocol.ElectionNotice.LeaderChanged;
import dev.regente.election.protocol.ElectionNotice.Suspected;
import dev.regente.sim.core.Checker;
import dev.regente.sim.core.Occurrence;
import dev.regente.sim.core.Simulation;
import dev.regente.sim.core.World;
import dev.regente.sim.leasestore.Deployment.Instance;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Checks S1, S2, and whom each instance names as the leader. */
final class ViewChecker implements Checker {
    private record Loss(NodeId leader, long nanos) {}

    /** The instance that leads with the highest token, or null. */
    Instance leader;

    long highestToken;
    /** The number of elections, and of calls of {@code onLeaderChanged} on instances that reach the store. */
    long changes;

    private final Deployment deployment;
    private final Simulation simulation;
    private final Verdict verdict;

    private final Set<Long> tokens = new HashSet<>();
    private final Map<NodeId, LeaderChanged> views = new HashMap<>();
    private final Map<NodeId, Long> lastHeartbeats = new HashMap<>();
    /** The last leader whose heartbeats each instance has lost. */
    private final Map<NodeId, Loss> lastLosses = new HashMap<>();
    /** The instances that did not hear the killed leader, and have not named it anew since. */
    private final Set<NodeId> mayReadLastWrite = new HashSet<>();
    /** Since when each instance has not named the present leader. */
    private final Map<NodeId, Long> unawareSince = new HashMap<>();

    private boolean isCalm;
    private NodeId killed;

    ViewChecker(Deployment deployment, Simulation simulation, Verdict verdict) {
        this.deployment = deployment;
        this.simulation = simulation;
        this.verdict = verdict;
    }

    /** Begins to time the instances, because the faults are over. */
    void beginTiming() {
        isCalm = true;
        observe();
    }

    /** Returns whether the instance runs, and is not cut off from the store for good. */
    boolean isWell(Instance instance) {
        return simulation.isUp(instance.id)
                && instance.process != null
                && !instance.process.isClosed
                && instance.outageEnd != NEVER;
    }

    boolean hearsLeader(Instance instance) {
        LeaderChanged view = views.get(instance.id);
        return view != null && leader.id.equals(view.leader()) && !view.hearsay();
    }

    /** After a silent cut, an instance believes for a timeout that it still hears the leader. */
    boolean getsHeartbeats(Instance instance) {
        return hearsLeader(instance) && hasRecentHeartbeat(instance);
    }

    /** Unlike the views, this is also known for an instance that is cut off from the store. */
    boolean hasRecentHeartbeat(Instance instance) {
        return simulation.now() - lastHeartbeats.getOrDefault(instance.id, 0L) < 2 * deployment.heartbeat;
    }

    /** Notes that the leader is about to be killed. */
    void expectKill() {
        killed = leader.id;
        deployment.instances.stream()
                .filter(each -> !getsHeartbeats(each))
                .forEach(each -> mayReadLastWrite.add(each.id));
    }

    @Override
    public void after(Occurrence occurrence, World world) {
        if (deployment.store.equals(occurrence.node())) {
            return;
        }
        if (occurrence.kind() == Occurrence.Kind.CRASHED) {
            views.remove(occurrence.node());
        }
        if (occurrence.event() instanceof Event.Received<?> received
                && received.message() instanceof ElectionMessage message
                && message.body() instanceof HoldsRow) {
            lastHeartbeats.put(occurrence.node(), simulation.now());
        }
        for (Notice notice : occurrence.notices()) {
            if (notice instanceof Elected elected) {
                checkToken(elected.token());
            } else if (notice instanceof Suspected suspected) {
                lastLosses.put(occurrence.node(), new Loss(suspected.peer(), simulation.now()));
            } else if (notice instanceof LeaderChanged view && isWell(deployment.instance(occurrence.node()))) {
                checkView(occurrence.node(), view);
            }
        }
        if (occurrence.kind() == Occurrence.Kind.CRASHED
                || !occurrence.notices().isEmpty()) {
            observe();
        }
    }

    private void checkToken(long token) {
        changes++;
        verdict.demand(tokens.add(token) && (token > highestToken || !deployment.isLeased), "S1: token " + token);
        highestToken = Math.max(highestToken, token);
    }

    private void checkView(NodeId node, LeaderChanged view) {
        changes++;
        LeaderChanged before = views.put(node, view);
        if (killed == null || !killed.equals(view.leader()) || before == null || before.leader() != null) {
            return;
        }
        verdict.hasUsedLimit = true;
        verdict.demandTight(
                mayReadLastWrite.remove(node), node + " names the killed leader again, after " + before.reason());
    }

    /** Finds the leader, and judges each instance that has stopped being unaware of one. */
    void observe() {
        Instance newest = findLeader();
        for (Instance each : deployment.instances) {
            boolean isUnaware = isCalm
                    && newest != null
                    && isWell(newest)
                    && isWell(each)
                    && !newest.id.equals(each.process.kernel.leader());
            if (!isUnaware || !newest.equals(leader)) {
                judgeDelay(each);
            }
            if (isUnaware) {
                unawareSince.putIfAbsent(each.id, simulation.now());
            }
        }
        leader = newest;
    }

    /** Returns whether an instance has not yet learnt of the leader. */
    boolean hasUnawareInstance() {
        return !unawareSince.isEmpty();
    }

    /** Judges the instances that are still unaware of the leader. */
    void endTiming() {
        deployment.instances.forEach(this::judgeDelay);
    }

    private void judgeDelay(Instance instance) {
        Long since = unawareSince.remove(instance.id);
        if (since == null) {
            return;
        }
        long poll = Math.max(instance.lease, leader.lease) / 3;
        long blocked = since < deployment.blockedUntil(instance) ? deployment.requestTimeout(instance) : 0;
        long bound = withDrift(poll + 2 * deployment.slowestAnswer + deployment.timeout + blocked);
        long took = simulation.now() - since;
        Loss loss = lastLosses.get(instance.id);
        // An instance that has lost heartbeats sees that the leader lives only between two reads.
        boolean lacksHeartbeats = loss != null && (loss.leader().equals(leader.id) || loss.nanos() >= since);
        String what = instance.id + " names the leader";
        verdict.demandTight(took, bound, bound + (lacksHeartbeats ? withDrift(poll) : 0), what);
        // The guarantee allows twice the time, whether or not the instance has had heartbeats.
        verdict.demandInTime(took <= 2 * bound, Verdict.describeDelay(what, took, 2 * bound));
        verdict.demand(took <= StoreRun.PATIENCE * bound, Verdict.describeDelay(what, took, 2 * bound));
    }

    private Instance findLeader() {
        Instance newest = null;
        for (Instance each : deployment.instances) {
            if (each.process != null
                    && simulation.isUp(each.id)
                    && each.process.kernel.isLeader(simulation.localNanos(each.id, simulation.now()))) {
                verdict.demand(newest == null || !deployment.isLeased, "S2: two leaders");
                if (newest == null || each.process.kernel.token() > newest.process.kernel.token()) {
                    newest = each;
                }
            }
        }
        return newest;
    }
}
