package dev.regente.sim.explore.system;

import dev.regente.election.kernel.Kernel;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Notice;
import dev.regente.election.protocol.ElectionNotice;
import dev.regente.sim.explore.kernel.NodeState;
import dev.regente.sim.explore.kernel.StateChecks;
import dev.regente.sim.explore.kernel.Step;
import dev.regente.sim.explore.search.BrokenProperty;
import dev.regente.sim.scenario.Expect;
import dev.regente.sim.scenario.PropertyType;
import dev.regente.sim.scenario.Proposition;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Checks a scenario's expectations in the model checker, in addition to the election's safety properties.
 *
 * <p>As in a simulated run, expectations are evaluated on {@linkplain Notice notices}. What the notices have shown so
 * far is kept in a history, called the memory, which is part of each explored state. A larger memory means more states,
 * so this class is used only if the scenario has an expectation that needs it.
 */
final class ExpectationChecks implements StateChecks {

    private static final Set<String> STATE_PROPOSITIONS = Set.of(
            "leads",
            "follows",
            "disagree",
            "leaderless",
            "up",
            "agreed-leader",
            "no-leader",
            "two-self-styled-leaders",
            PropertyType.ONE_LEADER_AT_A_TIME.key(),
            "conflicting-views",
            "one-view",
            "dead-leader-followed",
            "lead-without-term",
            "lead-without-end");
    private static final Set<String> STEP_PROPOSITIONS = Set.of("elected", "revoked", "sent", "leader-changes");
    private static final long NO_END = Long.MAX_VALUE;

    /**
     * The state of a running node, as far as its published notices show it.
     *
     * @param leader the number of the node that it considers the leader, or 0 if it knows none
     * @param token its fencing token, or -1 if it is not the leader
     * @param untilNanos when its lease expires, on its own clock
     */
    private record View(int leader, long token, long untilNanos) {}

    /**
     * The history kept by the election checks and by the expectations.
     *
     * @param election the history of the election's safety checks
     * @param views what the notices have shown about each running node
     * @param elections the number of elections, capped at the largest count that an expectation mentions
     * @param failed the expectations that a step has violated
     * @param waiting the goals in the scenario's {@code expect.eventually} that have not been true yet
     */
    private record Memory(
            Object election, Map<NodeId, View> views, int elections, List<String> failed, List<String> waiting) {}

    private record Fact(Object election, long clock) {}

    private final ElectionStateChecks election;
    private final Expect.Goals goals;
    private final List<Proposition> always;
    private final List<NodeId> nodes;
    private final Function<Object, String> types;
    private final int countedElections;

    private ExpectationChecks(
            ElectionStateChecks election, Expect.Goals goals, List<NodeId> nodes, Function<Object, String> types) {
        this.election = election;
        this.goals = goals;
        this.always = goals.always().stream()
                .filter(what -> !election.isChecked(what))
                .toList();
        this.nodes = nodes;
        this.types = types;
        this.countedElections = always.stream()
                .filter(what -> what.name().equals("leader-changes"))
                .mapToInt(what -> what.count(0))
                .max()
                .orElse(0);
    }

    /**
     * Combines the election's safety checks with a scenario's expectations, which must have been selected by {@link
     * #selectCheckable}.
     *
     * @param types a function that returns the type name of a message
     */
    static StateChecks of(
            ElectionStateChecks election, Expect.Goals goals, List<NodeId> nodes, Function<Object, String> types) {
        ExpectationChecks checks = new ExpectationChecks(election, goals, nodes, types);
        return checks.always.isEmpty() && goals.eventually().isEmpty() ? election : checks;
    }

    /**
     * Selects the expectations that satisfy {@code wanted} and that the model checker can check. Expectations that
     * depend on elapsed time are left out.
     *
     * @param faultFree true if no faults can happen. The goals in {@code expect.eventually} are selected only in this
     *     case, because a run with faults may end without reaching them
     */
    static Expect.Goals selectCheckable(Expect.Goals all, Predicate<Proposition> wanted, boolean faultFree) {
        List<Proposition> always = all.always().stream()
                .filter(wanted)
                .filter(what -> STATE_PROPOSITIONS.contains(what.name())
                        || (what.negated() ? STEP_PROPOSITIONS : ElectionStateChecks.CHECKED_AT_EVERY_LEVEL)
                                .contains(what.name()))
                .toList();
        List<Expect.Eventually> eventually = all.eventually().stream()
                .filter(goal -> faultFree
                        && wanted.test(goal.what())
                        && STATE_PROPOSITIONS.contains(goal.what().name()))
                .toList();
        return new Expect.Goals(always, eventually, List.of(), List.of(), List.of(), List.of());
    }

    @Override
    public Object initialMemory() {
        List<String> waiting =
                goals.eventually().stream().map(goal -> goal.what().toString()).toList();
        return new Memory(election.initialMemory(), Map.of(), 0, List.of(), waiting);
    }

    @Override
    public boolean affectsMemory(Step step) {
        return election.affectsMemory(step)
                || step.kind() == Step.Kind.RESTART
                || !step.notices().isEmpty()
                || always.stream().anyMatch(what -> happensInStep(what, step, 0));
    }

    @Override
    public BrokenProperty checkStep(Step step) {
        return election.checkStep(step);
    }

    @Override
    public Object updateMemory(Object memory, Step step, Consumer<BrokenProperty> broken) {
        Memory before = (Memory) memory;
        Map<NodeId, View> views = new TreeMap<>(before.views());
        switch (step.kind()) {
            case CRASH, WIPE, RETURN -> views.remove(step.node());
            case RESTART -> views.put(step.node(), new View(0, -1, NO_END));
            default -> {}
        }
        step.notices()
                .forEach(notice -> views.computeIfPresent(step.node(), (node, view) -> applyNotice(view, notice)));
        long elected = step.notices().stream()
                .filter(ElectionNotice.Elected.class::isInstance)
                .count();
        int elections = (int) Math.min(countedElections, before.elections() + elected);
        List<String> failed = new ArrayList<>(before.failed());
        always.stream()
                .filter(what -> happensInStep(what, step, elections))
                .forEach(what -> failed.add(what.toString()));
        List<String> waiting = before.waiting().stream()
                .filter(goal -> !holdsInState(
                        Proposition.parse(goal), views, node -> views.get(node).token() >= 0))
                .toList();
        return new Memory(election.updateMemory(before.election(), step, broken), views, elections, failed, waiting);
    }

    private static View applyNotice(View view, Notice notice) {
        if (notice instanceof ElectionNotice.Elected elected) {
            return new View(view.leader(), Math.max(0, elected.token()), view.untilNanos());
        } else if (notice instanceof ElectionNotice.Revoked) {
            return new View(view.leader(), -1, NO_END);
        } else if (notice instanceof ElectionNotice.LeadUntil until) {
            return new View(view.leader(), view.token(), until.untilNanos());
        } else if (notice instanceof ElectionNotice.LeaderChanged changed) {
            return new View(changed.leader() == null ? 0 : changed.leader().number(), view.token(), view.untilNanos());
        }
        return view;
    }

    /** Returns whether the event that a proposition describes happens in {@code step}. */
    private boolean happensInStep(Proposition what, Step step, int elections) {
        return switch (what.type()) {
            case ELECTED -> publishesNotice(step, ElectionNotice.Elected.class, what.node(0));
            case REVOKED -> publishesNotice(step, ElectionNotice.Revoked.class, what.node(0));
            case LEADER_CHANGES -> elections >= what.count(0);
            case SENT ->
                step.sent().stream()
                        .anyMatch(sent -> what.messages().matches(step.node(), sent.to(), types.apply(sent.message())));
            default -> false;
        };
    }

    private static boolean publishesNotice(Step step, Class<?> notice, NodeId node) {
        return (node == null || node.equals(step.node()))
                && step.notices().stream().anyMatch(notice::isInstance);
    }

    @Override
    public Object extractFact(NodeState node, Kernel<?> kernel) {
        return new Fact(election.extractFact(node, kernel), node.clock());
    }

    @Override
    public List<BrokenProperty> checkState(Object memory, List<Object> facts) {
        Memory now = (Memory) memory;
        List<BrokenProperty> broken = new ArrayList<>(election.checkState(
                now.election(),
                facts.stream().map(fact -> ((Fact) fact).election()).toList()));
        Predicate<NodeId> leads = node -> now.views().get(node).token() >= 0
                && ((Fact) facts.get(nodes.indexOf(node))).clock()
                        < now.views().get(node).untilNanos();
        for (Proposition what : always) {
            if (STATE_PROPOSITIONS.contains(what.name())
                    ? !holdsInState(what, now.views(), leads)
                    : now.failed().contains(what.toString())) {
                broken.add(new BrokenProperty(what.toString(), "must always hold"));
            }
        }
        return broken;
    }

    @Override
    public List<BrokenProperty> checkFinalState(Object memory) {
        return ((Memory) memory)
                .waiting().stream()
                        .map(goal -> new BrokenProperty(
                                goal, "must hold eventually, and no message, timer or write is left"))
                        .toList();
    }

    private static boolean holdsInState(Proposition what, Map<NodeId, View> views, Predicate<NodeId> leads) {
        List<NodeId> leaders = views.keySet().stream().filter(leads).toList();
        List<Integer> followed =
                views.values().stream().map(View::leader).distinct().toList();
        long sides = followed.stream().filter(leader -> leader != 0).count();
        return what.negated()
                != switch (what.type()) {
                    case LEADS -> leaders.contains(what.node(0));
                    case FOLLOWS -> isFollowing(views, what.node(0), what.count(1));
                    case DISAGREE ->
                        isFollowing(views, what.node(0), what.count(1))
                                && isFollowing(views, what.node(2), what.count(3));
                    case LEADERLESS -> isFollowing(views, what.node(0), 0);
                    case UP -> views.containsKey(what.node(0));
                    case AGREED_LEADER ->
                        leaders.stream()
                                .filter(leader ->
                                        what.node(0) == null || what.node(0).equals(leader))
                                .anyMatch(leader -> followed.equals(List.of(leader.number())));
                    case NO_LEADER -> leaders.isEmpty();
                    case TWO_SELF_STYLED_LEADERS -> leaders.size() > 1;
                    case ONE_LEADER_AT_A_TIME -> leaders.size() < 2;
                    case CONFLICTING_VIEWS -> sides > 1;
                    case ONE_VIEW -> sides < 2;
                    case DEAD_LEADER_FOLLOWED ->
                        followed.stream().anyMatch(leader -> leader != 0 && !views.containsKey(NodeId.of(leader)));
                    case LEAD_WITHOUT_TERM ->
                        leaders.stream().anyMatch(leader -> views.get(leader).token() == 0);
                    case LEAD_WITHOUT_END ->
                        leaders.stream().anyMatch(leader -> views.get(leader).untilNanos() == NO_END);
                    default -> throw new IllegalStateException("cannot evaluate " + what + " on a single state");
                };
    }

    private static boolean isFollowing(Map<NodeId, View> views, NodeId node, int leader) {
        return views.containsKey(node) && views.get(node).leader() == leader;
    }
}
