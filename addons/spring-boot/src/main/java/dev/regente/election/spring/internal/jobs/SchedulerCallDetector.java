package dev.regente.election.spring.internal.jobs;

import dev.regente.election.spring.LeaderOnly;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.BeanFactoryAware;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.DestructionAwareBeanPostProcessor;
import org.springframework.beans.factory.support.AbstractBeanFactory;
import org.springframework.beans.factory.support.MergedBeanDefinitionPostProcessor;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.NativeDetector;
import org.springframework.core.PriorityOrdered;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.util.ReflectionUtils.MethodFilter;

/**
 * Distinguishes calls by Spring's scheduler from calls by the application. A scheduler's call of a {@link LeaderOnly}
 * method starts whichever scheduled runs are due (none, one or several), whereas the application's call runs the method
 * at once.
 *
 * <p>Normally both would call the same object. So the scheduler is given a separate object: a <em>marking proxy</em>,
 * which notes the call in a thread-local variable and passes it on to the bean. To achieve that, this class wraps the
 * Spring post-processor that handles {@code @Scheduled}. Whenever that processor is given a bean with a scheduled
 * leader-only method, it receives the marking proxy instead. This uses only public methods that all supported versions
 * of Spring have, and works with any {@code TaskScheduler}.
 */
@SuppressWarnings("ReferenceEquality") // Spring's objects are compared by identity
public final class SchedulerCallDetector implements BeanPostProcessor, BeanFactoryAware, PriorityOrdered {
    private static final ThreadLocal<MethodInvocation> CURRENT_CALL = new ThreadLocal<>();

    /**
     * The marking proxy of each bean. Spring has registered the bean's tasks under that proxy, and needs the same
     * object again to cancel them.
     */
    private final Map<Object, Object> markingProxies = Collections.synchronizedMap(new IdentityHashMap<>());

    /** The bean factory's own list of post-processors. */
    private List<BeanPostProcessor> processors = List.of();

    /** Identifies a processor that has been wrapped. */
    public interface WrappedProcessor {}

    /**
     * Returns whether the scheduler is calling {@code method} directly on the current thread. Returns false if the
     * scheduler called another method, which in turn calls {@code method}.
     */
    static boolean isSchedulerCalling(Method method) {
        MethodInvocation call = CURRENT_CALL.get();
        return call != null
                && call.getMethod().getName().equals(method.getName())
                && method.getDeclaringClass().isAssignableFrom(AopProxyUtils.ultimateTargetClass(call.getThis()));
    }

    @Override
    public void setBeanFactory(BeanFactory beans) {
        processors = beans instanceof AbstractBeanFactory factory ? factory.getBeanPostProcessors() : List.of();
    }

    /**
     * Returns the lowest precedence. Being {@code PriorityOrdered} is enough for Spring to create this post-processor
     * before the processor of {@code @Scheduled}, which it must wrap.
     */
    @Override
    public int getOrder() {
        return LOWEST_PRECEDENCE;
    }

    /** Wraps the bean if it is Spring's processor of {@code @Scheduled}. */
    @Override
    public Object postProcessBeforeInitialization(Object bean, String name) {
        wrapRemainingProcessors(bean);
        boolean canWrap = bean instanceof ScheduledAnnotationBeanPostProcessor
                && !Modifier.isFinal(bean.getClass().getModifiers())
                && !NativeDetector.inNativeImage();
        return canWrap ? createProxy(bean, this::substituteBean, WrappedProcessor.class) : bean;
    }

    /**
     * Wraps a processor that could not be wrapped as a bean, because its class is final or it was created before this
     * post-processor. The processor is replaced in the factory's list, before the first bean with a job reaches it.
     */
    private void wrapRemainingProcessors(Object nextBean) {
        for (int i = 0; i < processors.size(); i++) {
            if (processors.get(i) instanceof ScheduledAnnotationBeanPostProcessor processor
                    && !(processor instanceof WrappedProcessor)
                    && hasScheduledLeaderOnlyMethod(nextBean)) {
                ProxyFactory factory = new ProxyFactory(
                        DestructionAwareBeanPostProcessor.class, MergedBeanDefinitionPostProcessor.class);
                factory.setTarget(processor);
                factory.addAdvice((MethodInterceptor) this::substituteBean);
                processors.set(
                        i, (BeanPostProcessor) factory.getProxy(getClass().getClassLoader()));
            }
        }
    }

    private @Nullable Object substituteBean(MethodInvocation call) throws Throwable {
        Object[] arguments = call.getArguments();
        switch (call.getMethod().getName()) {
            case "postProcessAfterInitialization" -> {
                Object bean = arguments[0];
                if (AopUtils.isAopProxy(bean) && hasScheduledLeaderOnlyMethod(bean)) {
                    Object marking = markingProxies.computeIfAbsent(
                            bean, any -> createProxy(bean, SchedulerCallDetector::markAndProceed));
                    arguments[0] = marking;
                    Object result = call.proceed();
                    // Return the bean itself, because the marking proxy is only for the scheduler.
                    return result == marking ? bean : result;
                }
            }
            case "requiresDestruction" -> arguments[0] = markingProxies.getOrDefault(arguments[0], arguments[0]);
            case "postProcessBeforeDestruction" -> {
                Object marking = markingProxies.remove(arguments[0]);
                arguments[0] = marking == null ? arguments[0] : marking;
            }
            default -> {}
        }
        return call.proceed();
    }

    private static boolean hasScheduledLeaderOnlyMethod(Object bean) {
        if (bean instanceof AopInfrastructureBean) {
            return false;
        }
        MethodFilter isJob = method -> AnnotatedElementUtils.hasAnnotation(method, LeaderOnly.class)
                && !SpringSchedule.findAnnotations(method).isEmpty();
        return !MethodIntrospector.selectMethods(AopProxyUtils.ultimateTargetClass(bean), isJob)
                .isEmpty();
    }

    private static @Nullable Object markAndProceed(MethodInvocation call) throws Throwable {
        MethodInvocation outer = CURRENT_CALL.get();
        CURRENT_CALL.set(call);
        try {
            return call.proceed();
        } finally {
            CURRENT_CALL.set(outer);
        }
    }

    private static Object createProxy(Object target, MethodInterceptor interceptor, Class<?>... interfaces) {
        ProxyFactory factory = new ProxyFactory(interfaces);
        factory.setTarget(target);
        factory.setProxyTargetClass(true);
        factory.addAdvice(interceptor);
        return factory.getProxy(target.getClass().getClassLoader());
    }
}
