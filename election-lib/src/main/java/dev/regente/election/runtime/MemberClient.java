package dev.regente.election.runtime;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Roster;
import dev.regente.election.net.MeshException;
import dev.regente.election.platform.NanoClock;
import dev.regente.election.runtime.MemberAnswer.Done;
import dev.regente.election.runtime.MemberAnswer.ListedMember;
import dev.regente.election.runtime.MemberAnswer.Listing;
import dev.regente.election.runtime.MemberAnswer.Outside;
import dev.regente.election.runtime.MemberAnswer.Redirect;
import dev.regente.election.runtime.MemberAnswer.Refused;
import dev.regente.election.runtime.MemberAnswer.Wait;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The admin client for membership: finds the leader of a cluster, and asks it to show or change the cluster's member
 * list. Each call blocks, and may take seconds. Thread-safe: calls share only the addresses and the leader that they have
 * learned of, and a change that acts on outdated ones asks again.
 *
 * <p>Rule numbers such as R15 refer to {@code docs/internals/protocol/confirmation.md}.
 */
public final class MemberClient implements ClusterClient {
    /** Part of each advice to give up one of two clusters. */
    static final String CHECK_DATA =
            "Before you give up a data directory, see \"Which side has the data\" in docs/library/recovery.md";

    /** Ends each advice to start a new node. Nodes that list only each other would found a second cluster. */
    static final String AS_NEW_NODE = "the members and itself as its peers";

    /** A report of progress in which only numbers have changed is repeated no more often than this. */
    private static final long REPORT_NANOS = 5_000_000_000L;

    private static final long PAUSE_NANOS = 100_000_000;

    /** Sends one admin request to one node. */
    @FunctionalInterface
    public interface Transport {
        /**
         * Sends the request and returns the node's answer.
         *
         * @throws MeshException if no answer arrives */
        String sendRequest(NodeId node, String address, String question) throws MeshException, InterruptedException;
    }

    private final Transport transport;
    private final Map<NodeId, String> given;
    private final Map<NodeId, String> addresses;
    /** The last node that answered as the leader, or null. This node is asked first. */
    private volatile @Nullable NodeId lastLeader;

    /**
     * Creates a client.
     *
     * @param addresses the nodes to ask first; their answers reveal the other members
     */
    public MemberClient(Map<NodeId, String> addresses, Transport transport) {
        this.given = Map.copyOf(addresses);
        this.addresses = Collections.synchronizedMap(new LinkedHashMap<>(addresses));
        this.transport = transport;
    }

    /**
     * Asks the nodes for the member list, and returns the leader's {@link Listing}. If no leader answers, prefers the
     * listing of a node that knows a leader, and otherwise returns the listing of the first member that answered.
     * Returns {@link Refused} if no member answers.
     */
    public MemberAnswer listMembers() throws InterruptedException {
        StringBuilder problems = new StringBuilder();
        Set<String> asked = new HashSet<>();
        Deque<NodeId> nodes = new ArrayDeque<>();
        // Unlike an iterator, forEach holds the lock of the map.
        addresses.forEach((node, address) -> nodes.add(node));
        Optional.ofNullable(lastLeader).ifPresent(nodes::addFirst);
        Set<MemberAnswer> refusals = new HashSet<>();
        Listing best = null;
        while (!nodes.isEmpty()) {
            NodeId node = nodes.remove();
            String address = addresses.get(node);
            if (asked.contains(describeNode(node, address)) && given.containsKey(node)) {
                // This node was already asked at its current address. Try the address that the caller gave too, because
                // the address in the cluster's stored member list may be outdated.
                address = given.get(node);
                addresses.put(node, address);
            }
            String place = describeNode(node, address);
            if (!asked.add(place)) {
                continue;
            }
            MemberAnswer answer = sendRequest(node, address, new MemberRequest.Show());
            if (answer instanceof Listing listing) {
                Optional<NodeId> leader = listing.findLeader();
                if (leader.equals(Optional.of(node))) {
                    lastLeader = node;
                    listing.members().forEach(each -> addresses.putIfAbsent(each.id(), each.address()));
                    return listing;
                }
                best = best == null || (leader.isPresent() && best.findLeader().isEmpty()) ? listing : best;
                queueMembers(listing, nodes);
            } else if (answer instanceof Outside outside) {
                outside.addresses().forEach(addresses::putIfAbsent);
                nodes.addAll(outside.addresses().keySet());
                problems.append("; " + place + ": it is not a member");
            } else {
                if (answer instanceof Refused) {
                    refusals.add(answer);
                }
                problems.append("; " + place + ": " + extractReason(answer));
            }
        }
        lastLeader = null;
        if (best == null && refusals.size() == 1) {
            return refusals.iterator().next();
        }
        return best == null ? new Refused("no node answers" + problems) : best;
    }

    /**
     * Like {@link #listMembers}, but also asks each connected voter whether others ignore it, which the leader cannot know.
     */
    @Override
    public MemberAnswer inspectMembers() throws InterruptedException {
        MemberAnswer answer = listMembers();
        if (!(answer instanceof Listing listing)) {
            return answer;
        }
        List<ListedMember> lines = new ArrayList<>();
        for (ListedMember each : listing.members()) {
            boolean isConnectedVoter = each.role() != Roster.Role.OBSERVER && each.isConnected();
            lines.add(isConnectedVoter ? askWhetherIgnored(each) : each);
        }
        return new Listing(lines, listing.behind());
    }

    private ListedMember askWhetherIgnored(ListedMember voter) throws InterruptedException {
        if (!(sendRequest(voter.id(), new MemberRequest.Show()) instanceof Listing own)) {
            return voter;
        }
        return own.members().stream()
                .filter(each -> each.id().equals(voter.id()) && each.state().startsWith(ListedMember.IGNORED))
                .findFirst()
                .map(each -> new ListedMember(voter.id(), voter.role(), voter.address(), each.state(), voter.name()))
                .orElse(voter);
    }

    private static String describeNode(NodeId node, String address) {
        return node + " at " + address;
    }

    /**
     * Queues the members that a node has listed. The leader in {@code listing} goes first, with the address that the
     * listing gives for it.
     */
    private void queueMembers(Listing listing, Deque<NodeId> nodes) {
        for (ListedMember each : listing.members()) {
            if (listing.findLeader().equals(Optional.of(each.id()))) {
                addresses.put(each.id(), each.address());
                nodes.addFirst(each.id());
            } else {
                addresses.putIfAbsent(each.id(), each.address());
                nodes.add(each.id());
            }
        }
    }

    /**
     * Sends a change request to the leader, and repeats the request until the answer is {@link Done} or {@link
     * Refused}. Returns that answer.
     */
    @Override
    public MemberAnswer change(MemberRequest.Change request, Consumer<String> progress) throws InterruptedException {
        String lastReported = "";
        long reportedNanos = 0;
        boolean knowsLeader = false;
        while (true) {
            MemberAnswer found = knowsLeader ? null : listMembers();
            if (found instanceof Refused) {
                return found;
            }
            NodeId leader = lastLeader;
            Optional<String> obstacle =
                    request instanceof MemberRequest.Add add ? findReasonToNeverVote(add, leader) : Optional.empty();
            if (obstacle.isPresent()) {
                return new Refused(obstacle.get());
            }
            MemberAnswer answer = leader == null ? explainMissingLeader(found) : sendToLeader(leader, request);
            if (answer instanceof Refused refused && refused.reason().startsWith(Refused.NO_SUCCESSOR)) {
                return new Refused(refused.reason() + describeMissingLinks());
            }
            if (answer instanceof Done || answer instanceof Refused) {
                return answer;
            }
            knowsLeader = lastLeader != null && answer instanceof Wait && !answer.equals(Wait.NO_LEADER);
            if (answer instanceof Wait wait && !wait.reason().equals(lastReported)) {
                boolean isNewStep = !removeNumbers(wait.reason()).equals(removeNumbers(lastReported));
                if (isNewStep || NanoClock.nanos() - reportedNanos >= REPORT_NANOS) {
                    lastReported = wait.reason();
                    reportedNanos = NanoClock.nanos();
                    progress.accept(lastReported);
                }
            }
            pause(PAUSE_NANOS);
        }
    }

    @Override
    public MemberAnswer transfer(String target) throws InterruptedException {
        MemberAnswer found = listMembers();
        if (!(found instanceof Listing listing)) {
            return found;
        }
        // The address at which the leader has answered may differ from the one in its list.
        return TransferClient.transfer(
                listing,
                TransferService.SINGLE_ELECTION,
                target,
                (node, listed, request) -> transport.sendRequest(node, addresses.getOrDefault(node, listed), request));
    }

    private static String removeNumbers(String text) {
        return text.replaceAll("\\b[0-9]+\\b", "");
    }

    /**
     * Asks the node that is to be added for its member list, and returns why that node could never vote in this
     * cluster. It may say so itself. Or it is the only voter of a cluster of its own, so that its directory becomes
     * outdated when it meets this cluster (rule R15). The leader cannot detect either case, and would count on the new
     * node's vote.
     *
     * <p>Returns empty if the node does not answer, because it may start later or be behind a firewall.
     */
    private Optional<String> findReasonToNeverVote(MemberRequest.Add add, @Nullable NodeId leader)
            throws InterruptedException {
        List<ListedMember> members = leader == null || leader.equals(add.id()) ? List.of() : askNewNode(add);
        List<NodeId> voters = members.stream()
                .filter(each -> each.role() != Roster.Role.OBSERVER)
                .map(ListedMember::id)
                .toList();
        boolean isStale = members.stream().anyMatch(each -> each.state().equals(ListedMember.STALE));
        if (!add.force() && (isStale || voters.equals(List.of(add.id())))) {
            return Optional.of(add.id() + " runs as a cluster of its own, or its disk is stale, so it would never vote:"
                    + " stop it. " + CHECK_DATA + ". Then move the directory away, start the node with "
                    + AS_NEW_NODE + ", and follow its log");
        }
        return members.stream()
                .filter(each -> each.state().startsWith(ListedMember.NO_PART))
                .map(each -> add.id() + " " + each.state())
                .findFirst();
    }

    private List<ListedMember> askNewNode(MemberRequest.Add add) throws InterruptedException {
        try {
            String text = transport.sendRequest(add.id(), add.address(), MemberCodec.encode(new MemberRequest.Show()));
            return MemberCodec.decodeAnswer(text) instanceof Listing listing ? listing.members() : List.of();
        } catch (MeshException | IllegalArgumentException e) {
            return List.of();
        }
    }

    /** Asks each voter which other voters it is not connected to, and returns a sentence for each that names some. */
    private String describeMissingLinks() throws InterruptedException {
        if (!(listMembers() instanceof Listing ofLeader)) {
            return "";
        }
        StringBuilder text = new StringBuilder();
        for (ListedMember voter : ofLeader.members()) {
            if (voter.role() == Roster.Role.VOTER
                    && sendRequest(voter.id(), new MemberRequest.Show()) instanceof Listing listing) {
                List<NodeId> missing = listing.members().stream()
                        .filter(each -> each.role() != Roster.Role.OBSERVER && !each.isConnected())
                        .map(ListedMember::id)
                        .filter(id -> !id.equals(voter.id()))
                        .toList();
                text.append(missing.isEmpty() ? "" : ". " + voter.id() + " reports no link to " + missing);
            }
        }
        return text.toString();
    }

    private Wait explainMissingLeader(@Nullable MemberAnswer found) {
        Optional<NodeId> leader = found instanceof Listing listing ? listing.findLeader() : Optional.empty();
        return leader.map(id -> new Wait("the leader, " + id + " at " + addresses.get(id) + ", does not answer"))
                .orElse(Wait.NO_LEADER);
    }

    private MemberAnswer sendToLeader(NodeId leader, MemberRequest.Change request) throws InterruptedException {
        MemberAnswer answer = sendRequest(leader, request);
        if (answer instanceof Redirect redirect) {
            addresses.put(redirect.leader(), redirect.address());
            lastLeader = redirect.leader();
        }
        return answer;
    }

    private MemberAnswer sendRequest(NodeId node, MemberRequest request) throws InterruptedException {
        return sendRequest(node, addresses.get(node), request);
    }

    /**
     * Sends a request to one node. If it does not answer, returns {@link Wait}, because the node may have failed and
     * another may lead next.
     */
    private MemberAnswer sendRequest(NodeId node, String address, MemberRequest request) throws InterruptedException {
        try {
            return MemberCodec.decodeAnswer(transport.sendRequest(node, address, MemberCodec.encode(request)));
        } catch (MeshException e) {
            lastLeader = null;
            return new Wait(request instanceof MemberRequest.Show ? e.getMessage() : node + " does not answer");
        } catch (IllegalArgumentException e) {
            return new Refused(e.getMessage());
        }
    }

    private static String extractReason(MemberAnswer answer) {
        if (answer instanceof Wait wait) {
            return wait.reason();
        }
        return answer instanceof Refused refused ? refused.reason() : MemberCodec.encode(answer);
    }

    static void pause(long nanos) throws InterruptedException {
        LockSupport.parkNanos(nanos);
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
    }
}
