package dev.regente.election;

import dev.regente.election.confirmation.TermRecord;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Roster;
import dev.regente.election.kernel.Value;
import dev.regente.election.platform.RecordStore;
import dev.regente.election.runtime.CandidateClient;
import dev.regente.election.runtime.ClusterClient;
import dev.regente.election.runtime.MemberAnswer;
import dev.regente.election.runtime.MemberClient;
import dev.regente.election.runtime.MemberRequest;
import dev.regente.election.runtime.StoredMembersFormatter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;

/**
 * Lists and changes the members of a running cluster, and transfers its leadership, from any machine that has the
 * cluster's shared key or a certificate. With a lease store, the members are the live instances, and cannot be changed.
 * The leader carries out a change in steps, so a caller may stop waiting and repeat the call later. Each
 * call may take seconds. Thread-safe.
 *
 * <pre>{@code
 * Members members = election.members();
 * // First start node 4, with the members and itself as its peers.
 * members.add(4, "10.0.0.4:7101", step -> log.info(step));
 * members.remove(2, step -> {});
 * }</pre>
 */
public final class Members {
    private final ClusterClient client;
    private final boolean force;

    /**
     * One member of the cluster.
     *
     * @param address empty if the member has no port
     * @param state says in a few words whether it is connected, and whether it leads
     * @param name its {@linkplain ElectionBuilder#instanceName instance name}; empty if it is unknown
     */
    public record Member(int id, Role role, String address, String state, String name) {}

    /**
     * The result of a transfer.
     *
     * @param leader the number of the node that leads now
     * @param name its instance name; empty if it is unknown
     * @param preferred the number of a preferred leader that will take over again; see {@link Preemption#afterStable}
     */
    public record Transfer(int leader, String name, OptionalInt preferred) {}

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
     * @param election the name of the election; empty for a node's only one
     */
    Members(ElectionConfig config, NodeId node, String election) {
        this(createClient(config, node, election.isEmpty() ? Attachment.ELECTION : election), false);
    }

    private static ClusterClient createClient(ElectionConfig config, NodeId node, String election) {
        NetworkSettings network = new NetworkSettings(config);
        return config.leaseStore() == null
                ? new MemberClient(config.addresses(), network.createAdminTransport(node))
                : new CandidateClient(
                        config.leaseStore(),
                        config.cluster(),
                        election,
                        network.createCredentialSource(),
                        config.timeout());
    }

    private Members(ClusterClient client, boolean force) {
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
                .filter(record -> record.memberList() != null)
                .findFirst()
                .map(record -> new Stored(
                        StoredMembersFormatter.formatAsPeers(record.memberList().members()),
                        record.collectRemovedMembers().stream()
                                .map(NodeId::number)
                                .toList()));
    }

    /**
     * Returns the leader's list of members or, if there is no leader, the list of the first member that answers.
     *
     * <p>With a lease store, returns the live instances. If one cannot be asked, or has died in the last minute, the
     * call waits up to 15 seconds for it to renew its entry in the store.
     */
    public List<Member> list() throws RefusedException, InterruptedException {
        return ((MemberAnswer.Listing) throwIfRefused(client.inspectMembers()))
                .members().stream()
                        .map(each -> new Member(
                                each.id().number(),
                                Role.valueOf(each.role().name()),
                                each.address(),
                                each.state(),
                                each.name()))
                        .toList();
    }

    /**
     * Asks the leader for a transfer as by {@link Election#handOff(int)}, and blocks until the successor leads. A target
     * that leads already counts as success.
     *
     * @param target the number or the instance name of a node; empty to let the leader choose
     * @throws RefusedException if the target is unknown or ambiguous, or has not become the leader
     * @throws IllegalStateException if the cluster has a lease store, and its leader has no connections, or this client
     *     lacks their key
     */
    public Transfer transfer(String target) throws RefusedException, InterruptedException {
        MemberAnswer.Transferred done = (MemberAnswer.Transferred) throwIfRefused(client.transfer(target.strip()));
        return new Transfer(
                done.leader().number(),
                done.name(),
                done.preferred() == null
                        ? OptionalInt.empty()
                        : OptionalInt.of(done.preferred().number()));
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
     * until a majority has stored the change. Once the members have ever changed, a new observer must be added in this
     * way too.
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
     * change. The removal of the leader is refused once every follower has failed to win after a transfer. A
     * follower that still lags behind after 3 s gets the transfer all the same, at most twice.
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
