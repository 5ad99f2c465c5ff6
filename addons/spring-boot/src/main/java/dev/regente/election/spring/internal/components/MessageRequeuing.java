package dev.regente.election.spring.internal.components;

import static dev.regente.election.spring.internal.components.ListenerContainerAdapter.invokeIfPresent;

import dev.regente.election.NotLeaderException;
import dev.regente.election.fencing.StaleTokenException;
import dev.regente.election.observe.QueuedLog;
import dev.regente.election.spring.LeaderOnly;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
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
    private static final int MAX_CAUSES = 20;
    private static final long POLL_MILLIS = 100;
    /**
     * The longest time for which a JMS consumer pauses after a fencing check has refused its handler. The pause
     * normally ends much earlier, because the container is stopped soon after this instance has lost the leadership.
     */
    private static final Duration JMS_PAUSE = Duration.ofSeconds(5);

    private static final String KAFKA = "org.springframework.kafka.listener.";
    private static final int JMS_CLIENT_ACKNOWLEDGE = 2;

    private MessageRequeuing() {}

    /** Installs the requeuing in a container of RabbitMQ, Kafka or JMS. The container must not be running. */
    static void configure(String id, SmartLifecycle container) {
        if (invokeIfPresent(container, "getAdviceChain") != null) {
            configureRabbit(container);
        } else if (invokeIfPresent(container, "getContainerProperties") != null) {
            configureKafka(container);
        } else if (invokeIfPresent(container, "getSessionAcknowledgeMode") != null) {
            configureJms(id, container);
        }
    }

    private static boolean isFencingRefusal(@Nullable Object failure) {
        return failure instanceof Throwable thrown
                && Stream.iterate(thrown, Objects::nonNull, Throwable::getCause)
                        .limit(MAX_CAUSES)
                        .anyMatch(cause -> cause instanceof NotLeaderException || cause instanceof StaleTokenException);
    }

    /**
     * Makes a RabbitMQ container requeue the message after a fencing refusal. The application's advice (its
     * interceptors around the handler) must not see the exception, or it would retry and then reject or republish the
     * message. So an inner interceptor catches the exception, and an outer interceptor then requests the requeuing.
     */
    private static void configureRabbit(SmartLifecycle container) {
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
    private static void configureKafka(SmartLifecycle container) {
        Object applicationHandler = invokeIfPresent(container, "getCommonErrorHandler");
        Object properties = invokeIfPresent(container, "getContainerProperties");
        boolean isTransactional = invokeIfPresent(properties, "getTransactionManager") != null
                || invokeIfPresent(properties, "getKafkaAwareTransactionManager") != null;
        if (applicationHandler == null && isTransactional) {
            return; // an error handler would prevent the rollback of Kafka's transaction
        }
        Object usual = applicationHandler != null
                ? applicationHandler
                : BeanUtils.instantiateClass(loadClass(container, KAFKA + "DefaultErrorHandler"));
        Object retryForever = instantiate(
                container,
                KAFKA + "DefaultErrorHandler",
                BackOff.class,
                new FixedBackOff(POLL_MILLIS, FixedBackOff.UNLIMITED_ATTEMPTS));
        ProxyFactory handler =
                new ProxyFactory(loadClass(container, KAFKA + "CommonErrorHandler"), (MethodInterceptor) handling -> {
                    Object[] arguments = handling.getArguments();
                    Method method = handling.getMethod();
                    Object target = arguments.length > 0 && isFencingRefusal(arguments[0]) ? retryForever : usual;
                    return AopUtils.invokeJoinpointUsingReflection(target, method, arguments);
                });
        invokeIfPresent(
                container,
                "setCommonErrorHandler",
                handler.getProxy(container.getClass().getClassLoader()));
    }

    /**
     * Makes a JMS consumer pause after a fencing refusal until its container has stopped. Otherwise it would receive
     * the same message again and again, and each redelivery counts towards the broker's limit for that message.
     */
    private static void configureJms(String id, SmartLifecycle container) {
        ErrorHandler applicationHandler = (ErrorHandler) invokeIfPresent(container, "getErrorHandler");
        boolean redelivers = Boolean.TRUE.equals(invokeIfPresent(container, "isSessionTransacted"))
                || invokeIfPresent(container, "getTransactionManager") != null
                || Objects.equals(invokeIfPresent(container, "getSessionAcknowledgeMode"), JMS_CLIENT_ACKNOWLEDGE);
        invokeIfPresent(container, "setErrorHandler", (ErrorHandler) failure -> {
            if (isFencingRefusal(failure) && redelivers) {
                long began = System.nanoTime();
                while (container.isRunning() && !LeaderOnlyComponent.hasElapsed(JMS_PAUSE, began)) {
                    LockSupport.parkNanos(Duration.ofMillis(POLL_MILLIS).toNanos());
                }
            } else if (isFencingRefusal(failure)) {
                LOG.error(
                        "the listener '{}' has lost a message: this instance is no longer the leader, so the"
                                + " fence refused the handler, but the message was already acknowledged. Use a transacted"
                                + " session (spring.jms.listener.session.transacted=true)",
                        id);
            }
            if (applicationHandler != null) {
                applicationHandler.handleError(failure);
            } else {
                LOG.warn("the listener '{}' has failed, and has no ErrorHandler", id, failure);
            }
        });
    }

    private static Object instantiate(Object container, String type, Class<?> parameter, Object argument) {
        return BeanUtils.instantiateClass(
                ClassUtils.getConstructorIfAvailable(loadClass(container, type), parameter), argument);
    }

    private static Class<?> loadClass(Object container, String type) {
        return ClassUtils.resolveClassName(type, container.getClass().getClassLoader());
    }
}
