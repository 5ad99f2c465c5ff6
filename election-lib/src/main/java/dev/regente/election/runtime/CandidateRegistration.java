package dev.regente.election.runtime;

import dev.regente.election.confirmation.HolderIdentity;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.lease.Candidate;
import dev.regente.election.lease.LeaseRecord;
import dev.regente.election.lease.LeaseStore;
import dev.regente.election.net.Address;
import dev.regente.election.net.CredentialSource;
import dev.regente.election.net.SharedKeys;
import dev.regente.election.platform.Log;
import dev.regente.election.platform.NanoClock;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Registers this process in the list of candidates of a {@linkplain LeaseStore lease store}, and renews its entry
 * regularly. If the process cannot register, for example because other candidates have incompatible settings, it stays
 * off the list and only follows the leader.
 *
 * <p>Each method that uses the store blocks until the store answers. Used by one thread at a time.
 */
public final class CandidateRegistration {
    private static final Log LOG = Log.of(CandidateRegistration.class);

    private static final int MAX_CANDIDATES = 64;
    private static final int INTERVALS_UNTIL_DEAD = 6;
    private static final int SECRET_BYTES = 32;
    /**
     * How many times per renewal interval a process reads the list while it cannot register. It reads so often because
     * the cluster may have no leader until this process has registered.
     */
    private static final int READS_WHILE_WAITING = 10;

    final LeaseStore.Settings settings;
    final LeaseStore.Session session;
    /** Whether this node listens and connects to the other candidates, which requires a shared key. */
    final boolean hasPort;

    private final CandidateRules rules;
    private long leaseEndNanos = NanoClock.nanos();
    private volatile Candidate self;
    /** Why this process is not a candidate; null if it is one. */
    volatile @Nullable String obstacle;

    private @Nullable CandidateNames names;

    private CandidateRegistration(
            LeaseStore.Settings settings, LeaseStore.Session session, Candidate self, boolean hasOwnKey) {
        this.settings = settings;
        this.session = session;
        this.hasPort = settings.hasPort() && (settings.keepsKey() || hasOwnKey);
        this.rules = new CandidateRules(settings.interval().toNanos() * INTERVALS_UNTIL_DEAD);
        this.self = self;
    }

    /**
     * Registers this process as a candidate, under the smallest free node number.
     *
     * <p>If the list is full, other candidates have incompatible settings, or the store {@linkplain
     * LeaseStore#startsDespite has an outage}, this method returns without registering. A later call of {@link #renew}
     * then tries again.
     *
     * @param identity a {@link HolderIdentity} of this process
     * @param sharedSettings the settings that the candidates compare, as text. They include the lease duration
     * @param hasOwnKey whether the node has a shared key that does not come from the store
     * @throws RegistrationException if the store cannot be used
     */
    public static CandidateRegistration join(
            LeaseStore store, String cluster, long identity, String sharedSettings, boolean hasOwnKey)
            throws RegistrationException {
        try {
            Candidate unlisted = new Candidate(pickProvisionalNumber(), identity, null, 0, sharedSettings, "");
            CandidateRegistration registration =
                    new CandidateRegistration(store.settings(), store.open(cluster), unlisted, hasOwnKey);
            try {
                registration.session.batch(registration::join);
            } catch (IOException e) {
                if (store.settings().keepsKey() || !store.startsDespite(e)) {
                    throw e;
                }
                registration.setObstacle("the " + store.settings().name() + " failed at the start: " + e.getMessage());
            }
            return registration;
        } catch (IOException e) {
            throw new RegistrationException(
                    "the " + store.settings().name() + " of the election cannot be used: " + e.getMessage(), e);
        }
    }

    private void join() throws IOException {
        int refused = 0;
        do {
            List<Candidate> present = removeDeadCandidates(() -> {});
            updateObstacle(present);
            int first = obstacle == null ? refused % MAX_CANDIDATES + 1 : pickProvisionalNumber();
            String secret =
                    present.isEmpty() ? generateSecret() : present.get(0).secret();
            self = new Candidate(findFreeNumber(present, first), self.identity(), null, 0, self.settings(), secret);
            refused = self.number();
        } while (obstacle == null && !session.join(self));
    }

    /**
     * Picks a random high node number for a process that is not in the list. Such a process cannot reserve a number, so
     * it uses a number that other candidates are unlikely to take.
     */
    private static int pickProvisionalNumber() {
        return MAX_CANDIDATES / 2 + new SecureRandom().nextInt(MAX_CANDIDATES / 2);
    }

    private void updateObstacle(List<Candidate> present) {
        String now = present.size() < MAX_CANDIDATES
                ? null
                : "there are " + MAX_CANDIDATES + " candidates already, which is the maximum";
        for (Candidate other : present) {
            if (!CandidateRules.areCompatible(other, self)) {
                now = "candidate " + other + " has different settings (" + other.settings() + ") from this node ("
                        + self.settings() + "), so this node cannot lead until all such candidates have stopped";
            }
        }
        setObstacle(now);
    }

    private void setObstacle(@Nullable String now) {
        if (now != null && obstacle == null) {
            LOG.warn("This node cannot become the leader yet, and only follows: {}", now);
        } else if (now == null && obstacle != null) {
            LOG.info("{} is now registered as a candidate, and can become the leader", id());
        }
        obstacle = now;
    }

    /** Removes the entries of dead candidates from the store's list, and returns the remaining candidates. */
    private List<Candidate> removeDeadCandidates(LeaseStore.Operations renewals) throws IOException {
        renewals.run();
        List<Candidate> present = new ArrayList<>(session.candidates());
        for (Candidate dead : rules.recordHeartbeatsAndFindDead(present, NanoClock.nanos())) {
            present.remove(dead);
            if (!dead.isSame(self)) {
                renewals.run();
                session.leave(dead);
            }
        }
        return present;
    }

    private static int findFreeNumber(List<Candidate> present, int first) {
        int number = first;
        for (Candidate other : present) {
            number += other.number() == number ? 1 : 0;
        }
        return number;
    }

    private String generateSecret() {
        byte[] bytes = new byte[settings.keepsKey() ? SECRET_BYTES : 0];
        new SecureRandom().nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    /** Returns the number of this node. */
    public NodeId id() {
        return NodeId.of(self.number());
    }

    /** Returns the lease duration of this node. */
    Duration lease() {
        return self.lease();
    }

    /** Returns the key with which candidates prove who they are, if the store keeps it. */
    Optional<CredentialSource> sharedKey() {
        return settings.keepsKey() ? Optional.of(SharedKeys.ofLeaseStore(self.secret())) : Optional.empty();
    }

    /** Returns the time until the next call of {@link #renew}. */
    Duration renewalInterval() {
        return obstacle == null ? settings.interval() : settings.interval().dividedBy(READS_WHILE_WAITING);
    }

    /**
     * Renews the entry of this node, or registers the node if that has become possible.
     *
     * @param listensAt supplies the address at which this node listens for other candidates
     * @param renewals renews the leases of the elections that this node leads. It is run between two operations on the
     *     candidate list, so that a slow store does not let those leases expire
     * @return the addresses of the other candidates to connect to
     * @throws RegistrationException if another process has taken this node's number, so that it must join again
     */
    public Map<NodeId, Address> renew(Supplier<Address> listensAt, LeaseStore.Operations renewals)
            throws IOException, RegistrationException {
        String address = hasPort && settings.address() == null ? listensAt.get().toString() : settings.address();
        self = new Candidate(
                self.number(),
                self.identity(),
                hasPort ? address : null,
                self.heartbeats() + 1,
                self.settings(),
                self.secret());
        List<Candidate> present = new ArrayList<>();
        session.batch(() -> {
            List<Candidate> listed = renewEntryAndListCandidates(renewals);
            // If the store has lost this node's entry between renewing and reading it, try once more. A lost entry is
            // no reason to give up the node number and the leadership.
            boolean isGone = obstacle == null && listed.stream().noneMatch(self::isSame);
            present.addAll(isGone ? renewEntryAndListCandidates(renewals) : listed);
            if (names != null && obstacle == null) {
                names.refresh(self, present, renewals);
            }
        });
        if (obstacle != null) {
            return Map.of();
        }
        // This node must register again if its entry is missing, or if its shared key differs from that of the
        // candidate with the lowest number. Keys differ when two candidates have created a key at the same time.
        if (present.stream().noneMatch(self::isSame) || !present.get(0).secret().equals(self.secret())) {
            throw new RegistrationException(
                    "another process has registered as candidate " + id() + " in the " + settings.name()
                            + ", so this node must register again",
                    null);
        }
        Map<NodeId, Address> others = new TreeMap<>();
        for (Candidate other : present) {
            if (hasPort && !other.isSame(self) && other.address() != null) {
                others.put(NodeId.of(other.number()), Address.parse(other.address()));
            }
        }
        return others;
    }

    private List<Candidate> renewEntryAndListCandidates(LeaseStore.Operations renewals) throws IOException {
        if (obstacle != null || !session.renew(self)) {
            updateObstacle(removeDeadCandidates(renewals));
            if (obstacle != null) {
                return List.of();
            }
            if (self.number() <= MAX_CANDIDATES) {
                renewals.run();
                // The store has lost this node's entry, so add it again. That fails if another process has taken the
                // number meanwhile. A node whose lease is still valid then takes its number back.
                //
                // The exception is a store that keeps the shared key. That key was lost with the list, and the other
                // process has created a new one, so this node must register anew to get it.
                if (!session.join(self) && !settings.keepsKey() && NanoClock.nanos() - leaseEndNanos < 0) {
                    reclaimNodeNumber();
                }
            }
        }
        List<Candidate> present = removeDeadCandidates(renewals);
        // Two incompatible candidates may have joined at the same moment. The candidate with the higher number then
        // leaves the list.
        List<Candidate> before =
                present.stream().filter(other -> other.number() < self.number()).toList();
        if (before.stream().anyMatch(other -> !CandidateRules.areCompatible(other, self))) {
            updateObstacle(before);
            session.leave(self);
        }
        return present;
    }

    /**
     * Takes back this leader's node number from a process that took the number after the store had lost the list. The
     * other process will then register again.
     */
    private void reclaimNodeNumber() throws IOException {
        for (Candidate other : session.candidates()) {
            if (other.number() == self.number() && other.heartbeats() < self.heartbeats()) {
                session.leave(other);
                session.join(self);
            }
        }
    }

    /** See {@link LeaseStoreLink#shareNames}. */
    void shareNames(String ownName, Consumer<Map<NodeId, String>> receiver) {
        names = new CandidateNames(session, ownName, receiver);
    }

    /** Looks up the name of the record's holder, if that process is new to this one. */
    void lookUpHolder(LeaseRecord record) {
        if (names != null) {
            names.lookUpHolder(record, self);
        }
    }

    /** Notes that this process has just taken or renewed the lease of an election. */
    public void recordLeaseRenewal() {
        leaseEndNanos = NanoClock.nanos() + lease().toNanos();
    }

    /** Removes this node from the list, so that its number is free. */
    public void leave() {
        try {
            session.leave(self);
        } catch (IOException | RuntimeException e) {
            LOG.debug(
                    "{} cannot remove itself from the list of candidates; the other nodes will remove it later",
                    id(),
                    e);
        }
    }
}
