package dev.regente.sim.jvm;

import dev.regente.sim.core.RecordReader;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.function.Function;

/** Reads the components of Java records by reflection. It works for any record class, including private ones. */
public final class ReflectionReader implements RecordReader {
    private static final MethodType READ = MethodType.methodType(Object.class, Object.class);

    @Override
    public Function<Object, Object[]> findComponentReader(Class<?> type) {
        RecordComponent[] components = type.getRecordComponents();
        MethodHandle[] accessors = new MethodHandle[components.length];
        try {
            for (int i = 0; i < components.length; i++) {
                Method accessor = components[i].getAccessor();
                accessor.setAccessible(true);
                accessors[i] = MethodHandles.lookup().unreflect(accessor).asType(READ);
            }
        } catch (IllegalAccessException e) {
            throw new IllegalArgumentException("cannot read the components of " + type, e);
        }
        return record -> readComponents(record, accessors);
    }

    @Override
    public boolean supportsAllRecords() {
        return true;
    }

    private static Object[] readComponents(Object record, MethodHandle[] accessors) {
        Object[] values = new Object[accessors.length];
        try {
            for (int i = 0; i < values.length; i++) {
                values[i] = (Object) accessors[i].invokeExact(record);
            }
            return values;
        } catch (RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalArgumentException("cannot read the components of " + record.getClass(), e);
        }
    }
}
