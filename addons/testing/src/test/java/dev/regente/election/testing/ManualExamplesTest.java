package dev.regente.election.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import dev.regente.election.LeaderElection;
import dev.regente.election.Service;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The unit tests that the manual's page on testing shows. */
class ManualExamplesTest {
    /** The reader's own code. */
    interface Worker {
        void start(long token);

        void stop();
    }

    private static String target(LeaderElection election) {
        return election.leaderService().map(Service::address).orElse("no leader");
    }

    @Test
    void workerRunsOnlyWhileThisNodeLeads() {
        Worker worker = mock(Worker.class);
        FakeElection election = FakeElection.following()
                .onElected(lead -> worker.start(lead.token()))
                .onRevoked((lead, reason) -> worker.stop());

        election.lead(5);
        verify(worker).start(5);

        election.follow(2);
        verify(worker).stop();
    }

    @Test
    void callersAreSentToTheLeader() {
        FakeElection election = FakeElection.following().advertise(2, "https://orders-2.example.org");
        assertEquals("https://orders-2.example.org", target(election));
    }

    @Test
    void electionCanBeMocked() {
        LeaderElection election = mock(LeaderElection.class);
        when(election.leaderService()).thenReturn(Optional.of(new Service("https://orders-2.example.org", Map.of())));
        assertEquals("https://orders-2.example.org", target(election));
    }
}
