package dev.regente.election.spring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.spring.internal.node.ElectionLifecycle;
import dev.regente.election.spring.internal.node.LeadershipEventPublisher;
import dev.regente.election.testing.FakeElection;
import org.junit.jupiter.api.Test;
import org.springframework.context.support.GenericApplicationContext;

class ElectionLifecycleTest {
    /** Spring puts it in the place of the starter's election, whose lifecycle remains. */
    @Test
    void electionMayBeReplacedInTest() {
        ElectionLifecycle lifecycle = new ElectionLifecycle(
                FakeElection.leading(), new LeadershipEventPublisher(new GenericApplicationContext()));
        lifecycle.start();
        assertThat(lifecycle.isRunning()).isTrue();
        lifecycle.stop();
        assertThat(lifecycle.isRunning()).isFalse();
    }
}
