package dev.regente.sim.core;

import java.util.function.Function;

/**
 * A service that reads the components of Java records, so that {@link StableHash} can hash them. When the simulator is
 * compiled for the browser it cannot use reflection, so the implementation in this module has hand-written code for the
 * records of its own algorithms. An implementation in the module {@code simulator} reads all other records by
 * reflection.
 */
public interface RecordReader {

    /**
     * Returns a function that takes a record of the given class and returns the values of its components, in order.
     * Returns null if this reader does not support the class.
     */
    Function<Object, Object[]> findComponentReader(Class<?> type);

    /**
     * Returns the name that the given record class had before it was renamed, or null if it was never renamed. A
     * record's hash includes its class name, so the former name is hashed instead, and runs recorded before the
     * renaming can still be replayed.
     */
    default String formerName(Class<?> type) {
        return null;
    }

    /**
     * Returns whether this reader supports every record class. Such a reader uses reflection and is slow, so it is used
     * only as a fallback.
     */
    default boolean supportsAllRecords() {
        return false;
    }
}
