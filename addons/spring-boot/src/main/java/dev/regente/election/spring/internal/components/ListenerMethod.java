package dev.regente.election.spring.internal.components;

import static dev.regente.election.spring.internal.components.ListenerContainerAdapter.invokeIfPresent;
import static dev.regente.election.spring.internal.fence.FenceRefusals.isFencingRefusal;

import dev.regente.election.observe.QueuedLog;
import dev.regente.election.spring.LeaderOnly;
import dev.regente.election.spring.internal.fence.FenceRefusals;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.Set;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.util.ReflectionUtils;

/**
 * The adapter through which a listener container calls the application's method. Spring has no public means to change
 * it, so its fields are used by reflection.
 */
record ListenerMethod(String id, Object container, @Nullable Object adapter) {
    private static final QueuedLog LOG = QueuedLog.of(LeaderOnly.class).onAllThreads();
    /** Kafka's wrappers, which let exceptions pass. */
    private static final Set<String> WRAPPERS = Set.of(
            "KafkaBackoffAwareMessageListenerAdapter",
            "FilteringMessageListenerAdapter",
            "FilteringBatchMessageListenerAdapter");

    private static final Set<String> HANDLING_METHODS = Set.of("invoke", "onMessage");

    static ListenerMethod of(String id, Object container) {
        Object properties = invokeIfPresent(container, "getContainerProperties");
        Object listener = invokeIfPresent(properties == null ? container : properties, "getMessageListener");
        while (listener != null && WRAPPERS.contains(listener.getClass().getSimpleName())) {
            listener = invokeIfPresent(listener, "getDelegate");
        }
        return new ListenerMethod(id, container, listener);
    }

    /** Returns the annotated method; null if the listener has none or several. Call it before {@link #interceptRefusals}. */
    @Nullable
    Method findMethod() {
        Object handler = readField(adapter, handlerField());
        Object single = readField(handler, "invokerHandlerMethod");
        return (Method) readField(single == null ? handler : single, "method");
    }

    private String handlerField() {
        return readField(adapter, "handlerAdapter") == null ? "handlerMethod" : "handlerAdapter";
    }

    /**
     * Lets a refusal bypass the annotation's {@code errorHandler}, and logs one that the method catches itself.
     *
     * @param onHandled is called when the method has handled a message
     */
    void interceptRefusals(Runnable onHandled) {
        MethodInterceptor watcher = call -> {
            Object result = logCaughtRefusal(call);
            if (HANDLING_METHODS.contains(call.getMethod().getName())) {
                onHandled.run();
            }
            return result;
        };
        if (invokeIfPresent(container, "getSessionAcknowledgeMode") != null) {
            // JMS has no such error handler, and its handler method has final methods, which a proxy cannot pass on.
            intercept(container, "messageListener", false, watcher);
        } else if (adapter != null
                && adapter.getClass().getName().matches("org\\.springframework\\.(kafka|amqp|rabbit)\\..*")) {
            intercept(adapter, handlerField(), true, watcher);
            intercept(adapter, "errorHandler", false, handling -> {
                for (Object argument : handling.getArguments()) {
                    if (isFencingRefusal(argument)) {
                        throw (Throwable) argument;
                    }
                }
                return handling.proceed();
            });
        }
    }

    private @Nullable Object logCaughtRefusal(MethodInvocation call) throws Throwable {
        long before = FenceRefusals.countOnThisThread();
        boolean isPassedOn = false;
        try {
            return call.proceed();
        } catch (Throwable e) {
            isPassedOn = isFencingRefusal(e);
            throw e;
        } finally {
            if (!isPassedOn && FenceRefusals.countOnThisThread() > before) {
                LOG.error(
                        "the listener '{}' may have lost a message: a fence refused its transaction, and its method caught the"
                                + " exception. The message is not returned, because that could repeat what the method did instead."
                                + " Let NotLeaderException and StaleTokenException leave the method",
                        id);
            }
        }
    }

    private static void intercept(
            @Nullable Object owner, String name, boolean needsSubclass, MethodInterceptor interceptor) {
        Object target = readField(owner, name);
        if (target != null) {
            ProxyFactory proxy = new ProxyFactory(target);
            proxy.setProxyTargetClass(needsSubclass);
            proxy.addAdvice(interceptor);
            Field field = ReflectionUtils.findField(owner.getClass(), name);
            ReflectionUtils.makeAccessible(field);
            ReflectionUtils.setField(
                    field, owner, proxy.getProxy(target.getClass().getClassLoader()));
        }
    }

    /** Returns null if the target is null or has no such field. */
    static @Nullable Object readField(@Nullable Object target, String name) {
        Field field = target == null ? null : ReflectionUtils.findField(target.getClass(), name);
        if (field == null) {
            return null;
        }
        ReflectionUtils.makeAccessible(field);
        return ReflectionUtils.getField(field, target);
    }
}
