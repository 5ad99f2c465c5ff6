package dev.regente.sim.property;

import dev.regente.election.kernel.Explanation;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Notice;
import dev.regente.election.protocol.ElectionNotice;
import dev.regente.sim.core.Checker;
import dev.regente.sim.core.Occurrence;
import dev.regente.sim.core.World;
import dev.regente.sim.scenario.MessagePattern;
import dev.regente.sim.scenario.Proposition;
import dev.regente.sim.scenario.Subject;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Evaluates the {@link Proposition propositions} of a scenario against the current state of a simulated run. A
 * proposition is a condition such as {@code leads(5)}, which means that node 5 is the leader.
 *
 * <p>This checker reads the leaders from a {@link LeaderView}, so it must be added to the simulation after that view.
 */
public final class PropositionEvaluator implements Checker {
    private final LeaderView view;
    private final Map<String, Long> sent = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private final Map<Proposition, MessagePattern> patterns =
            new TreeMap<>((a, b) -> a.toString().compareTo(b.toString()));
    private final Set<String> broken = new TreeSet<>();
    private final SuspicionTracker suspicions = new SuspicionTracker();
    private final Evidence evidence = new Evidence();
    private Occurrence lastEvent;
    private long staleAccepted;
    private long staleRefused;

    /** Creates an evaluator that reads the leaders from the given view. */
    public PropositionEvaluator(LeaderView view) {
        this.view = view;
    }

    @Override
    public void after(Occurrence o, World world) {
        lastEvent = o;
        suspicions.after(o, world);
        evidence.addEvent(o, world);
        for (int i = 0; i < o.sent().size(); i++) {
            String type = o.sent().get(i).type();
            if (sent.merge(type, 1L, (a, b) -> a + b) == 1) {
                evidence.addMessageType(type);
            }
        }
    }

    /** Returns what the run has contained so far. */
    public Evidence evidence() {
        return evidence;
    }

    /** Returns whether the subject, {@code FOLLOWER} or {@code RUNNING_NODE}, of a proposition is there now. */
    boolean isPresent(Subject subject, Proposition what, World world) {
        if (subject == Subject.FOLLOWER) {
            return view.hasFollower();
        }
        return what.node(0) == null ? view.hasRunningNode() : world.isUp(what.node(0));
    }

    /** Records that a checker has found a violation of the given property. */
    public void recordViolation(String property) {
        broken.add(property);
    }

    /**
     * Records a stale write, which is a write to the simulated shared resource by a leader that has since been
     * replaced.
     *
     * @param accepted whether the resource accepted the write
     */
    public void recordStaleWrite(boolean accepted) {
        if (accepted) {
            staleAccepted++;
        } else {
            staleRefused++;
        }
    }

    /** Returns whether a proposition is true now. A proposition about an event is true if the last event matches it. */
    public boolean holds(Proposition what, World world) {
        return willHold(what, world, world.now());
    }

    /** Returns whether a proposition will be true at {@code nanos} if no event happens until then, while leases run out. */
    boolean willHold(Proposition what, World world, long nanos) {
        return evaluate(what, world, nanos) != what.negated();
    }

    /**
     * Returns whether a proposition can be evaluated now. A proposition about the cluster's state cannot be evaluated
     * while the nodes are still being started at time zero. A proposition about an event or about a checked property
     * can always be evaluated.
     */
    public boolean canEvaluate(Proposition what, World world) {
        return !view.areNodesStillStarting(world) || what.isCheck() || what.isMoment();
    }

    /** Returns whether the last event belongs to the start of the initial leader, which has won no election. */
    boolean isInitialLeaderStarting() {
        return lastEvent != null
                && lastEvent.node() != null
                && view.isInitialLeader(lastEvent.node(), lastEvent.atNanos());
    }

    private boolean evaluate(Proposition what, World world, long nanos) {
        return switch (what.name()) {
            case "leads" -> view.leads(what.node(0), world, nanos);
            case "follows" -> what.node(1).equals(view.follows(what.node(0)));
            case "disagree" ->
                what.node(1).equals(view.follows(what.node(0))) && what.node(3).equals(view.follows(what.node(2)));
            case "leaderless" -> world.isUp(what.node(0)) && view.follows(what.node(0)) == null;
            case "up" -> world.isUp(what.node(0));
            case "agreed-leader" -> isAgreedLeader(what.node(0), world, nanos);
            case "no-leader" -> view.leaders(world, nanos).isEmpty();
            case "two-self-styled-leaders" ->
                view.electedNodes().size() > 1 && view.leaders(world, nanos).size() > 1;
            case "conflicting-views" -> view.hasConflict();
            case "dead-leader-followed" -> view.isDeadLeaderFollowed();
            case "lead-without-term" -> view.leaders(world, nanos).stream().anyMatch(node -> view.token(node) == 0);
            case "lead-without-end" -> view.leaders(world, nanos).stream().anyMatch(view::leadsWithoutLeaseExpiry);
            case "suspects" -> suspicions.suspects(what.node(0), what.node(1));
            case "suspicions" -> suspicions.countSuspicionsOf(what.node(0)) >= what.count(1);
            case "leader-changes" -> view.elections() >= what.count(0);
            case "messages" -> countSentMessages(what.arguments().get(0)) >= what.count(1);
            case "stale-write-accepted" -> staleAccepted > 0;
            case "stale-write-refused" -> staleRefused > 0;
            case "no-stale-writes" -> staleAccepted == 0;
            case "one-view" -> !view.hasConflict();
            default ->
                what.isMoment() ? lastEvent != null && matchesEvent(what, lastEvent) : !broken.contains(what.name());
        };
    }

    private long countSentMessages(String type) {
        return type.equals("any")
                ? sent.values().stream().mapToLong(Long::longValue).sum()
                : sent.getOrDefault(type, 0L);
    }

    private boolean isAgreedLeader(NodeId node, World world, long nanos) {
        NodeId agreed = view.agreedLeader(world);
        return agreed != null && view.leads(agreed, world, nanos) && (node == null || node.equals(agreed));
    }

    private boolean matchesEvent(Proposition what, Occurrence o) {
        return switch (what.name()) {
            case "crashed" -> o.kind() == Occurrence.Kind.CRASHED && matchesNode(what, o.node());
            case "started" -> o.kind() == Occurrence.Kind.STARTED && matchesNode(what, o.node());
            case "received" ->
                o.kind() == Occurrence.Kind.RECEIVED
                        && messagePatternOf(what).matches(o.from(), o.node(), o.messageType());
            case "sent" -> {
                MessagePattern pattern = messagePatternOf(what);
                yield o.sent().stream().anyMatch(each -> pattern.matches(o.node(), each.to(), each.type()));
            }
            case "explained" -> {
                String key = what.arguments().get(0);
                yield o.explanations().stream().map(Explanation::key).anyMatch(key::equals);
            }
            default -> o.notices().stream().anyMatch(notice -> matchesNotice(what, o.node(), notice));
        };
    }

    private static boolean matchesNode(Proposition what, NodeId node) {
        return what.node(0) == null || what.node(0).equals(node);
    }

    private static boolean matchesNotice(Proposition what, NodeId node, Notice notice) {
        NodeId about = switch (what.name()) {
            case "elected" -> notice instanceof ElectionNotice.Elected ? node : null;
            case "revoked" -> notice instanceof ElectionNotice.Revoked ? node : null;
            case "trusted" -> notice instanceof ElectionNotice.Trusted trusted ? trusted.peer() : null;
            default -> notice instanceof ElectionNotice.Suspected suspected ? suspected.peer() : null;
        };
        return about != null && matchesNode(what, about);
    }

    private MessagePattern messagePatternOf(Proposition what) {
        return patterns.computeIfAbsent(what, Proposition::messages);
    }
}
