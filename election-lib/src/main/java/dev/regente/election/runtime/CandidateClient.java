package dev.regente.election.runtime;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Roster;
import dev.regente.election.lease.Candidate;
import dev.regente.election.lease.LeaseRecord;
import dev.regente.election.lease.LeaseStore;
import dev.regente.election.net.CredentialSource;
import dev.regente.election.net.MeshException;
import dev.regente.election.net.SharedKeys;
import dev.regente.election.platform.InstanceNames;
import dev.regente.election.platform.NanoClock;
import dev.regente.election.protocol.TerminalText;
import dev.regente.election.runtime.MemberAnswer.ListedMember;
import dev.regente.election.runtime.MemberAnswer.Listing;
import dev.regente.election.runtime.MemberAnswer.Refused;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The admin client for a cluster with a {@link LeaseStore}. It does not become a candidate. Thread-safe.
 *
 * <p>The store lists a killed candidate for another minute. So a candidate counts as live only once it has answered this
 * client, or has renewed its entry. That wait takes up to one and a half renewal intervals.
 *
 * @param election the name of the election in the store
 * @param ownKey the key of the connections, unless the store keeps it
 */
public record CandidateClient(
        LeaseStore store, String cluster, String election, Optional<CredentialSource> ownKey, Duration roundTrip)
        implements ClusterClient {
    private static final int READS_PER_INTERVAL = 20;
    private static final NodeId ANY_NODE = NodeId.of(1);

    /** What the store held at one moment. */
    private record Snapshot(List<Candidate> candidates, Map<Long, String> names, LeaseRecord lease) {
        boolean leads(Candidate candidate) {
            return lease.holder() == candidate.number() && lease.identity() == candidate.identity();
        }

        Listing toListing(List<Candidate> shown, Map<Long, String> states) {
            List<ListedMember> lines = new ArrayList<>();
            for (Candidate each : shown) {
                lines.add(new ListedMember(
                        NodeId.of(each.number()),
                        Roster.Role.VOTER,
                        each.address() == null ? "" : TerminalText.replaceUnsafe(each.address(), " "),
                        (leads(each) ? ListedMember.LEADS : "") + states.getOrDefault(each.identity(), ""),
                        InstanceNames.clean(names.getOrDefault(each.identity(), ""))));
            }
            return new Listing(lines, List.of());
        }
    }

    @Override
    public MemberAnswer inspectMembers() throws InterruptedException {
        try {
            LeaseStore.Session session = store.open(cluster);
            Map<Long, String> live = findLive(session, session.candidates());
            Snapshot now = read(session);
            List<Candidate> shown = now.candidates().stream()
                    .filter(each -> live.containsKey(each.identity()))
                    .toList();
            return shown.isEmpty() ? refuseEmptyCluster() : now.toListing(shown, live);
        } catch (IOException e) {
            return refuseAfter(e);
        }
    }

    @Override
    public MemberAnswer change(MemberRequest.Change request, Consumer<String> progress) {
        return new Refused("with a lease store, instances join when they start, and leave when they stop");
    }

    /**
     * {@inheritDoc}
     *
     * @throws IllegalStateException if this client cannot connect to the leader, for lack of a port or a key
     */
    @Override
    public MemberAnswer transfer(String target) throws InterruptedException {
        try {
            LeaseStore.Session session = store.open(cluster);
            Snapshot now = read(session);
            if (now.candidates().isEmpty()) {
                return refuseEmptyCluster();
            }
            checkConnections(now);
            List<Candidate> shown = new ArrayList<>(now.candidates());
            List<NodeId> matches = TransferClient.findMatches(
                            now.toListing(shown, Map.of()).members(), target)
                    .stream()
                    .map(ListedMember::id)
                    .toList();
            if (matches.size() > 1) {
                // A restarted instance shares its name with its dead predecessor.
                List<Candidate> namesakes = shown.stream()
                        .filter(each -> matches.contains(NodeId.of(each.number())))
                        .toList();
                Map<Long, String> live = findLive(session, namesakes);
                shown.removeIf(each -> namesakes.contains(each) && !live.containsKey(each.identity()));
                now = read(session);
            }
            return TransferClient.transfer(
                    now.toListing(shown, Map.of()), election, target, createTransport(now.candidates()));
        } catch (IOException e) {
            return refuseAfter(e);
        }
    }

    private void checkConnections(Snapshot now) {
        boolean keepsKey = store.settings().keepsKey();
        if (now.candidates().stream().anyMatch(each -> now.leads(each) && each.address() == null)
                || now.candidates().stream().allMatch(each -> each.address() == null && each.heartbeats() > 0)) {
            throw new IllegalStateException("the leader has no connections, so it cannot be asked: "
                    + (keepsKey ? "let the instances open a port" : "give the instances a shared key")
                    + ". A graceful shutdown of the leader also moves the leadership");
        } else if (!keepsKey && ownKey.isEmpty()) {
            throw new IllegalStateException(
                    "a transfer needs the key that the instances share: give --key (security() in code)");
        }
    }

    private Snapshot read(LeaseStore.Session session) throws IOException {
        List<Candidate> candidates = session.candidates();
        // Reading an election creates its record, which a misspelt cluster name must not do.
        return candidates.isEmpty()
                ? new Snapshot(candidates, Map.of(), LeaseRecord.FIRST)
                : new Snapshot(candidates, session.names(), session.read(election));
    }

    /** Returns the state of each live one among {@code candidates}, by its identity. */
    private Map<Long, String> findLive(LeaseStore.Session session, List<Candidate> candidates)
            throws IOException, InterruptedException {
        long intervalNanos = store.settings().interval().toNanos();
        long endNanos = NanoClock.nanos() + intervalNanos + intervalNanos / 2;
        Map<Long, String> live = new HashMap<>();
        List<Candidate> unknown = new ArrayList<>(candidates);
        Deque<Candidate> unasked = new ArrayDeque<>(candidates);
        boolean isOver = false;
        while (!unknown.isEmpty() && !isOver) {
            Candidate next = unasked.poll();
            if (next == null) {
                MemberClient.pause(intervalNanos / READS_PER_INTERVAL);
            } else if (unknown.contains(next) && answers(next, createTransport(candidates))) {
                live.put(next.identity(), "answers");
                unknown.remove(next);
                continue;
            }
            isOver = NanoClock.nanos() - endNanos > 0;
            List<Candidate> listed = session.candidates();
            for (Candidate before : List.copyOf(unknown)) {
                Optional<Candidate> after =
                        listed.stream().filter(before::isSame).findAny();
                if (after.isEmpty() || after.get().heartbeats() != before.heartbeats()) {
                    after.ifPresent(it -> live.put(it.identity(), "renews its entry"));
                    unknown.remove(before);
                }
            }
        }
        return live;
    }

    private boolean answers(Candidate candidate, MemberClient.Transport transport) throws InterruptedException {
        if (candidate.address() == null || (!store.settings().keepsKey() && ownKey.isEmpty())) {
            return false;
        }
        NodeId node = NodeId.of(candidate.number());
        try {
            return transport
                    .sendRequest(node, candidate.address(), MemberCodec.WHO)
                    .equals(MemberCodec.encodeOwnNumber(node));
        } catch (MeshException | IllegalArgumentException e) {
            return false;
        }
    }

    private MemberClient.Transport createTransport(List<Candidate> candidates) {
        Optional<CredentialSource> key = store.settings().keepsKey() && !candidates.isEmpty()
                ? Optional.of(SharedKeys.ofLeaseStore(candidates.get(0).secret()))
                : ownKey;
        return new AdminTransport(cluster, ANY_NODE, key, false, roundTrip);
    }

    private Refused refuseEmptyCluster() {
        return new Refused("no instance of the cluster '" + cluster + "' runs on this "
                + store.settings().name() + ": check the name of the cluster");
    }

    private Refused refuseAfter(IOException failure) {
        return new Refused("the " + store.settings().name() + " cannot be used: " + failure.getMessage());
    }
}
