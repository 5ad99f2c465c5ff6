package dev.regente.election.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import dev.regente.election.Lead;
import dev.regente.election.LeaderElection;
import dev.regente.election.Service;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** The unit tests that the manual's page on testing shows. */
class ManualExamplesTest {
    /** The reader's own code. */
    private static void work(Lead lead, BlockingQueue<Long> written) throws InterruptedException {
        written.add(lead.token());
        new CountDownLatch(1).await();
    }

    private static String target(LeaderElection election) {
        return election.leaderService().map(Service::address).orElse("no leader");
    }

    @Test
    void workerRunsOnlyWhileThisNodeLeads() throws Exception {
        BlockingQueue<Long> written = new LinkedBlockingQueue<>();
        FakeElection election = FakeElection.following().whileLeader(lead -> work(lead, written));

        election.lead(5); // this node is elected, with token 5
        assertEquals(5, written.poll(1, TimeUnit.MINUTES));

        election.stopGracefully();
    }

    @Test
    void singleActionRunsOnlyWhileThisNodeLeads() {
        List<Long> tokens = new ArrayList<>();
        FakeElection election = FakeElection.leading();
        election.tryAsLeader(tokens::add);
        election.follow(2);
        election.tryAsLeader(tokens::add);
        assertEquals(List.of(7L), tokens);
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
