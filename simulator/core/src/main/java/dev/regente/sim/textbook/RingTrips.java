package dev.regente.sim.textbook;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.protocol.ElectionMessage.RingMessage;
import dev.regente.sim.algorithm.AlgorithmCatalog;
import dev.regente.sim.core.Occurrence;
import dev.regente.sim.core.World;
import dev.regente.sim.scenario.NodeLabels;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.textbook.Round.Action;
import dev.regente.sim.textbook.Round.Step;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Follows messages round a ring, to tell their laps apart and to find those that never stop. A <i>trip</i> is the way
 * of one message, as the nodes pass it on or send it again to the node after a silent one. A user's kernel is followed
 * only if it is declared to be a ring, and as long as its messages travel in this way or are replies.
 */
final class RingTrips {
    /** The most laps that a message of a textbook's ring needs; Chang and Roberts's ELECTION may need two. */
    static final int MOST_LAPS = 2;

    private static final int MAX_NODES = 10_000;
    private static final Set<String> ALGORITHMS =
            Set.of("ring", "list-ring", "chang-roberts", "chang-roberts-starters", "le-lann");

    /** The way of one message. */
    static final class Trip {
        private final String type;
        /** The node that should stop the message. */
        private NodeId owner;

        private boolean ownerIsCandidate;
        private int lap;
        /** Whether a node dropped the message only to keep it from growing or travelling without a limit. */
        private boolean cutOff;

        Trip(String type, NodeId starter) {
            this.type = type;
            owner = starter;
        }
    }

    /** One lap of a trip, counted from 0. */
    record Lap(Trip trip, int number) {}

    /** A message of a trip; {@code distance} is the number of places from the starter to its sender. */
    private record Hop(Trip trip, long message, NodeId to, long distance, long sentNanos) {}

    private final List<NodeId> ring;
    private final Map<NodeId, Integer> places = new HashMap<>(); // never iterated
    private final Map<NodeId, List<Hop>> underWayBySender = new HashMap<>(); // never iterated
    private final Map<Long, Lap> lapsOfEvent = new HashMap<>(); // never iterated
    /** The trips that have taken more than {@link #MOST_LAPS} laps, and that no node has stopped. */
    private final Set<Trip> circling = new LinkedHashSet<>();

    private final boolean ofUserKernel;
    private final Set<String> replyTypes = new LinkedHashSet<>();

    private NodeId skipped;
    private boolean goesRound;

    RingTrips(Scenario scenario, boolean userKernelIsRing) {
        ofUserKernel = AlgorithmCatalog.usesUserKernel(scenario.cluster());
        ring = scenario.arranged().cluster().ids();
        goesRound = ring.size() <= MAX_NODES
                && (ofUserKernel ? userKernelIsRing : ALGORITHMS.contains(Narrator.findAlgorithmName(scenario)));
        if (goesRound) {
            ring.forEach(node -> places.put(node, places.size()));
        }
    }

    /** Returns whether all messages so far have travelled round the ring. */
    boolean goesRound() {
        return goesRound;
    }

    /** Returns the lap of a message that the last event received or sent, or null. */
    Lap findLap(long message) {
        return lapsOfEvent.get(message);
    }

    /** Returns the silent node whose message the last event sent to the next one; null if none is known. */
    NodeId findSkipped() {
        return goesRound && !ofUserKernel ? skipped : null;
    }

    /** Returns whether a running node still waits for a silent one, and will then send its message to the next. */
    boolean willSkip(Occurrence event, World world, long timeoutNanos) {
        NodeId restarted = event.kind() == Occurrence.Kind.STARTED ? event.node() : null;
        return goesRound
                && !ofUserKernel
                && ring.stream()
                        .filter(node -> world.isUp(node) && !node.equals(restarted))
                        .flatMap(node -> underWayBySender.getOrDefault(node, List.of()).stream())
                        .anyMatch(
                                hop -> hop.sentNanos() < world.now() && world.now() <= hop.sentNanos() + timeoutNanos);
    }

    /** Follows the messages of an event; {@code sent} are those that textbooks count. */
    void after(Occurrence event, List<Occurrence.Sent> sent, World world) {
        if (!goesRound) {
            return;
        }
        lapsOfEvent.clear();
        skipped = null;
        Hop arrived = event.kind() == Occurrence.Kind.RECEIVED
                ? removeHop(event.from(), hop -> hop.message() == event.messageNumber())
                : null;
        boolean passedOn = false;
        for (Occurrence.Sent each : sent) {
            if (ofUserKernel && isReply(event, each, world)) {
                continue;
            }
            Hop hop = continueTrip(event, arrived, each, world);
            passedOn |= arrived != null && hop.trip().equals(arrived.trip());
            underWayBySender
                    .computeIfAbsent(event.node(), node -> new ArrayList<>())
                    .add(hop);
            noteProgress(hop, RingNarrator.findRingMessage(each.message()));
        }
        if (arrived != null) {
            lapsOfEvent.put(arrived.message(), lapOf(arrived));
            if (event.explanations().stream().anyMatch(why -> why.key().equals("dropped-after-many-hops"))) {
                arrived.trip().cutOff = true;
                circling.add(arrived.trip());
            } else if (!passedOn) {
                circling.remove(arrived.trip());
            }
        }
    }

    /**
     * Returns whether a message goes back to the sender instead of round the ring. If only two nodes are left, both
     * ways lead to the sender; a reply is then of a type that accompanies the message which is passed on.
     */
    private boolean isReply(Occurrence event, Occurrence.Sent sent, World world) {
        if (event.kind() != Occurrence.Kind.RECEIVED || !sent.to().equals(event.from())) {
            return false;
        }
        if (!sent.type().equals(event.messageType())
                && event.sent().stream().anyMatch(other -> other.type().equals(event.messageType()))) {
            replyTypes.add(sent.type());
        }
        return replyTypes.contains(sent.type()) || skipsRunningNode(event.node(), sent.to(), world);
    }

    private boolean skipsRunningNode(NodeId from, NodeId to, World world) {
        for (int between = 1; between < countPlaces(from, to); between++) {
            if (world.isUp(ring.get((places.get(from) + between) % ring.size()))) {
                return true;
            }
        }
        return false;
    }

    private Hop continueTrip(Occurrence event, Hop arrived, Occurrence.Sent sent, World world) {
        NodeId node = event.node();
        int ahead = countPlaces(node, sent.to());
        Hop silent = removeHop(
                node,
                hop -> countPlaces(node, hop.to()) == ahead - 1
                        && hop.trip().type.equals(sent.type()));
        if (silent != null) {
            skipped = skipped == null ? silent.to() : skipped;
            return new Hop(silent.trip(), sent.number(), sent.to(), silent.distance(), event.atNanos());
        }
        goesRound &= !skipsRunningNode(node, sent.to(), world);
        return arrived != null && arrived.trip().type.equals(sent.type())
                ? new Hop(
                        arrived.trip(),
                        sent.number(),
                        sent.to(),
                        arrived.distance() + countPlaces(event.from(), node),
                        event.atNanos())
                : new Hop(new Trip(sent.type(), node), sent.number(), sent.to(), 0, event.atNanos());
    }

    private void noteProgress(Hop hop, RingMessage known) {
        Trip trip = hop.trip();
        Lap lap = lapOf(hop);
        lapsOfEvent.put(hop.message(), lap);
        trip.lap = lap.number();
        if (known != null) {
            trip.owner = RingNarrator.findOwner(known);
            trip.ownerIsCandidate = known.ids().isEmpty();
        }
        if (trip.lap >= MOST_LAPS) {
            circling.add(trip);
        }
    }

    private Lap lapOf(Hop hop) {
        return new Lap(hop.trip(), (int) (hop.distance() / ring.size()));
    }

    private int countPlaces(NodeId from, NodeId to) {
        return Math.floorMod(places.get(to) - places.get(from), ring.size());
    }

    /** Removes and returns the oldest wanted message of a sender that has not arrived; null if there is none. */
    private Hop removeHop(NodeId sender, Predicate<Hop> wanted) {
        List<Hop> hops = underWayBySender.getOrDefault(sender, List.of());
        for (int i = 0; i < hops.size(); i++) {
            if (wanted.test(hops.get(i))) {
                return hops.remove(i);
            }
        }
        return null;
    }

    /**
     * Returns the trips that never end. A user's algorithm may have a lap for each of its phases, so a trip whose
     * owner is running counts only after more laps than the ring has nodes.
     *
     * @param unfinished whether messages are still under way at the end of the run
     * @param agreed whether all running nodes follow one leader at the end of the run
     */
    List<Trip> findEndless(World world, boolean unfinished, boolean agreed) {
        return circling.stream()
                .filter(trip -> goesRound
                        && ((trip.cutOff && !(agreed && world.isUp(trip.owner)))
                                || (unfinished && (!world.isUp(trip.owner) || trip.lap > ring.size() + MOST_LAPS))))
                .toList();
    }

    /** Returns the step that says why a trip never ends. */
    static Step explainEndless(Trip trip, World world, NodeLabels labels) {
        Reason why = world.isUp(trip.owner)
                ? Reason.NOBODY_STOPS
                : trip.ownerIsCandidate ? Reason.CANDIDATE_CRASHED : Reason.STARTER_CRASHED;
        return new Step(Action.NEVER_ENDS, 0, trip.type, List.of()).because(why, labels.labelOf(trip.owner));
    }
}
