package dev.regente.election;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.election.runtime.LeadershipObjection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class CallbacksTest {
    private static final Duration S = Duration.ofSeconds(1);

    private final Lead lead = new Lead(7, 0);
    private final List<Duration> pauses = new ArrayList<>();
    private RuntimeException failure = new IllegalStateException("cannot open the queue\nsecond line");

    private Callbacks createCallbacks() {
        Callbacks callbacks = new Callbacks();
        callbacks.elected = elected -> {
            if (failure != null) {
                throw failure;
            }
        };
        return callbacks;
    }

    private void call(Callbacks callbacks) {
        callbacks.callOnElected(lead, (given, failed) -> {
            assertThat(given).isSameAs(lead);
            pauses.add(failed.pause());
        });
    }

    private void fail(Callbacks callbacks) {
        assertThatThrownBy(() -> call(callbacks)).isSameAs(failure);
    }

    @Test
    void backOffDoublesWithEachFailureInARow() {
        Callbacks callbacks = createCallbacks();
        for (int i = 0; i < 8; i++) {
            fail(callbacks);
        }
        assertThat(pauses).map(Duration::toSeconds).containsExactly(1L, 2L, 4L, 8L, 16L, 32L, 60L, 60L);
        assertThat(callbacks.electedFailure()).isEqualTo("java.lang.IllegalStateException: cannot open the queue");

        RuntimeException again = failure;
        failure = null;
        call(callbacks);
        assertThat(callbacks.electedFailure()).isNull();
        failure = again;
        fail(callbacks);
        assertThat(pauses).hasSize(9).last().isEqualTo(S);
    }

    @Test
    void eligibilityCheckThatReturnsNullIsAnObjection() throws Exception {
        Callbacks callbacks = new Callbacks();
        callbacks.setEligibilityCheck(() -> null, S, S);
        assertThat(callbacks.check.question().call())
                .isEqualTo(new LeadershipObjection("its eligibility check returned null", true));
        callbacks.setEligibilityCheck(() -> Eligibility.notEligible("cold cache"), S, S);
        assertThat(callbacks.check.question().call()).isEqualTo(new LeadershipObjection("cold cache", false));
        callbacks.setEligibilityCheck(Eligibility::eligible, S, S);
        assertThat(callbacks.check.question().call()).isEqualTo(LeadershipObjection.NONE);
    }

    @Test
    void eligibilityReasonIsOneLine() {
        assertThat(Eligibility.mustNotLead(null).reason()).isEqualTo("no reason given");
        assertThat(Eligibility.notEligible(" \n").reason()).isEqualTo("no reason given");
        assertThat(Eligibility.notEligible("lag: 12 s\nof 5 s").reason()).isEqualTo("lag: 12 s");
    }
}
