package dev.regente.election.spring.internal.components;

import static dev.regente.election.spring.internal.components.ListenerContainerAdapter.invokeIfPresent;
import static dev.regente.election.spring.internal.fence.FenceRefusals.isFencingRefusal;

import dev.regente.election.observe.QueuedLog;
import dev.regente.election.spring.LeaderOnly;
import dev.regente.election.spring.internal.fence.FenceRefusals;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.aopalliance.aop.Advice;
import org.aopalliance.intercept.MethodInterceptor;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.BeanUtils;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.context.SmartLifecycle;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.util.ClassUtils;
import org.springframework.util.ErrorHandler;
import org.springframework.util.backoff.BackOff;
import org.springframework.util.backoff.FixedBackOff;

/**
 * Configures listener containers to return a message to its broker when the message's handler was refused by a fencing
 * check, as after a loss of the leadership. Nothing is wrong with such a message, so it must not use up the
 * application's retries, after which it would be dropped or become a dead letter.
 */
final class MessageRequeuing {
    private static final QueuedLog LOG = QueuedLog.of(LeaderOnly.class).onAllThreads();
    private static final long POLL_MILLIS = 100;

    private static final String KAFKA = "org.springframework.kafka.listener.";
    private static final String AUTO_COMMIT = "enable.auto.commit";
    private static final String USE_TRANSACTED_SESSION =
            "Use a transacted session (spring.jms.listener.session.transacted=true)";
    private static final int JMS_CLIENT_ACKNOWLEDGE = 2;

    private MessageRequeuing() {}

    /**
     * Installs the requeuing in a container of RabbitMQ, Kafka or JMS, or warns that it cannot. The container must not
     * be running.
     */
    static void configure(String id, SmartLifecycle container) {
        ListenerMethod listener = ListenerMethod.of(id, container);
        List<String> untested = TestedSetUps.findDifferences(container, listener);
        if (!untested.isEmpty()) {
            LOG.warn(
                    "the listener '{}' has a set-up that Regente does not test: {}. There is no promise that it stops in time,"
                            + " restarts after an error, or keeps a message that a fence refuses. The tested set-ups are in"
                            + " docs/library/spring-boot.md",
                    id,
                    String.join("; ", untested));
        }
        RefusalPauses pauses = new RefusalPauses(id, container);
        listener.interceptRefusals(pauses::reset);
        if (invokeIfPresent(container, "getAdviceChain") != null) {
            configureRabbit(id, container, pauses);
        } else if (invokeIfPresent(container, "getShareConsumerRecordRecoverer") != null) {
            configureKafkaShare(id, container, pauses);
        } else if (ClassUtils.hasAtLeastOneMethodWithName(container.getClass(), "setCommonErrorHandler")) {
            configureKafka(id, container);
        } else if (invokeIfPresent(container, "getSessionAcknowledgeMode") != null) {
            configureJms(id, container, pauses);
        } else {
            warn(
                    id,
                    "Regente cannot make a " + container.getClass().getSimpleName() + " return it to the broker."
                            + " Return it in your handler after a NotLeaderException or StaleTokenException");
        }
    }

    private static void warn(String id, String causeAndRemedy) {
        LOG.warn("the listener '{}' can lose a message whose handler a fence refuses: {}", id, causeAndRemedy);
    }

    /**
     * Makes a RabbitMQ container hold a refused message and try it again, because a quorum queue discards a message
     * after 20 returns. The message is requeued when the container stops. The application's advice (its
     * interceptors around the handler) must not see the exception, or it would retry and then reject or republish the
     * message. So an inner interceptor catches the exception, and an outer interceptor then acts on it.
     */
    private static void configureRabbit(String id, SmartLifecycle container, RefusalPauses pauses) {
        if (isConstant(invokeIfPresent(container, "getAcknowledgeMode"), "NONE")) {
            warn(id, "its acknowledge mode is NONE. Use AUTO");
        }
        // A retry would repeat what the handler has done in the container's transaction, or has told the broker itself.
        boolean mayRetry = !Boolean.TRUE.equals(invokeIfPresent(container, "isChannelTransacted"))
                && invokeIfPresent(container, "getTransactionManager") == null
                && !isConstant(invokeIfPresent(container, "getAcknowledgeMode"), "MANUAL");
        @SuppressWarnings("ThreadLocalUsage") // removed after each delivery
        ThreadLocal<Throwable> refusal = new ThreadLocal<>();
        MethodInterceptor innermost = delivery -> {
            try {
                return delivery.proceed();
            } catch (RuntimeException e) {
                if (!isFencingRefusal(e)) {
                    throw e;
                }
                refusal.set(e);
                return null;
            }
        };
        MethodInterceptor outermost = delivery -> {
            try {
                int retry = 0;
                do {
                    refusal.remove();
                    Object result =
                            ((ProxyMethodInvocation) delivery).invocableClone().proceed();
                    if (refusal.get() == null) {
                        return result;
                    }
                } while (mayRetry && pauses.pauseBeforeRetry(++retry, refusal.get()));
                if (!mayRetry) {
                    pauses.pauseBeforeRedelivery();
                }
                throw (Throwable) instantiate(
                        container,
                        "org.springframework.amqp.ImmediateRequeueAmqpException",
                        Throwable.class,
                        refusal.get());
            } finally {
                refusal.remove();
            }
        };
        List<Advice> chain = new ArrayList<>(List.of(outermost));
        chain.addAll(List.of((Advice[]) invokeIfPresent(container, "getAdviceChain")));
        chain.add(innermost);
        invokeIfPresent(container, "setAdviceChain", (Object) chain.toArray(Advice[]::new));
        // Rebuild the proxy, because the container has already built it from the previous advice chain.
        invokeIfPresent(container, "initializeProxy", new DirectFieldAccessor(container).getPropertyValue("delegate"));
    }

    /**
     * Makes a Kafka container pass fencing refusals to an error handler that retries forever. The retries end when the
     * container is stopped because the leadership is lost. The message's offset is then not committed, so the next
     * leader receives the message.
     */
    private static void configureKafka(String id, SmartLifecycle container) {
        Object applicationHandler = invokeIfPresent(container, "getCommonErrorHandler");
        Object properties = invokeIfPresent(container, "getContainerProperties");
        boolean isTransactional = invokeIfPresent(properties, "getTransactionManager") != null
                || invokeIfPresent(properties, "getKafkaAwareTransactionManager") != null;
        if (applicationHandler == null && isTransactional) {
            // An error handler of ours would prevent the rollback of Kafka's transaction.
            warn(
                    id,
                    "its AfterRollbackProcessor counts the refusal as a failure. Let it retry without a limit after a"
                            + " NotLeaderException or StaleTokenException");
            return;
        }
        if (commitsAutomatically(container, properties)) {
            warn(id, "its consumer commits offsets by itself. Set " + AUTO_COMMIT + " to false");
        }
        Object usual = applicationHandler != null
                ? applicationHandler
                : BeanUtils.instantiateClass(loadClass(container, KAFKA + "DefaultErrorHandler"));
        Object retryForever = instantiate(
                container,
                KAFKA + "DefaultErrorHandler",
                BackOff.class,
                new FixedBackOff(POLL_MILLIS, FixedBackOff.UNLIMITED_ATTEMPTS));
        MethodInterceptor dispatcher = handling -> {
            Method method = handling.getMethod();
            Object[] arguments = handling.getArguments().clone();
            if (arguments.length == 0 || !isFencingRefusal(arguments[0])) {
                // An error handler retries a batch by itself, through the callback in its last argument.
                AtomicReference<@Nullable RuntimeException> refusal = new AtomicReference<>();
                Object[] watched = arguments.clone();
                if (method.getName().startsWith("handleBatch")
                        && arguments[arguments.length - 1] instanceof Runnable retry) {
                    watched[arguments.length - 1] = catchRefusal(retry, refusal);
                }
                Object result = AopUtils.invokeJoinpointUsingReflection(usual, method, watched);
                if (refusal.get() == null) {
                    return result;
                }
                arguments[0] = refusal.get();
            }
            return AopUtils.invokeJoinpointUsingReflection(retryForever, method, arguments);
        };
        invokeIfPresent(container, "setCommonErrorHandler", implement(container, "CommonErrorHandler", dispatcher));
    }

    /** Returns a retry that seems to succeed if a fence refuses it, so that the error handler neither counts it nor recovers the batch. */
    private static Runnable catchRefusal(Runnable retry, AtomicReference<@Nullable RuntimeException> refusal) {
        return () -> {
            try {
                retry.run();
            } catch (RuntimeException e) {
                if (!isFencingRefusal(e)) {
                    throw e;
                }
                refusal.set(e);
            }
        };
    }

    private static boolean commitsAutomatically(SmartLifecycle container, @Nullable Object properties) {
        Object factory = new DirectFieldAccessor(container).getPropertyValue("consumerFactory");
        return Stream.of(
                        invokeIfPresent(properties, "getKafkaConsumerProperties"),
                        invokeIfPresent(factory, "getConfigurationProperties"))
                .map(settings -> settings instanceof Map<?, ?> map ? map.get(AUTO_COMMIT) : null)
                .filter(Objects::nonNull)
                .limit(1)
                .anyMatch(value -> Boolean.parseBoolean(value.toString()));
    }

    /** Makes a Kafka share consumer release a refused record for another delivery, instead of rejecting it for good. */
    private static void configureKafkaShare(String id, SmartLifecycle container, RefusalPauses pauses) {
        Object properties = invokeIfPresent(container, "getContainerProperties");
        if (isConstant(invokeIfPresent(properties, "getShareAckMode"), "IMPLICIT")) {
            warn(id, "its ShareAckMode is IMPLICIT. Use EXPLICIT");
            return;
        }
        Object usual = invokeIfPresent(container, "getShareConsumerRecordRecoverer");
        Object release = Stream.of(loadClass(container, "org.apache.kafka.clients.consumer.AcknowledgeType")
                        .getEnumConstants())
                .filter(type -> isConstant(type, "RELEASE"))
                .findFirst()
                .orElseThrow();
        MethodInterceptor recoverer = recovery -> {
            if (Stream.of(recovery.getArguments()).anyMatch(FenceRefusals::isFencingRefusal)) {
                pauses.pauseBeforeRedelivery();
                return release;
            }
            return AopUtils.invokeJoinpointUsingReflection(usual, recovery.getMethod(), recovery.getArguments());
        };
        invokeIfPresent(
                container,
                "setShareConsumerRecordRecoverer",
                implement(container, "ShareConsumerRecordRecoverer", recoverer));
    }

    private static void configureJms(String id, SmartLifecycle container, RefusalPauses pauses) {
        ErrorHandler applicationHandler = (ErrorHandler) invokeIfPresent(container, "getErrorHandler");
        boolean redelivers = Boolean.TRUE.equals(invokeIfPresent(container, "isSessionTransacted"))
                || invokeIfPresent(container, "getTransactionManager") != null
                || Objects.equals(invokeIfPresent(container, "getSessionAcknowledgeMode"), JMS_CLIENT_ACKNOWLEDGE);
        if (!redelivers) {
            warn(id, "its session acknowledges a message before it is handled. " + USE_TRANSACTED_SESSION);
        }
        invokeIfPresent(container, "setErrorHandler", (ErrorHandler) failure -> {
            if (isFencingRefusal(failure) && redelivers) {
                pauses.pauseBeforeRedelivery();
            } else if (isFencingRefusal(failure)) {
                LOG.error(
                        "the listener '{}' has lost a message: a fence refused the handler, but the message was already"
                                + " acknowledged. {}. The refusal: {}",
                        id,
                        USE_TRANSACTED_SESSION,
                        NestedExceptionUtils.getMostSpecificCause(failure).getMessage());
            }
            if (applicationHandler != null) {
                applicationHandler.handleError(failure);
            } else {
                LOG.warn("the listener '{}' has failed, and has no ErrorHandler", id, failure);
            }
        });
    }

    private static boolean isConstant(@Nullable Object value, String name) {
        return value instanceof Enum<?> constant && constant.name().equals(name);
    }

    private static Object implement(Object container, String kafkaInterface, MethodInterceptor methods) {
        return new ProxyFactory(loadClass(container, KAFKA + kafkaInterface), methods)
                .getProxy(container.getClass().getClassLoader());
    }

    private static Object instantiate(Object container, String type, Class<?> parameter, Object argument) {
        return BeanUtils.instantiateClass(
                ClassUtils.getConstructorIfAvailable(loadClass(container, type), parameter), argument);
    }

    private static Class<?> loadClass(Object container, String type) {
        return ClassUtils.resolveClassName(type, container.getClass().getClassLoader());
    }
}
