package dev.regente.election.spring.internal.components;

import static dev.regente.election.spring.internal.components.ListenerContainerAdapter.invokeIfPresent;
import static dev.regente.election.spring.internal.fence.FenceRefusals.isFencingRefusal;

import dev.regente.election.observe.QueuedLog;
import dev.regente.election.spring.LeaderOnly;
import dev.regente.election.spring.internal.fence.FenceRefusals;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.aopalliance.aop.Advice;
import org.aopalliance.intercept.MethodInterceptor;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.BeanUtils;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.context.SmartLifecycle;
import org.springframework.util.ClassUtils;
import org.springframework.util.ErrorHandler;
import org.springframework.util.backoff.BackOff;
import org.springframework.util.backoff.FixedBackOff;

/**
 * Configures listener containers to return a message to its broker when the message's handler was refused by a fencing
 * check, because this instance is no longer the leader. Nothing is wrong with such a message, so it must not use up the
 * application's retries, after which it would be dropped or become a dead letter.
 */
final class MessageRequeuing {
    private static final QueuedLog LOG = QueuedLog.of(LeaderOnly.class).onAllThreads();
    private static final long POLL_MILLIS = 100;
    /**
     * The longest time for which a consumer pauses after a fencing check has refused its handler. The pause normally
     * ends much earlier, because the container is stopped soon after this instance has lost the leadership.
     */
    private static final Duration PAUSE = Duration.ofSeconds(5);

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
                            + " docs/library/spring-components.md",
                    id,
                    String.join("; ", untested));
        }
        listener.interceptRefusals();
        if (invokeIfPresent(container, "getAdviceChain") != null) {
            configureRabbit(id, container);
        } else if (invokeIfPresent(container, "getShareConsumerRecordRecoverer") != null) {
            configureKafkaShare(id, container);
        } else if (ClassUtils.hasAtLeastOneMethodWithName(container.getClass(), "setCommonErrorHandler")) {
            configureKafka(id, container);
        } else if (invokeIfPresent(container, "getSessionAcknowledgeMode") != null) {
            configureJms(id, container);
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
     * Makes a RabbitMQ container requeue the message after a fencing refusal. The application's advice (its
     * interceptors around the handler) must not see the exception, or it would retry and then reject or republish the
     * message. So an inner interceptor catches the exception, and an outer interceptor then requests the requeuing.
     */
    private static void configureRabbit(String id, SmartLifecycle container) {
        if (isConstant(invokeIfPresent(container, "getAcknowledgeMode"), "NONE")) {
            warn(id, "its acknowledge mode is NONE. Use AUTO");
        }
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
                Object result = delivery.proceed();
                if (refusal.get() != null) {
                    throw (Throwable) instantiate(
                            container,
                            "org.springframework.amqp.ImmediateRequeueAmqpException",
                            Throwable.class,
                            refusal.get());
                }
                return result;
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
    private static void configureKafkaShare(String id, SmartLifecycle container) {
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
                pauseUntilStopped(id, container);
                return release;
            }
            return AopUtils.invokeJoinpointUsingReflection(usual, recovery.getMethod(), recovery.getArguments());
        };
        invokeIfPresent(
                container,
                "setShareConsumerRecordRecoverer",
                implement(container, "ShareConsumerRecordRecoverer", recoverer));
    }

    /**
     * Pauses a consumer after a fencing refusal until its container has stopped. Otherwise it would receive the same
     * message again and again, and each redelivery counts towards the broker's limit for that message.
     */
    private static void pauseUntilStopped(String id, SmartLifecycle container) {
        long began = System.nanoTime();
        while (container.isRunning()) {
            if (LeaderOnlyComponent.hasElapsed(PAUSE, began)) {
                warn(
                        id,
                        "it still runs after a refusal, and the broker limits the deliveries of a message. Check that the"
                                + " fence belongs to the application's election");
                return;
            }
            LockSupport.parkNanos(Duration.ofMillis(POLL_MILLIS).toNanos());
        }
    }

    private static void configureJms(String id, SmartLifecycle container) {
        ErrorHandler applicationHandler = (ErrorHandler) invokeIfPresent(container, "getErrorHandler");
        boolean redelivers = Boolean.TRUE.equals(invokeIfPresent(container, "isSessionTransacted"))
                || invokeIfPresent(container, "getTransactionManager") != null
                || Objects.equals(invokeIfPresent(container, "getSessionAcknowledgeMode"), JMS_CLIENT_ACKNOWLEDGE);
        if (!redelivers) {
            warn(id, "its session acknowledges a message before it is handled. " + USE_TRANSACTED_SESSION);
        }
        invokeIfPresent(container, "setErrorHandler", (ErrorHandler) failure -> {
            if (isFencingRefusal(failure) && redelivers) {
                pauseUntilStopped(id, container);
            } else if (isFencingRefusal(failure)) {
                LOG.error(
                        "the listener '{}' has lost a message: this instance is no longer the leader, so the"
                                + " fence refused the handler, but the message was already acknowledged. {}",
                        id,
                        USE_TRANSACTED_SESSION);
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
