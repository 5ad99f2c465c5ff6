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
     * Returns whether this reader supports every record class. Such a reader uses reflection and is slow, so it is used
     * only as a fallback.
     */
    default boolean supportsAllRecords() {
        return false;
    }
}
