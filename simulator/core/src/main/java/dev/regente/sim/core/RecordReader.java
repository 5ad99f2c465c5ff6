package dev.regente.sim.core;

import java.util.function.Function;

/**
 * A service that gives {@link StableHash} access to the components of Java records. The browser build has no
 * reflection, so this module lists the records of its own algorithms by hand; the module {@code simulator} reads all
 * others by reflection.
 */
public interface RecordReader {

    /**
     * Returns a function that gives the components of a record of the given class, in order; null if the class is
     * unknown.
     */
    Function<Object, Object[]> findComponentReader(Class<?> type);

    /**
     * Returns the name under which records of a renamed class are hashed, so that older recordings still replay.
     * Returns null if the class was never renamed.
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
