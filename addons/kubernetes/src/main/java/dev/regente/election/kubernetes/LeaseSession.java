package dev.regente.election.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import dev.regente.election.lease.Candidate;
import dev.regente.election.lease.LeaseRecord;
import dev.regente.election.lease.LeaseStore;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One node's session with the lease store on Kubernetes. It keeps the <em>record</em> of each election (its leader and
 * fencing token) in an annotation of that election's Lease, and the candidates in the {@link ClusterStateLease}.
 *
 * <p>A record is valid only in the Lease object that it was written to, and only while the Lease's {@code
 * holderIdentity} matches the record. If a Lease is new, restored from a backup or cleared by an operator, the session
 * therefore writes a record that says that the leader is unknown. The session never changes a Lease that another leader
 * election client has taken.
 */
final class LeaseSession implements LeaseStore.Session {
    private static final String RECORD = "record";

    private final LeaseApiClient leases;
    private final LeaseNames names;
    /** The name in {@code holderIdentity}: that of the host, until the instance has stored its own. */
    private String host;

    private final ClusterStateLease state;
    /**
     * The last known version of each election's Lease. This cache avoids a read before a write, but is never used to
     * answer a read.
     */
    private final Map<String, Version> last = new HashMap<>();

    private boolean isInBatch;
    /**
     * Whether the current call of {@link #batch} has just renewed a candidate. The renewal has read the list of
     * candidates, so the list need not be read again.
     */
    private boolean hasFreshList;

    /** Whether the current call of {@link #batch} has just listed the candidates, and so has read their names. */
    private boolean hasFreshNames;

    private record Version(Lease lease, LeaseRecord record) {}

    LeaseSession(LeaseApiClient leases, LeaseNames names, String host) {
        this.leases = leases;
        this.names = names;
        this.host = host;
        this.state = new ClusterStateLease(leases, names.stateLeaseName());
    }

    // --- elections

    @Override
    public LeaseRecord read(String election) throws IOException {
        return readOrCreateLease(election).record();
    }

    @Override
    public LeaseRecord compareAndSet(String election, LeaseRecord expected, LeaseRecord next) throws IOException {
        Version present = last.get(election);
        if (present == null || !present.record().equals(expected)) {
            present = readOrCreateLease(election);
        }
        for (int attempt = 0; present.record().equals(expected); attempt++) {
            if (attempt == LeaseApiClient.ATTEMPTS) {
                throw leases.createTooManyConflictsException(present.lease().name());
            }
            state.storeTokenAndLeaseInAdvance(next);
            Version written = writeRecord(election, present.lease(), next, next.token() != expected.token());
            if (written != null) {
                return next;
            }
            // Any change of the Lease causes a conflict, even a new label. Read it again, and retry if the record is
            // still the expected one.
            present = readOrCreateLease(election);
        }
        return present.record();
    }

    private Version readOrCreateLease(String election) throws IOException {
        last.remove(election);
        String name = names.electionLeaseName(election);
        for (int attempt = 0; attempt < LeaseApiClient.ATTEMPTS; attempt++) {
            Lease lease = leases.get(name);
            // If the Lease is missing, first create it without a record. The highest token is read from the
            // ClusterStateLease only after the new Lease's uid is known, because only then is it certain to cover every
            // token that was written to the deleted Lease.
            lease = lease.exists() ? lease : leases.write(lease);
            Version version = lease == null ? null : readOrResetRecord(election, lease);
            if (version != null) {
                return version;
            }
        }
        throw leases.createTooManyConflictsException(name);
    }

    /**
     * Returns the record in a Lease. An invalid record is first replaced by one with an unknown holder; returns null if
     * that write conflicts.
     */
    private @Nullable Version readOrResetRecord(String election, Lease lease) throws IOException {
        JsonNode stored = lease.readAnnotation(RECORD);
        LeaseRecord record = new LeaseRecord(
                stored.path("token").asLong(),
                stored.path("holder").asInt(),
                stored.path("identity").asLong(),
                stored.path("version").asLong());
        state.recordTokenAndLease(record.token(), record.lease());
        boolean isSameHolder =
                lease.holder().equals(stored.path("holderIdentity").asText(""));
        if (isSameHolder && lease.uid().equals(stored.path("uid").asText())) {
            return cacheVersion(election, lease, record);
        }
        if (!isSameHolder && !lease.holder().isEmpty()) {
            throw new LeaseStore.RefusedException("the Lease " + lease.name() + " is held by '"
                    + lease.holder().replaceAll("\\p{Cntrl}", " ")
                    + "', which is another kind of elector: stop that program and then"
                    + " delete the Lease, or give this cluster another name");
        }
        return writeRecord(election, lease, state.recoverLostRecord(), false);
    }

    /** Writes a record into a Lease, and returns the new version; null if the Lease has changed since it was read. */
    private @Nullable Version writeRecord(String election, Lease lease, LeaseRecord record, boolean isAcquired)
            throws IOException {
        String holder = record.holder() == 0 ? "" : host + "_n" + record.holder();
        JsonNode stored = LeaseApiClient.JSON
                .createObjectNode()
                .put("token", record.token())
                .put("holder", record.holder())
                .put("identity", record.identity())
                .put("version", record.version())
                .put("holderIdentity", holder)
                .put("uid", lease.uid());
        Lease written = leases.write(
                lease.withHolder(holder, record.lease(), isAcquired).withAnnotation(RECORD, stored));
        return written == null ? null : cacheVersion(election, written, record);
    }

    private Version cacheVersion(String election, Lease lease, LeaseRecord record) {
        Version version = new Version(lease, record);
        last.put(election, version);
        return version;
    }

    // --- candidates

    @Override
    public void batch(LeaseStore.Operations operations) throws IOException {
        isInBatch = true;
        try {
            operations.run();
        } finally {
            isInBatch = false;
            hasFreshList = false;
            hasFreshNames = false;
        }
    }

    /** Registers urgent lease renewals, to be run between the requests for the list of candidates. */
    @Override
    public void yieldTo(LeaseStore.Operations renewals) {
        state.yieldTo(renewals);
    }

    @Override
    public List<Candidate> candidates() throws IOException {
        if (!hasFreshList) {
            state.refresh();
        }
        hasFreshList = false;
        hasFreshNames = isInBatch;
        return state.candidates();
    }

    @Override
    public Map<Long, String> names() throws IOException {
        Map<Long, String> stored = hasFreshNames ? state.names() : state.readNames();
        hasFreshNames = false;
        return stored;
    }

    @Override
    public void storeName(Candidate candidate, String name) throws IOException {
        host = name;
        state.storeName(candidate, name);
    }

    @Override
    public boolean join(Candidate candidate) throws IOException {
        state.recordTokenAndLease(0, candidate.lease());
        // A candidate that has already sent heartbeats keeps its node number.
        boolean hasJoined = (candidate.heartbeats() > 0 || !wouldTakeLeadersNumber(candidate))
                && state.updateCandidates(listed -> listed.computeIfAbsent(candidate.number(), free -> candidate)
                        .isSame(candidate));
        leases.fitTimeoutTo(candidate.lease());
        return hasJoined;
    }

    /**
     * Returns whether the candidate would take the leader's node number, according to the election's own Lease. The
     * list of candidates is not enough for this check: if the {@link ClusterStateLease} was deleted, the leader is
     * missing from the list until its next heartbeat.
     */
    private boolean wouldTakeLeadersNumber(Candidate candidate) throws IOException {
        JsonNode record =
                leases.get(names.electionLeaseName(LeaseNames.SINGLE_ELECTION)).readAnnotation(RECORD);
        return record.path("holder").asInt() == candidate.number()
                && record.path("identity").asLong() != candidate.identity();
    }

    @Override
    public boolean renew(Candidate candidate) throws IOException {
        boolean isListed = state.updateCandidates(listed -> {
            Candidate stored = listed.get(candidate.number());
            return stored != null && stored.isSame(candidate) && listed.replace(candidate.number(), stored, candidate);
        });
        hasFreshList = isInBatch;
        return isListed;
    }

    @Override
    public void leave(Candidate candidate) throws IOException {
        state.updateCandidates(listed -> listed.values()
                .removeIf(each -> each.isSame(candidate) && each.heartbeats() == candidate.heartbeats()));
    }
}
