package dev.regente.election.spring.internal.jobs;

import dev.regente.election.spring.LeaderOnly;
import java.util.ArrayList;
import java.util.List;
import org.aopalliance.intercept.MethodInterceptor;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.framework.ReflectiveMethodInvocation;
import org.springframework.transaction.interceptor.TransactionInterceptor;

/**
 * Calls a {@link LeaderOnly#exactlyOnce} method through its remaining Spring AOP interceptors, and adds one interceptor
 * that wraps each <em>attempt</em>. An attempt is one call of the method; advice such as {@code @Retryable} may make
 * several.
 *
 * <p>The application's interceptors run outside the added interceptor, so that each retry gets a new transaction. The
 * only exception is the interceptor of {@code @Transactional}, which runs inside, because it must join the attempt's
 * transaction.
 */
final class AttemptInvocation extends ReflectiveMethodInvocation {
    private AttemptInvocation(ProxyMethodInvocation call, Object target, List<Object> interceptors) {
        super(call.getProxy(), target, call.getMethod(), call.getArguments(), target.getClass(), interceptors);
    }

    /**
     * Continues a call that has reached the interceptor of {@link LeaderOnly}. Runs the interceptors that follow it,
     * with {@code eachAttempt} inserted, and then the method.
     */
    static @Nullable Object proceed(ProxyMethodInvocation call, MethodInterceptor eachAttempt) throws Throwable {
        Class<?> type = AopProxyUtils.ultimateTargetClass(call.getThis());
        List<Object> all = new ArrayList<>(findInterceptors(call.getProxy(), call, type));
        Object target = call.getThis();
        for (Object inner; (inner = AopProxyUtils.getSingletonTarget(target)) != null; target = inner) {
            all.addAll(findInterceptors(target, call, type));
        }
        List<Object> remaining = all.stream()
                .dropWhile(each -> !(each instanceof LeaderOnlyPostProcessor.LeaderOnlyInterceptor))
                .skip(1)
                .toList();
        List<Object> ordered = new ArrayList<>(remaining);
        ordered.removeIf(TransactionInterceptor.class::isInstance);
        ordered.add(eachAttempt);
        remaining.stream().filter(TransactionInterceptor.class::isInstance).forEach(ordered::add);
        return new AttemptInvocation(call, target, ordered).proceed();
    }

    private static List<Object> findInterceptors(Object proxy, ProxyMethodInvocation call, Class<?> type) {
        ProxyFactory copy = new ProxyFactory();
        copy.addAdvisors(((Advised) proxy).getAdvisors());
        return copy.getInterceptorsAndDynamicInterceptionAdvice(call.getMethod(), type);
    }
}
