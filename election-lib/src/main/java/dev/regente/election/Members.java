package dev.regente.election;

import dev.regente.election.confirmation.TermRecord;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Roster;
import dev.regente.election.kernel.Value;
import dev.regente.election.members.MemberAnswer;
import dev.regente.election.members.MemberClient;
import dev.regente.election.members.MemberRequest;
import dev.regente.election.members.StoredMembersFormatter;
import dev.regente.election.storage.RecordStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Lists and changes the members of a running cluster, from any machine that has the cluster's shared key or a
 * certificate. The leader carries out a change in steps, so a caller may stop waiting and repeat the call later. Each
 * call may take seconds. Thread-safe.
 *
 * <pre>{@code
 * Members members = election.members();
 * // First start node 4, with the members and itself as its peers, and with foundsOnlyWithAll().
 * members.add(4, "10.0.0.4:7101", step -> log.info(step));
 * members.remove(2, step -> {});
 * }</pre>
 */
public final class Members {
    private final MemberClient client;
    private final boolean force;

    /** One member of the cluster. {@code state} says in a few words whether it is connected, and whether it leads. */
    public record Member(int id, Role role, String address, String state) {}

    /**
     * The member list that a node has stored.
     *
     * @param peers the members, in the format of {@link ElectionBuilder#peers(String)}
     * @param removed the numbers of the nodes that have been removed
     */
    public record Stored(String peers, List<Integer> removed) {}

    /** Thrown if a change was refused, or no node answers. The message says why, and what to do. */
    public static final class RefusedException extends Exception {
        private static final long serialVersionUID = 1L;

        RefusedException(String message) {
            super(message);
        }
    }

    /**
     * Creates a client for the cluster that {@code config} describes.
     *
     * @param node the node whose credentials are used to authenticate
     */
    Members(ElectionConfig config, NodeId node) {
        this(new MemberClient(config.addresses(), new NetworkSettings(config).createAdminTransport(node)), false);
    }

    private Members(MemberClient client, boolean force) {
        this.client = client;
        this.force = force;
    }

    /**
     * Reads the member list that is stored in the data directory of a node, for example to save it with a backup. The
     * node may be running, but not in this process. The result is empty if the list was never changed, in which case
     * the configured list still applies.
     */
    public static Optional<Stored> stored(Path data) throws IOException {
        Path file = data.resolve(ElectionDriver.TERM_STORE + ".record");
        List<Value> records = Files.exists(file) ? RecordStore.readWithoutLocking(file) : List.of();
        return records.stream()
                .map(TermRecord::fromValue)
                .filter(record -> record.configuration() != null)
                .findFirst()
                .map(record -> new Stored(
                        StoredMembersFormatter.formatAsPeers(
                                record.configuration().members()),
                        record.collectRemovedMembers().stream()
                                .map(NodeId::number)
                                .toList()));
    }

    /** Returns the leader's list of members or, if there is no leader, the list of the first member that answers. */
    public List<Member> list() throws RefusedException, InterruptedException {
        return ((MemberAnswer.Listing) throwIfRefused(client.inspectMembers()))
                .members().stream()
                        .map(each -> new Member(
                                each.id().number(), Role.valueOf(each.role().name()), each.address(), each.state()))
                        .toList();
    }

    /**
     * Returns a copy of this client that also carries out two kinds of risky changes, which are otherwise refused:
     *
     * <ul>
     * <li>A change after which no majority of the voters would be reachable. Such a cluster has no leader, and cannot
     * undo the change.
     * <li>A change that gives a vote to a known node number whose data directory has been replaced.
     * </ul>
     */
    public Members forced() {
        return new Members(client, true);
    }

    /**
     * Adds a node with a new number. The node is an observer until it is connected, and then becomes a voter. Blocks
     * until a majority has stored the change.
     *
     * @param address such as {@code 10.0.0.4:7101}. With {@code /observer} or {@code /witness} after it, as in {@link
     *     ElectionBuilder#peers(String)}, the node gets that role
     * @param progress receives a description of each step that the change is waiting for
     */
    public void add(int id, String address, Consumer<String> progress) throws RefusedException, InterruptedException {
        // A URL stays whole, because its refusal explains the mistake.
        String[] parts = address.split("/", address.contains("://") ? 1 : 2);
        Roster.Role role =
                parts.length == 1 ? Roster.Role.VOTER : Role.parse(parts[1]).toRosterRole();
        throwIfRefused(client.change(new MemberRequest.Add(NodeId.of(id), parts[0], role, force), progress));
    }

    /**
     * Removes a node. If it is the leader, it transfers leadership first. Blocks until a majority has stored the
     * change. The removal of the leader is refused once every follower has failed to win after a transfer.
     */
    public void remove(int id, Consumer<String> progress) throws RefusedException, InterruptedException {
        throwIfRefused(client.change(new MemberRequest.Remove(NodeId.of(id), force), progress));
    }

    /**
     * Changes the address of a node that has kept its data directory. Blocks until a majority has stored the change.
     */
    public void move(int id, String address, Consumer<String> progress) throws RefusedException, InterruptedException {
        throwIfRefused(client.change(new MemberRequest.Move(NodeId.of(id), address), progress));
    }

    private static MemberAnswer throwIfRefused(MemberAnswer answer) throws RefusedException {
        if (answer instanceof MemberAnswer.Refused refused) {
            throw new RefusedException(refused.reason());
        }
        return answer;
    }
}
