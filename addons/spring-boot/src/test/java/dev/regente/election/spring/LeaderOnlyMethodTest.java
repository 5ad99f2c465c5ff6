package dev.regente.election.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.election.spring.internal.jobs.LeaderOnlyMethod;
import java.time.Instant;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Test;

/** A method has one run at a time, whether that is scheduled or manual. */
class LeaderOnlyMethodTest {
    private LeaderOnlyMethod method;

    Object askForASecondRunAndFail() {
        throw new IllegalStateException("second run: " + method.runNow(work -> {}));
    }

    @Test
    void failedRunsLeaveRoomForTheNextOne() throws NoSuchMethodException {
        method =
                new LeaderOnlyMethod(this, this, "jobs", getClass().getDeclaredMethod("askForASecondRunAndFail"), null);
        assertThatThrownBy(() -> method.runSlot(Instant.EPOCH, 1, this::askForASecondRunAndFail))
                .hasMessage("second run: false");
        assertThatThrownBy(() -> method.runNow(work -> {
                    throw new RejectedExecutionException("full");
                }))
                .hasMessage("full");
        assertThatThrownBy(() -> method.runNow(Runnable::run)).hasMessage("second run: false");
        assertThat(method.runNow(work -> {})).isTrue();
    }
}
