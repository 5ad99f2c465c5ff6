package dev.regente.sim.election;

import dev.regente.election.confirmation.ElectionKernel;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Roster;
import dev.regente.election.protocol.Configuration;
import dev.regente.election.protocol.Configuration.Member;
import dev.regente.election.protocol.ElectionAsk;
import dev.regente.sim.core.Simulation;
import dev.regente.sim.core.World;
import dev.regente.sim.scenario.Fault;
import dev.regente.sim.scenario.Scenario;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;

/**
 * Gives a running cluster the voters of {@link Fault.Members}, as the library's command does: it asks each leader again and again for the
 * next step. A new node observes first, the voters change one at a time, and a leader that leaves hands over.
 */
public final class MemberOperator {
    private static final long PAUSE_NANOS = 5_000_000;

    private final List<NodeId> founders;
    private final boolean inOneStep;
    private final BiPredicate<NodeId, Roster> mayChange;
    private Set<NodeId> wanted = Set.of();
    private boolean isAsking;
    /** The nodes that have been the only voter, or were meant to be, before the operator wanted other voters. */
    private final Set<NodeId> onlyVoters = new TreeSet<>();

    /**
     * Creates an operator who has not wanted anything yet.
     *
     * @param inOneStep whether all voters change at once, which the kernels refuse unless they lack the rule for it
     * @param mayChange whether the application of this leader allows these members now
     */
    public MemberOperator(Scenario scenario, boolean inOneStep, BiPredicate<NodeId, Roster> mayChange) {
        this.founders = scenario.firstVoters();
        this.inOneStep = inOneStep;
        this.mayChange = mayChange;
    }

    /** The members in the settings of a node. One that joins later knows the first voters and itself, and they do not know it. */
    public static Roster settings(Scenario scenario, NodeId node) {
        List<Roster.Member> members = new ArrayList<>();
        List<NodeId> founders = scenario.firstVoters();
        founders.forEach(id -> members.add(new Roster.Member(id, Roster.Role.VOTER, 0)));
        if (!founders.contains(node)) {
            members.add(new Roster.Member(node, Roster.Role.OBSERVER, 0));
        }
        return new Roster(members);
    }

    /** The newest voters that a running node knows. */
    public List<NodeId> voters(World world) {
        return newest(world)
                .map(configuration -> List.copyOf(configuration.voters()))
                .orElse(founders);
    }

    /** The voters that the cluster is to have: those of the last wish if it is not fulfilled yet. */
    public List<NodeId> wantedVoters(World world) {
        return isAsking ? List.copyOf(wanted) : voters(world);
    }

    private static Optional<Configuration> newest(World world) {
        return world.nodes().stream()
                .filter(world::isUp)
                .map(node -> kernel(world, node).configuration())
                .filter(Objects::nonNull)
                .max(Comparator.comparing(Configuration::id));
    }

    private static ElectionKernel kernel(World world, NodeId node) {
        return world.kernel(node, ElectionProgram.PART, ElectionKernel.class);
    }

    /** Whether an old or empty disk of this node can be a majority by itself, although there may be other voters. */
    boolean wasOnlyVoter(NodeId node) {
        return onlyVoters.contains(node);
    }

    /** Wants these voters from now on. */
    public void want(Simulation simulation, List<NodeId> voters) {
        Collection<NodeId> before = wanted.isEmpty() ? founders : wanted;
        if (before.size() == 1) {
            onlyVoters.addAll(before);
        }
        wanted = new TreeSet<>(voters);
        if (!isAsking) {
            isAsking = true;
            ask(simulation);
        }
    }

    private void ask(Simulation simulation) {
        for (NodeId node : simulation.nodes()) {
            if (simulation.isUp(node) && !simulation.isPaused(node)) {
                ElectionKernel kernel = kernel(simulation, node);
                if (kernel.token() > 0 && isDone(kernel)) {
                    isAsking = false;
                    return;
                }
                if (kernel.token() > 0) {
                    takeStep(simulation, node, kernel);
                }
            }
        }
        simulation.at(simulation.now() + PAUSE_NANOS, this::ask);
    }

    private boolean isDone(ElectionKernel leader) {
        Configuration present = leader.configuration();
        return present == null
                ? wanted.size() == founders.size() && wanted.containsAll(founders)
                : present.voters().equals(wanted) && leader.awaitedForChange().isEmpty();
    }

    private void takeStep(Simulation simulation, NodeId leader, ElectionKernel kernel) {
        List<Member> members = nextMembers(kernel.configuration(), leader);
        if (members == null) {
            simulation.ask(leader, ElectionProgram.PART, new ElectionAsk.HandOff(null));
        } else if (mayChange.test(leader, new Configuration(0, 0, members).roster(leader))) {
            simulation.ask(leader, ElectionProgram.PART, new ElectionAsk.ChangeMembers(members));
        }
    }

    /** Returns the members after the next step; null if the leader must hand over first. */
    private List<Member> nextMembers(Configuration present, NodeId leader) {
        if (present == null) {
            return founders.stream()
                    .map(id -> new Member(id, Roster.Role.VOTER, 0, "", 0))
                    .toList();
        }
        List<Member> members = new ArrayList<>(present.members());
        if (inOneStep && members.stream().map(Member::id).toList().containsAll(wanted) && wanted.contains(leader)) {
            members.removeIf(each -> !wanted.contains(each.id()));
            members.replaceAll(each -> new Member(each.id(), Roster.Role.VOTER, 0, "", each.identity()));
            return members;
        }
        for (NodeId joining : wanted) {
            if (!present.voters().contains(joining)) {
                boolean observes = members.removeIf(each -> each.id().equals(joining)) && !inOneStep;
                members.add(new Member(joining, observes ? Roster.Role.VOTER : Roster.Role.OBSERVER, 0, "", 0));
                return members;
            }
        }
        for (Member leaving : present.members()) {
            if (leaving.votes()
                    && !wanted.contains(leaving.id())
                    && !leaving.id().equals(leader)) {
                members.remove(leaving);
                return members;
            }
        }
        return wanted.contains(leader) ? members : null;
    }
}
