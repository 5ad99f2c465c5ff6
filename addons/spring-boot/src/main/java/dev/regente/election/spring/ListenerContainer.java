package dev.regente.election.spring;

import dev.regente.election.observe.QueuedLog;
import java.lang.reflect.Method;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;

/** What Regente knows about the message listeners of JMS, Kafka and RabbitMQ. */
final class ListenerContainer {
    private static final QueuedLog LOG = QueuedLog.of(LeaderOnly.class).onAllThreads();

    private ListenerContainer() {}

    /** Warns of a {@link LeaderOnly} method that receives messages. It is no error: each instance may have its own subscription. */
    static void warnIfListener(Class<?> type, Method method) {
        if (MergedAnnotations.from(method, SearchStrategy.TYPE_HIERARCHY).stream()
                .anyMatch(each -> each.getType().getSimpleName().matches("(Jms|Kafka|Rabbit)(Listener|Handler)"))) {
            LOG.warn(
                    "{}.{} is a message listener and @LeaderOnly, so followers receive its messages and drop them. Unless"
                            + " each instance gets its own copy of each message, remove @LeaderOnly and add the id of the"
                            + " listener to regente.listeners",
                    type.getSimpleName(),
                    method.getName());
        }
    }
}
