package dev.regente.support;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class AwaitIT {
    private static void awaitInVain() {
        Await.await("a leader", () -> {
            throw new IllegalStateException();
        });
    }

    @Test
    void failedWaitShowsEachReportUntilItIsRemoved() {
        Runnable remove = Await.reportOnFailure(() -> "n1 follows n3");
        assertThatThrownBy(AwaitIT::awaitInVain).hasMessageEndingWith("a leader\nn1 follows n3");
        remove.run();
        assertThatThrownBy(AwaitIT::awaitInVain).hasMessageEndingWith("a leader");
    }
}
