package dev.regente.election.runtime;

import dev.regente.election.platform.Log;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.slf4j.Logger;

/** Collects the lines of a class's {@link Log} until it is closed. The library's tests have no logging back end. */
public final class CapturedLog implements AutoCloseable {
    public final List<String> lines = new CopyOnWriteArrayList<>();

    private final Object log;
    private final Field logger = findField(Log.class, "logger");
    private final Object original;

    public CapturedLog(Class<?> owner, String constant) throws IllegalAccessException {
        log = findField(owner, constant).get(null);
        original = logger.get(log);
        InvocationHandler collect = (proxy, method, arguments) ->
                method.getName().endsWith("Enabled") || lines.add(method.getName() + ": " + arguments[0]);
        logger.set(log, Proxy.newProxyInstance(Logger.class.getClassLoader(), new Class<?>[] {Logger.class}, collect));
    }

    static Field findField(Class<?> owner, String name) {
        try {
            Field field = owner.getDeclaredField(name);
            field.setAccessible(true);
            return field;
        } catch (NoSuchFieldException e) {
            throw new IllegalArgumentException(e);
        }
    }

    public boolean has(String part) {
        return lines.stream().anyMatch(line -> line.contains(part));
    }

    @Override
    public void close() throws IllegalAccessException {
        logger.set(log, original);
    }
}
