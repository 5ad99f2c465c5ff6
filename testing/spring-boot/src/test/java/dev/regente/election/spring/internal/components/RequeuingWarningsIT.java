package dev.regente.election.spring.internal.components;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;
import static org.mockito.Mockito.mock;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import dev.regente.election.spring.LeaderOnly;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.slf4j.LoggerFactory;
import org.springframework.amqp.core.AcknowledgeMode;
import org.springframework.amqp.rabbit.listener.SimpleMessageListenerContainer;
import org.springframework.context.SmartLifecycle;
import org.springframework.kafka.core.DefaultKafkaConsumerFactory;
import org.springframework.kafka.core.DefaultShareConsumerFactory;
import org.springframework.kafka.listener.ConcurrentMessageListenerContainer;
import org.springframework.kafka.listener.ContainerProperties;
import org.springframework.kafka.listener.ContainerProperties.ShareAckMode;
import org.springframework.kafka.listener.ShareKafkaMessageListenerContainer;

/** Each container that is untested or can lose a refused message is named in a warning, and no other. No container is started. */
class RequeuingWarningsIT {
    private static ContainerProperties properties(Consumer<ContainerProperties> change) {
        ContainerProperties properties = new ContainerProperties("orders");
        change.accept(properties);
        return properties;
    }

    private static SmartLifecycle kafka(Map<String, Object> settings, Consumer<ContainerProperties> change) {
        return new ConcurrentMessageListenerContainer<>(new DefaultKafkaConsumerFactory<>(settings), properties(change));
    }

    private static SmartLifecycle share(ShareAckMode mode) {
        return new ShareKafkaMessageListenerContainer<>(
                new DefaultShareConsumerFactory<>(Map.of()), properties(all -> all.setShareAckMode(mode)));
    }

    private static SmartLifecycle rabbit(AcknowledgeMode mode) {
        SimpleMessageListenerContainer container = new SimpleMessageListenerContainer();
        container.setAcknowledgeMode(mode);
        return container;
    }

    static Stream<Arguments> containers() {
        return Stream.of(
                arguments("", kafka(Map.of(), all -> {})),
                arguments("does not test: container is ShareKafka", share(ShareAckMode.EXPLICIT)),
                arguments("does not test: acknowledgeMode is MANUAL", rabbit(AcknowledgeMode.MANUAL)),
                arguments("does not test: ackMode is MANUAL", kafka(Map.of(), all -> all.setAckMode(ContainerProperties.AckMode.MANUAL))),
                arguments("", rabbit(AcknowledgeMode.AUTO)),
                arguments("enable.auto.commit", kafka(Map.of("enable.auto.commit", true), all -> {})),
                arguments("AfterRollbackProcessor", kafka(Map.of(), all -> all.setKafkaAwareTransactionManager(mock()))),
                arguments("IMPLICIT. Use", share(ShareAckMode.IMPLICIT)),
                arguments("NONE. Use", rabbit(AcknowledgeMode.NONE)),
                arguments("cannot make a SmartLifecycle", mock(SmartLifecycle.class)));
    }

    @ParameterizedTest(name = "{index}: {0}")
    @MethodSource("containers")
    void warningNamesTheListenerAndTheCause(String cause, SmartLifecycle container) {
        String id = UUID.randomUUID().toString();
        String last = UUID.randomUUID().toString();
        List<String> messages = new CopyOnWriteArrayList<>();
        AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {
            @Override
            protected void append(ILoggingEvent event) {
                messages.add(event.getLevel() + " " + event.getFormattedMessage());
            }
        };
        Logger log = (Logger) LoggerFactory.getLogger(LeaderOnly.class);
        appender.start();
        log.addAppender(appender);
        try {
            MessageRequeuing.configure(id, container);
            // The log is written by another thread, in order.
            MessageRequeuing.configure(last, mock(SmartLifecycle.class));
            await("the last warning", () -> messages.toString().contains(last));
        } finally {
            log.detachAppender(appender);
        }

        assertThat(messages)
                .filteredOn(message -> message.contains(id) && message.contains(cause))
                .hasSize(cause.isEmpty() ? 0 : 1)
                .allMatch(message -> message.startsWith("WARN"));
    }
}
