package dev.regente.applications;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import dev.regente.election.platform.LogQueue;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.slf4j.LoggerFactory;
import org.slf4j.bridge.SLF4JBridgeHandler;

/** Collects the warnings and errors of all loggers in this JVM, also of {@code java.util.logging}, until it is closed. */
final class Warnings extends AppenderBase<ILoggingEvent> implements AutoCloseable {
    private final Logger root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
    private final Level levelBefore = root.getLevel();
    /** Micrometer warns only of the first duplicate gauge in a JVM, and logs the later ones at DEBUG. */
    private final Logger micrometer = (Logger) LoggerFactory.getLogger(MeterRegistry.class);

    private final Queue<String> lines = new ConcurrentLinkedQueue<>();

    Warnings() {
        start();
        root.addAppender(this);
        root.setLevel(Level.WARN);
        micrometer.setLevel(Level.DEBUG);
        SLF4JBridgeHandler.install();
    }

    @Override
    protected void append(ILoggingEvent event) {
        if (event.getLevel().isGreaterOrEqual(Level.WARN) || event.getFormattedMessage().contains("already registered")) {
            lines.add(event.getLoggerName() + ": " + event.getFormattedMessage());
        }
    }

    /** Returns the lines since the last call, each after the name of its logger. */
    List<String> drain() {
        LogQueue.SHARED.flush();
        List<String> drained = new ArrayList<>();
        for (String line; (line = lines.poll()) != null; ) {
            drained.add(line);
        }
        return drained;
    }

    @Override
    public void close() {
        SLF4JBridgeHandler.uninstall();
        micrometer.setLevel(null);
        root.setLevel(levelBefore);
        root.detachAppender(this);
    }
}
