package dev.regente.election.schedule.kernel;

import dev.regente.election.schedule.kernel.Row.RowKey;
import dev.regente.election.schedule.kernel.Row.Run;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** What the host must do next. A call of the store that fails gets no answer: the host tells the kernel by {@code storeFailed}. */
public sealed interface Step {
    /** Reads a row. The answer is null if there is none. */
    record Read(RowKey key, Consumer<@Nullable Row> answer) implements Step {}

    /** Replaces a row if it is still the expected one. The answer says whether it was. */
    record Replace(RowKey key, @Nullable Row expected, Row next, Consumer<Boolean> answer) implements Step {}

    /** Does the work of a slot, which has replaced {@code before} in this row, and calls {@link SlotKernel#workEnded}. */
    record Work(RowKey key, Run before, Run run) implements Step {}
}
