package dev.regente.election.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.regente.election.lease.Candidate;
import dev.regente.election.lease.LeaseRecord;
import dev.regente.election.lease.LeaseStore;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Reads and updates the Kubernetes Lease object that all elections of a cluster share. Only one thread may use this
 * class at a time.
 *
 * <p>Each election has a Lease of its own, which stores a <em>record</em>: the leader and the fencing token of that
 * election. The shared Lease lists the candidates. It also stores the highest fencing token and the longest lease
 * duration, so that both survive the deletion of an election's own Lease. If the shared Lease is deleted, each
 * candidate writes back the values that it knows with its next heartbeat.
 */
final class ClusterStateLease {
    private static final String STATE = "state";
    /** The annotation with the instance names. */
    private static final String NAMES = "names";

    private static final long SLOW_MILLIS = 500;

    private final LeaseApiClient leases;
    private final String name;
    /** The highest token that this process has seen or tried to write. */
    private long highestToken;

    private long longestMillis;
    /** The highest token in the Lease when it was last read or written. */
    private long storedToken;

    private long storedMillis;
    private List<Candidate> candidates = List.of();
    private Map<Long, String> names = Map.of();
    private LeaseStore.Operations renewals = () -> {};

    ClusterStateLease(LeaseApiClient leases, String name) {
        this.leases = leases;
        this.name = name;
    }

    /** Raises the highest known token and the longest known lease duration, which the next write stores. */
    void recordTokenAndLease(long token, Duration lease) {
        highestToken = Math.max(highestToken, token);
        longestMillis = Math.max(longestMillis, lease.toMillis());
    }

    /**
     * Sets the work that renews this node's leases. An update runs this work between its requests, so that a slow
     * update does not let a lease expire; see {@link LeaseStore.Session#yieldTo}.
     */
    void yieldTo(LeaseStore.Operations work) {
        renewals = work;
    }

    /**
     * Stores the token and the lease duration of a record in the shared Lease. Call this <em>before</em> the record is
     * written to the election's own Lease, because that Lease may be deleted at any moment.
     *
     * <p>Throws an exception if storing the two values used up too much of the lease duration. The caller's next
     * attempt then starts a new lease, and is faster because both values are already stored.
     */
    void storeTokenAndLeaseInAdvance(LeaseRecord next) throws IOException {
        recordTokenAndLease(next.token(), next.lease());
        if (next.token() > storedToken || next.lease().toMillis() > storedMillis) {
            long began = System.nanoTime();
            refresh();
            long millis = (System.nanoTime() - began) / 1_000_000;
            if (next.holder() != 0
                    && millis > Math.max(SLOW_MILLIS, next.lease().toMillis() / 4)) {
                throw new IOException("storing the next fencing token in the Lease " + name + " took " + millis
                        + " ms, which is too long for the lease duration (more than a quarter of it), so the Lease was"
                        + " not acquired or renewed. This node will try again");
            }
        }
    }

    /**
     * Refreshes the shared Lease, and returns a replacement for a record that was lost. The replacement says that the
     * leader is unknown, and its token and lease duration are at least those of all earlier records.
     */
    LeaseRecord recoverLostRecord() throws IOException {
        refresh();
        return LeaseRecord.unknown(highestToken, Duration.ofMillis(longestMillis));
    }

    /** Reads the Lease, and updates it if this process has seen a higher token or a longer lease. */
    void refresh() throws IOException {
        updateCandidates(listed -> true);
    }

    /** Returns the candidates as of the last read or write. */
    List<Candidate> candidates() {
        return candidates;
    }

    /**
     * Atomically changes the list of candidates in the shared Lease. The same write stores the highest known token and
     * the longest known lease duration.
     *
     * @param change modifies the candidates, which are keyed by node number; it is called again after a write conflict
     * @return the result of the last call of {@code change}
     */
    boolean updateCandidates(Predicate<SortedMap<Integer, Candidate>> change) throws IOException {
        for (int attempt = 0; attempt < LeaseApiClient.ATTEMPTS; attempt++) {
            renewals.run();
            Lease lease = leases.get(name);
            renewals.run(); // Run before the write is built, because a renewal may raise the highest token.
            JsonNode before = lease.readAnnotation(STATE);
            recordTokenAndLease(
                    before.path("highestToken").asLong(),
                    Duration.ofMillis(before.path("longestLeaseMillis").asLong()));
            SortedMap<Integer, Candidate> listed = parseCandidates(before);
            boolean result = change.test(listed);
            JsonNode after = toJson(listed);
            // Only looking at a cluster that has never run must not create its Lease.
            boolean isUnused = !lease.exists() && listed.isEmpty() && highestToken == 0 && longestMillis == 0;
            if (isUnused
                    || after.toString().equals(before.toString())
                    || leases.write(lease.withAnnotation(STATE, after)) != null) {
                storedToken = highestToken;
                storedMillis = longestMillis;
                candidates = List.copyOf(listed.values());
                names = parseNames(lease);
                return result;
            }
        }
        throw leases.createTooManyConflictsException(name);
    }

    /** Returns the instance names by identity, as they were when {@link #candidates} were read. */
    Map<Long, String> names() {
        return names;
    }

    Map<Long, String> readNames() throws IOException {
        return parseNames(leases.get(name));
    }

    /** Stores the instance name of a candidate, and drops the names of those that are no longer listed. */
    void storeName(Candidate candidate, String instanceName) throws IOException {
        for (int attempt = 0; attempt < LeaseApiClient.ATTEMPTS; attempt++) {
            renewals.run();
            Lease lease = leases.get(name);
            renewals.run();
            Map<Long, String> known = parseNames(lease);
            known.put(candidate.identity(), instanceName);
            ObjectNode stored = LeaseApiClient.JSON.createObjectNode();
            parseCandidates(lease.readAnnotation(STATE)).values().stream()
                    .map(Candidate::identity)
                    .filter(known::containsKey)
                    .forEach(identity -> stored.put(Long.toString(identity), known.get(identity)));
            if (!lease.exists() || leases.write(lease.withAnnotation(NAMES, stored)) != null) {
                return;
            }
        }
        throw leases.createTooManyConflictsException(name);
    }

    private static Map<Long, String> parseNames(Lease lease) {
        JsonNode stored = lease.readAnnotation(NAMES);
        Map<Long, String> all = new HashMap<>();
        for (Candidate each : parseCandidates(lease.readAnnotation(STATE)).values()) {
            all.compute(
                    each.identity(),
                    (identity, none) -> stored.path(Long.toString(identity)).textValue());
        }
        return all;
    }

    private static SortedMap<Integer, Candidate> parseCandidates(JsonNode state) {
        SortedMap<Integer, Candidate> listed = new TreeMap<>();
        for (JsonNode each : state.path("candidates")) {
            Candidate candidate = new Candidate(
                    each.path("number").asInt(),
                    each.path("identity").asLong(),
                    each.path("address").textValue(),
                    each.path("heartbeats").asLong(),
                    each.path("settings").asText(),
                    "");
            listed.put(candidate.number(), candidate);
        }
        return new TreeMap<>(listed.tailMap(1));
    }

    private JsonNode toJson(SortedMap<Integer, Candidate> listed) {
        ObjectNode state = LeaseApiClient.JSON
                .createObjectNode()
                .put("highestToken", highestToken)
                .put("longestLeaseMillis", longestMillis);
        ArrayNode all = state.putArray("candidates");
        for (Candidate each : listed.values()) {
            all.addObject()
                    .put("number", each.number())
                    .put("identity", each.identity())
                    .put("address", each.address())
                    .put("heartbeats", each.heartbeats())
                    .put("settings", each.settings());
        }
        return state;
    }
}
