package dev.regente.election.lease;

import dev.regente.election.net.Address;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Storage that all candidates share, such as a database or Kubernetes, and that confirms the leader in place of a
 * majority of voters. It holds one record for each election, and a list of the candidates. The candidate that has
 * written itself into a record is the leader of that election.
 *
 * <p>{@code LeaseStoreContract} in the test kit checks an implementation.
 *
 * <p>Let no record expire: the candidates measure leases on their own clocks. Set timeouts on all calls, because a call
 * that hangs also stops that node's renewals.
 *
 * <p>If somebody can delete a record, keep the highest token and the longest lease in a second place, and write them
 * there before you write the record. Replace a missing record by {@code LeaseRecord.unknown}, never by a free one,
 * because its holder may still lead.
 */
public interface LeaseStore {
    /**
     * Opens a session through which one node accesses the records of a cluster. May block. A session is never closed:
     * any connections belong to the store.
     */
    Session open(String cluster) throws IOException;

    /** Returns the settings that tell candidates how to use this store. */
    default Settings settings() {
        return new Settings("store", false, true, null, Settings.INTERVAL);
    }

    /**
     * Returns the shortest lease for an election that does not configure one; the default is 3.6 s. The lease should outlast the
     * usual pauses of this store.
     */
    default Duration defaultLease() {
        return Duration.ofMillis(3_600);
    }

    /**
     * Returns the time between two renewals of {@code lease}, at most a third of the lease. The remainder of the lease
     * is the longest outage of the store that a leader survives.
     */
    default Duration renewalInterval(Duration lease) {
        return lease.dividedBy(3);
    }

    /**
     * Returns whether a node may start although the store has thrown {@code failure}. The node is then a follower until
     * the store answers. The default is false. If the store {@linkplain Settings#keepsKey stores the shared key} that
     * secures the connections between candidates, the result is ignored.
     */
    default boolean startsDespite(IOException failure) {
        return false;
    }

    /**
     * The settings that tell candidates how to use a store.
     *
     * @param name the noun by which log messages refer to the store, without an article; for example {@code database}
     * @param keepsKey whether the store may keep the shared key ({@link Candidate#secret}) that secures the connections
     *     between candidates. If not, candidates connect to each other only if the application gives them a shared key
     * @param hasPort whether this node may listen on a port, and connect to the other candidates
     * @param address the {@code host:port} at which the other candidates reach this node, or null to derive it from the
     *     address on which this node listens
     * @param interval the time between two calls of {@link Session#renew}
     */
    record Settings(
            String name,
            boolean keepsKey,
            boolean hasPort,
            @Nullable String address,
            Duration interval) {
        /** The usual interval: ten seconds. */
        public static final Duration INTERVAL = Duration.ofSeconds(10);

        /** Throws {@link IllegalArgumentException} if the address does not have the form {@code host:port}. */
        public Settings {
            address = address == null ? null : Address.parse(address).toString();
        }
    }

    /**
     * One node's access to the store. Its methods are called by one thread at a time. Each operation must be
     * <b>linearizable</b> and durable, so it must not be answered by a cache or replica that may be behind. Each may
     * block, but must end within seconds.
     *
     * <p>An exception means an <b>unknown outcome</b>: a write may have taken effect, or may do so at any later time if
     * its condition holds then. Regente finds out by reading. The exception's message is shown in {@code explain()}, so
     * it must contain no secret.
     */
    interface Session {
        /**
         * Returns the record of an election. If there is none, and no earlier record can have been deleted, returns
         * {@link LeaseRecord#FIRST}. If an earlier record may have been deleted, the store instead creates and returns
         * a record with an {@linkplain LeaseRecord#unknown unknown holder}.
         */
        LeaseRecord read(String election) throws IOException;

        /**
         * Replaces the record if all its values are the expected ones. Returns {@code next} if it did, or else the
         * present record.
         */
        LeaseRecord compareAndSet(String election, LeaseRecord expected, LeaseRecord next) throws IOException;

        /** Returns all candidates, in the order of their numbers. */
        List<Candidate> candidates() throws IOException;

        /** Adds a candidate to the list. Returns false if its number is taken by a candidate with another identity. */
        boolean join(Candidate candidate) throws IOException;

        /**
         * Updates the heartbeat counter and the address in a candidate's entry, to show that the candidate is alive.
         * Returns false if no entry has the candidate's number and identity.
         */
        boolean renew(Candidate candidate) throws IOException;

        /**
         * Removes a candidate, if its entry still has the number, identity and heartbeat count of {@code candidate}.
         */
        void leave(Candidate candidate) throws IOException;

        /**
         * Returns the names that {@link #storeName} has stored, by the {@linkplain Candidate#identity identity} of their
         * candidates. By default a store keeps none, and only connected candidates know each other's names.
         */
        default Map<Long, String> names() throws IOException {
            return Map.of();
        }

        /**
         * Stores the name by which people know a listed candidate. It replaces the name of any earlier candidate with
         * that number, and may outlast the candidate.
         *
         * @param name at most 64 bytes in UTF-8
         */
        default void storeName(Candidate candidate, String name) throws IOException {}

        /** Runs several operations, which may share a connection. They are not a transaction. */
        default void batch(Operations operations) throws IOException {
            operations.run();
        }

        /**
         * Gives the session a callback that performs pending lease renewals, which are more urgent than operations on
         * the list of candidates. A session that needs several requests or attempts for one operation on the list
         * should run the callback between them. The callback may call {@link #read} and {@link #compareAndSet}. By
         * default it is ignored.
         */
        default void yieldTo(Operations renewals) {}
    }

    /** A sequence of calls to a session. */
    @FunctionalInterface
    interface Operations {
        /** Makes the calls. */
        void run() throws IOException;
    }

    /**
     * Thrown if the record of one election cannot be used until an operator fixes the problem. The leader of that
     * election stops leading at once. Nothing was written, and other elections go on.
     */
    final class RefusedException extends IOException {
        private static final long serialVersionUID = 1L;

        /** Creates a refusal whose message says what to do. */
        public RefusedException(String message) {
            super(message);
        }
    }
}
