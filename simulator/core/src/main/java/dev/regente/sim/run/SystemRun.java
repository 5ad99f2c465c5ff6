package dev.regente.sim.run;

import dev.regente.election.kernel.NodeId;
import dev.regente.sim.core.Checker;
import dev.regente.sim.core.Program;
import dev.regente.sim.core.Simulation;
import dev.regente.sim.core.World;
import dev.regente.sim.property.LeaderView;
import dev.regente.sim.scenario.Assumption;
import dev.regente.sim.scenario.ScenarioException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Everything that a simulated system contributes to one run: its program, checkers and clients. It may keep state,
 * because each run has its own instance.
 *
 * <p>A kernel is a protocol, written as a deterministic state machine.
 */
public interface SystemRun {

    /** Returns the program that the simulated nodes run. */
    Program program();

    /** Returns the checkers, called after every event in this order. */
    default List<Checker> checkers() {
        return List.of();
    }

    /**
     * Prepares the state at time zero, such as an agreed leader, with {@link Simulation#settle}. Called before checkers
     * are added.
     *
     * @throws dev.regente.sim.scenario.ScenarioException if that state cannot be reached
     */
    default void settle(Simulation simulation) {}

    /**
     * Returns whether the system supports {@code cluster.initial-leader}: all nodes agree on a leader from the start.
     */
    default boolean beginsAgreed() {
        return false;
    }

    /**
     * Schedules the scenario's clients, with {@code simulation.at(...)} and {@code simulation.ask(...)}; an action may
     * schedule the next. Implementations must take random numbers only from {@code simulation.choices()}, under labels
     * that begin with {@code workload/}.
     */
    default void workload(Simulation simulation) {}

    /**
     * Returns the view that tracks which nodes lead in this run. A system that queries the view itself returns its own
     * instance; the default is a new one.
     */
    default LeaderView leaderView() {
        return new LeaderView();
    }

    /**
     * Returns the present leader, for faults that target the leader. The result is empty if there is no leader or it is
     * ambiguous.
     */
    default Optional<NodeId> leader(World world) {
        return Optional.ofNullable(leaderView().leader(world));
    }

    /**
     * Returns the election properties that the system guarantees, each with the assumptions that it needs. An election
     * property that is not listed is not guaranteed. Properties that do not concern the election are always guaranteed.
     * An empty result means that every property is guaranteed unconditionally.
     */
    default Optional<Map<String, Set<Assumption>>> claims() {
        return Optional.empty();
    }

    /**
     * Returns whether the system's algorithms publish their suspicions. False suspicions can be counted only if they
     * do.
     */
    default boolean namesSuspects() {
        return true;
    }

    /** Returns whether the member list can change while the cluster runs. */
    default boolean changesMembers() {
        return false;
    }

    /**
     * Returns the voters that the cluster has, or will have after the last change. Called only if {@link
     * #changesMembers} is true.
     */
    default List<NodeId> voters(World world) {
        return world.nodes();
    }

    /** Returns whether the given node was the only voter before a change of the member list. */
    default boolean wasOnlyVoter(NodeId node) {
        return false;
    }

    /**
     * Returns whether the given running node, whose disk was lost or restored, has learnt from its peers what it needs
     * to vote.
     */
    default boolean hasRegainedVote(NodeId node, World world) {
        return true;
    }

    /**
     * Starts to change the voters of the running cluster, and returns at once. Called only if {@link #changesMembers}
     * is true.
     */
    default void changeMembers(Simulation simulation, List<NodeId> voters) {}

    /** Deletes the lease record on the given node, which must simulate a lease store such as a database. */
    default void deleteRecord(Simulation simulation, NodeId node) {
        throw new ScenarioException(
                "delete-record cannot be applied to " + node
                        + "; it needs the algorithm \"database\", and its target must be the last node, which simulates the database");
    }

    /** Returns the time after the last fault within which all nodes agree on a leader; 0 if that is not claimed. */
    default long agreedWithinNanos() {
        return 0;
    }

    /**
     * Returns whether the kernels support an oracle, a simulated failure detector that knows which nodes are down
     * ({@code cluster.detector}).
     */
    default boolean takesDetector() {
        return false;
    }

    /** Returns whether a node starts an election when the scenario says {@code elect}. */
    default boolean electsOnRequest() {
        return false;
    }

    /** Returns the purpose of a message type. */
    default Purpose purpose(String messageType) {
        return Purpose.ELECTION;
    }

    /**
     * Returns whether the explanation of a violation only counts the messages of the given type, instead of describing
     * each.
     */
    default boolean isRoutine(String messageType) {
        return purpose(messageType) == Purpose.LIVENESS;
    }

    /**
     * Returns the figures that this system adds to the report at the end: {@code finalLeader}, {@code leaders},
     * {@code electedAtMillis} and so on. Values are numbers, texts, booleans, null, lists and sorted maps of these.
     */
    default Map<String, Object> report(World world) {
        return Map.of();
    }

    /** The purposes of messages; they are counted by purpose. */
    enum Purpose {
        /** Decides who leads; this includes pre-votes. */
        ELECTION,
        /** Announces who leads; also counted as an election message. */
        ANNOUNCE,
        /** Heartbeats, probes and their answers. */
        LIVENESS,
        /** Anything else, such as replication. */
        OTHER
    }
}
