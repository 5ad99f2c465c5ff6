package dev.regente.sim.sales;

import dev.regente.sales.domain.Sale;
import dev.regente.sales.replica.ReplicaMessage;
import dev.regente.sales.replica.ReplicaNotice;
import dev.regente.sales.replica.ReplicaRequest;
import dev.regente.sim.core.RecordReader;
import java.util.Map;
import java.util.function.Function;

/**
 * Maps renamed classes of the sales system to the names that they had in earlier releases. Recorded simulation runs
 * contain hashes that depend on class names. The simulator hashes the former names instead of the current ones, so that
 * those recordings can still be replayed.
 */
public final class FormerNames implements RecordReader {
    private static final Map<Class<?>, String> NAMES = Map.of(
            Sale.Details.class,
            "More",
            ReplicaMessage.LogEndRequest.class,
            "Mark",
            ReplicaMessage.LogEndReply.class,
            "Marked",
            ReplicaNotice.RequestRefused.class,
            "Refused",
            ReplicaRequest.RestoredFromCopy.class,
            "Returned",
            ReplicaRequest.RemindRestartedPeer.class,
            "Remind");

    /**
     * Always returns null, because this class only supplies former names and does not read the components of any
     * record.
     */
    @Override
    public Function<Object, Object[]> findComponentReader(Class<?> type) {
        return null;
    }

    @Override
    public String formerName(Class<?> type) {
        return NAMES.get(type);
    }
}
