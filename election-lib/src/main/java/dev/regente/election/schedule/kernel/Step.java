package dev.regente.election.schedule.kernel;

import dev.regente.election.schedule.kernel.JobStateRow.RowKey;
import dev.regente.election.schedule.kernel.JobStateRow.Run;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * An action that a scheduled job's state machine asks its caller to carry out. The caller passes the result of a read
 * or write to the step's callback {@code answer}. If the store fails, the caller invokes the state machine's {@code
 * onStoreFailure} instead.
 */
public sealed interface Step {
    /** Reads a row. The answer is null if there is none. */
    record Read(RowKey key, Consumer<@Nullable JobStateRow> answer) implements Step {}

    /** Replaces a row if it still equals {@code expected} (compare-and-set). The answer is whether it was replaced. */
    record Replace(RowKey key, @Nullable JobStateRow expected, JobStateRow next, Consumer<Boolean> answer)
            implements Step {}

    /**
     * Runs the application's work for a scheduled run. The caller then calls {@link SlotKernel#onWorkEnded}.
     *
     * @param before the content of the row before this node reserved the run
     * @param run the content of the row that reserves the run
     */
    record Work(RowKey key, Run before, Run run) implements Step {}
}
