package dev.regente.bench.election;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LeadershipHistoryTest {
    private final LeadershipHistory history = new LeadershipHistory();

    private void led(String process, long token, long from, long until) {
        history.recordInterval(new LeadershipHistory.Lead(process, token, from, until));
    }

    @Test
    void leadsOneAfterTheOtherAreRight() {
        history.recordElection("1.1", 1);
        led("1.1", 1, 10, 20);
        led("1.1", 1, 20, 30);
        history.recordElection("2.1", 2);
        led("2.1", 2, 30, 40);
        assertThat(history.findViolations(true)).isEmpty();
        assertThat(history.lastLeader()).isEqualTo("2.1");
        assertThat(history.tokenCount()).isEqualTo(2);
    }

    @Test
    void tokenOfTwoProcessesIsFound() {
        history.recordElection("1.1", 7);
        history.recordElection("1.2", 7);
        assertThat(history.findViolations(false))
                .containsExactly("token 7 was issued twice: to process 1.1 and to process 1.2");
    }

    /** The reports of one process may come after those of another one, and a long lead may contain several others. */
    @Test
    void twoLeadersAtOneTimeAreFound() {
        led("3.1", 3, 90, 95);
        led("1.1", 1, 10, 100);
        led("2.1", 2, 20, 30);
        assertThat(history.findViolations(true)).hasSize(2);
        assertThat(history.findViolations(false)).isEmpty();
    }
}
