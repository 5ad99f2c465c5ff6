package dev.regente.election.lease;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.election.net.Address;
import dev.regente.election.runtime.CandidateRegistration;
import dev.regente.election.runtime.RegistrationException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The calls of a renewal are no transaction: each test lets something happen before each of them. */
class CandidateRegistrationTest {
    private static final int RENEWALS = 5;

    private final Store store = new Store();

    /** The calls of three renewals, two each. */
    static IntStream calls() {
        return IntStream.range(0, 6);
    }

    @ParameterizedTest
    @MethodSource("calls")
    void candidateKeepsItsNumberWhenTheListIsEmptied(int call) throws Exception {
        CandidateRegistration second = joinAsSecond();
        store.before(call, store.entries::clear);
        renew(second);
        assertThat(store.entries).containsOnlyKeys(2);
    }

    @ParameterizedTest
    @MethodSource("calls")
    void candidateKeepsItsNumberWhenTheListIsRestoredFromBackup(int call) throws Exception {
        CandidateRegistration second = joinAsSecond();
        store.before(call, () -> store.entries.remove(2));
        renew(second);
        assertThat(store.entries).containsOnlyKeys(1, 2);
    }

    @ParameterizedTest
    @MethodSource("calls")
    void candidateYieldsToAnotherInItsPlace(int call) throws Exception {
        CandidateRegistration second = joinAsSecond();
        Candidate other = new Candidate(2, 5, null, 0, "", store.entries.get(1).secret());
        store.before(call, () -> store.entries.put(2, other));
        assertThatThrownBy(() -> renew(second)).isInstanceOf(RegistrationException.class);
        second.leave();
        assertThat(store.entries).containsEntry(2, other);
    }

    @ParameterizedTest
    @MethodSource("calls")
    void leaderTakesItsNumberBackFromANewcomer(int call) throws Exception {
        store.keepsKey = false;
        long identity = LeaseRecord.newIdentity(Duration.ofHours(1));
        CandidateRegistration.join(store, "shop", 1, "", false);
        CandidateRegistration second = CandidateRegistration.join(store, "shop", identity, "", false);
        second.recordLeaseRenewal();
        Candidate other = new Candidate(2, 5, null, 0, "", store.entries.get(1).secret());
        store.before(call, () -> store.entries.put(2, other));
        renew(second);
        assertThat(store.entries.get(2).identity()).isEqualTo(identity);
    }

    @ParameterizedTest
    @MethodSource("calls")
    void candidateYieldsToTheKeyOfOneThatFoundTheListEmpty(int call) throws Exception {
        CandidateRegistration second = joinAsSecond();
        store.before(call, () -> {
            store.entries.clear();
            store.entries.put(1, new Candidate(1, 5, null, 0, "", "another key"));
        });
        assertThatThrownBy(() -> renew(second)).isInstanceOf(RegistrationException.class);
        second.leave();
        assertThat(store.entries).containsOnlyKeys(1);
    }

    private CandidateRegistration joinAsSecond() throws RegistrationException {
        CandidateRegistration.join(store, "shop", 1, "", false);
        return CandidateRegistration.join(store, "shop", 2, "", false);
    }

    private void renew(CandidateRegistration membership) throws IOException, RegistrationException {
        for (int i = 0; i < RENEWALS; i++) {
            membership.renew(() -> Address.parse("127.0.0.1:7000"), () -> {});
        }
        assertThat(store.callsUntilEvent).as("the event has happened").isNegative();
    }

    /** A list of candidates in memory, in which nobody counts as dead. */
    private static final class Store implements LeaseStore, LeaseStore.Session {
        final TreeMap<Integer, Candidate> entries = new TreeMap<>();
        int callsUntilEvent = -1;
        boolean keepsKey = true;
        private Runnable event = () -> {};

        void before(int call, Runnable next) {
            callsUntilEvent = call;
            event = next;
        }

        private void called() {
            if (callsUntilEvent-- == 0) {
                event.run();
            }
        }

        @Override
        public Session open(String cluster) {
            return this;
        }

        @Override
        public Settings settings() {
            return new Settings("store", keepsKey, true, null, Duration.ofDays(1));
        }

        @Override
        public LeaseRecord read(String election) {
            throw new UnsupportedOperationException();
        }

        @Override
        public LeaseRecord compareAndSet(String election, LeaseRecord expected, LeaseRecord next) {
            throw new UnsupportedOperationException();
        }

        @Override
        public List<Candidate> candidates() {
            called();
            return List.copyOf(entries.values());
        }

        @Override
        public boolean join(Candidate candidate) {
            called();
            return entries.computeIfAbsent(candidate.number(), free -> candidate)
                    .isSame(candidate);
        }

        @Override
        public boolean renew(Candidate candidate) {
            called();
            Candidate listed = entries.get(candidate.number());
            return listed != null && listed.isSame(candidate) && entries.replace(candidate.number(), listed, candidate);
        }

        @Override
        public void leave(Candidate candidate) {
            called();
            entries.computeIfPresent(candidate.number(), (number, listed) -> listed.isSame(candidate) ? null : listed);
        }
    }
}
