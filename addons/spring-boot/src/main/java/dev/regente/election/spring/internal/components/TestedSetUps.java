package dev.regente.election.spring.internal.components;

import static dev.regente.election.spring.internal.components.ListenerContainerAdapter.invokeIfPresent;
import static dev.regente.election.spring.internal.components.ListenerMethod.readField;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.scheduling.annotation.Async;

/**
 * Compares a listener with the set-ups that are tested against a real broker, which {@code
 * docs/library/spring-boot.md} lists. Add one here only together with its test.
 */
final class TestedSetUps {
    private static final String NONE = "none";

    private final List<String> differences = new ArrayList<>();

    private TestedSetUps() {}

    /** Returns what is untested about a container that Regente has not changed yet. */
    static List<String> findDifferences(Object container, ListenerMethod listener) {
        TestedSetUps check = new TestedSetUps();
        switch (describe(container)) {
            case "ConcurrentMessageListenerContainer" -> check.compareKafka(container, listener.adapter());
            case "SimpleMessageListenerContainer", "DirectMessageListenerContainer" ->
                check.compareRabbit(container, listener.adapter());
            case "DefaultMessageListenerContainer" -> check.compareJms(container);
            default -> check.expect("container", container);
        }
        if (listener.adapter() != null) {
            check.compareMethod(listener.findMethod());
        }
        return check.differences;
    }

    private void compareKafka(Object container, @Nullable Object adapter) {
        Object properties = invokeIfPresent(container, "getContainerProperties");
        Object handler = invokeIfPresent(container, "getCommonErrorHandler");
        expect("ackMode", invokeIfPresent(properties, "getAckMode"), "BATCH", "RECORD");
        expect("transactionManager", invokeIfPresent(properties, "getTransactionManager"), NONE);
        expect("transactionManager", invokeIfPresent(properties, "getKafkaAwareTransactionManager"), NONE);
        expect("commonErrorHandler", handler, NONE, "DefaultErrorHandler");
        expect("batchToRecordAdapter", readField(adapter, "batchToRecordAdapter"), NONE);
    }

    private void compareRabbit(Object container, @Nullable Object adapter) {
        expect("acknowledgeMode", invokeIfPresent(container, "getAcknowledgeMode"), "AUTO");
        expect("channelTransacted", invokeIfPresent(container, "isChannelTransacted"), "false");
        expect("transactionManager", invokeIfPresent(container, "getTransactionManager"), NONE);
        expect(
                "the container's errorHandler",
                readField(container, "errorHandler"),
                "ConditionalRejectingErrorHandler");
        expect("listener", adapter, NONE, "MessagingMessageListenerAdapter");
        expect("returnExceptions", readField(adapter, "returnExceptions"), NONE, "false");
    }

    private void compareJms(Object container) {
        expect("sessionTransacted", invokeIfPresent(container, "isSessionTransacted"), "true");
        expect("transactionManager", invokeIfPresent(container, "getTransactionManager"), NONE);
        Object factory = invokeIfPresent(container, "getConnectionFactory");
        Object target = invokeIfPresent(factory, "getTargetConnectionFactory");
        String type = (target == null ? factory : target).getClass().getName();
        expect("connectionFactory", type, "org.apache.activemq.ActiveMQConnectionFactory");
    }

    private void compareMethod(@Nullable Method method) {
        if (method == null) {
            differences.add("the listener is not one annotated method");
        } else if (AnnotatedElementUtils.hasAnnotation(method, Async.class)
                || AnnotatedElementUtils.hasAnnotation(method.getDeclaringClass(), Async.class)) {
            differences.add("the method is @Async");
        } else {
            expect("the return type", method.getReturnType().getSimpleName(), "void");
        }
    }

    private void expect(String setting, @Nullable Object value, String... tested) {
        if (!List.of(tested).contains(describe(value))) {
            differences.add(setting + " is " + describe(value));
        }
    }

    private static String describe(@Nullable Object value) {
        if (value == null) {
            return NONE;
        } else if (value instanceof Enum || value instanceof Boolean || value instanceof String) {
            return value.toString();
        }
        Class<?> type = value.getClass();
        return type.getName().startsWith("org.springframework.") && !type.isAnonymousClass()
                ? type.getSimpleName()
                : type.getName();
    }
}
