package dev.regente.sim.core;

import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.function.Function;

/** Reads the records that this module's tests declare. The module itself uses no reflection, which a browser lacks. */
public final class TestRecords implements RecordReader {
    @Override
    public Function<Object, Object[]> findComponentReader(Class<?> type) {
        if (!type.getProtectionDomain().equals(getClass().getProtectionDomain())) {
            return null;
        }
        RecordComponent[] components = type.getRecordComponents();
        return record ->
                Arrays.stream(components).map(each -> read(each, record)).toArray();
    }

    private static Object read(RecordComponent component, Object record) {
        try {
            var accessor = component.getAccessor();
            accessor.setAccessible(true);
            return accessor.invoke(record);
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException("cannot read " + component, e);
        }
    }
}
