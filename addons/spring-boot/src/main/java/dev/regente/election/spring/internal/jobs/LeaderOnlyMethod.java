package dev.regente.election.spring.internal.jobs;

import dev.regente.election.schedule.Schedule;
import dev.regente.election.schedule.ScheduledJob;
import dev.regente.election.spring.CurrentSlot;
import dev.regente.election.spring.CurrentToken;
import dev.regente.election.spring.LeaderOnly;
import dev.regente.election.spring.internal.CurrentJobContext;
import dev.regente.election.spring.internal.groups.JobGroup;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.support.AopUtils;
import org.springframework.scheduling.config.ScheduledTask;
import org.springframework.util.ReflectionUtils;

/**
 * One scheduled {@link LeaderOnly} method of one bean. This class calls the method through the bean's proxies, and
 * tracks whether the current call comes from Spring's scheduler, the method's job or the application.
 *
 * <p>A method that is scheduled at fixed times has a <em>job</em>: a {@link ScheduledJob}, which runs it once for each
 * {@linkplain Schedule slot}. Any other method may have an {@link ExclusiveCallRunner} instead, whose lock keeps runs
 * on two nodes from overlapping.
 */
public final class LeaderOnlyMethod {
    /** The method that {@link #retrySchedulerCall} calls on this thread. */
    private static final ThreadLocal<LeaderOnlyMethod> CALLED_AGAIN = new ThreadLocal<>();

    private final Object proxy;
    private final Object target;
    private final String beanName;
    private final Method method;
    /** The method as it is called on the proxy, which may implement only an interface of the bean. */
    private final Method proxyMethod;

    private final LeaderOnly annotation;
    /** The name in logs and metrics, under which the job also records its slots. */
    private volatile String name;

    /** Held during a scheduled run, or a run from the actuator endpoint, so that the two never overlap. */
    private final Semaphore runPermit = new Semaphore(1);
    /** Whether a run from the actuator endpoint has been accepted and has not ended. */
    private final AtomicBoolean hasManualRun = new AtomicBoolean();
    /** The number of calls in progress that the job did not make, such as direct calls of the application. */
    private final AtomicInteger calls = new AtomicInteger();

    /**
     * While the job is calling the method on this thread, holds the interceptor that runs in place of the {@link
     * LeaderOnly} advice. It is cleared before the method body runs, so that a nested call of the same method is not
     * taken for a call by the job.
     */
    @SuppressWarnings("ThreadLocalUsage") // removed after each call
    private final ThreadLocal<MethodInterceptor> jobCall = new ThreadLocal<>();
    /** The failures that have not been passed to the scheduler's {@code ErrorHandler} yet. */
    private final Queue<Throwable> unhandled = new ConcurrentLinkedQueue<>();

    private final LongRunWatch longRuns = new LongRunWatch();

    private volatile @Nullable Throwable lastReported;
    private volatile @Nullable SpringRunReporter reports;
    private volatile @Nullable JobGroup group;
    private volatile @Nullable ScheduledJob job;
    private volatile @Nullable ExclusiveCallRunner exclusiveCalls;
    private volatile @Nullable ExtraRuns extraRuns;
    private volatile @Nullable ScheduledTask pollTask;
    private volatile boolean isScheduled = true;

    public LeaderOnlyMethod(Object proxy, Object target, String beanName, Method method, LeaderOnly annotation) {
        this.proxy = proxy;
        this.target = target;
        this.beanName = beanName;
        this.method = method;
        this.proxyMethod = AopUtils.selectInvocableMethod(method, proxy.getClass());
        ReflectionUtils.makeAccessible(proxyMethod);
        this.annotation = annotation;
        this.name = defaultName();
    }

    Object target() {
        return target;
    }

    String beanName() {
        return beanName;
    }

    Method method() {
        return method;
    }

    public LeaderOnly annotation() {
        return annotation;
    }

    public String name() {
        return name;
    }

    /** Returns {@code Class.method}, which several beans may share. */
    String defaultName() {
        return defaultName(method);
    }

    static String defaultName(Method method) {
        return method.getDeclaringClass().getSimpleName() + "." + method.getName();
    }

    /** Returns a unique description for messages, which names the class, the method and the bean. */
    String description() {
        return target.getClass().getName() + "." + method.getName() + " of the bean '" + beanName + "'";
    }

    /** Returns whether {@code other} is the same method of the same bean, even if the bean has been recreated. */
    boolean isSameAs(LeaderOnlyMethod other) {
        return description().equals(other.description());
    }

    void setName(String newName) {
        name = newName;
    }

    /** Returns false if scheduling is not enabled on this instance, or the method's schedule is switched off. */
    boolean isScheduled() {
        return isScheduled;
    }

    void setScheduled(boolean scheduled) {
        isScheduled = scheduled;
    }

    /** Returns the method's group, or null until all beans exist. */
    @Nullable
    public JobGroup group() {
        return group;
    }

    void setGroup(JobGroup newGroup) {
        group = newGroup;
    }

    @Nullable
    public ScheduledJob job() {
        return job;
    }

    void setJob(ScheduledJob newJob) {
        job = newJob;
    }

    /**
     * Returns the runner that takes a lock around the method's calls, or null if the method has a job instead or needs
     * no lock.
     */
    @Nullable
    ExclusiveCallRunner exclusiveCalls() {
        return exclusiveCalls;
    }

    /** Returns null unless the method has a {@code fixedDelay}. */
    @Nullable
    ExtraRuns extraRuns() {
        return extraRuns;
    }

    void setExtraRuns(ExtraRuns runs) {
        extraRuns = runs;
    }

    LongRunWatch longRuns() {
        return longRuns;
    }

    void setExclusiveCalls(ExclusiveCallRunner calls) {
        exclusiveCalls = calls;
    }

    /** Returns the reporter for the method's runs, or null if scheduling is not enabled. */
    @Nullable
    SpringRunReporter reporter() {
        return reports;
    }

    /** Returns whether {@code failure} is passed to the scheduler's {@code ErrorHandler}, which logs it. */
    @SuppressWarnings("ReferenceEquality")
    boolean isReportedToSpring(Throwable failure) {
        return failure == lastReported;
    }

    void setReporter(SpringRunReporter newReports) {
        reports = newReports;
    }

    /** Removes and returns the failures of scheduled runs that have not been handled yet, oldest first. */
    List<Throwable> drainFailures() {
        List<Throwable> failures = new ArrayList<>();
        for (Throwable failure; (failure = unhandled.poll()) != null; ) {
            failures.add(failure);
        }
        return failures;
    }

    /**
     * Returns whether the {@link LeaderOnly} advice is the outermost one. Its exceptions then go straight to the
     * caller, and no other advice can retry the call.
     */
    boolean isOutermostAdvice() {
        return proxy instanceof Advised advised
                && advised.getAdvisors()[0].getAdvice() instanceof LeaderOnlyPostProcessor.LeaderOnlyInterceptor;
    }

    /** Sets the periodic task that catches up missed runs. */
    void setCatchUpTask(@Nullable ScheduledTask task) {
        pollTask = task;
    }

    /** Cancels the periodic task that catches up missed runs. */
    void cancelCatchUpTask(boolean interruptsRun) {
        ScheduledTask task = pollTask;
        if (task != null) {
            task.cancel(interruptsRun);
        }
    }

    /**
     * Runs the work of a slot with {@link CurrentSlot} and {@link CurrentToken} set. The work is {@link #invokeFromJob},
     * or a transaction around it.
     */
    public void runSlot(Instant slot, long token, Callable<?> work) throws Exception {
        runPermit.acquire();
        long outerToken = CurrentJobContext.swapToken(token);
        CurrentJobContext.setSlot(slot);
        try {
            runAndReport(work);
        } finally {
            CurrentJobContext.setSlot(null);
            CurrentJobContext.swapToken(outerToken);
            runPermit.release();
        }
    }

    private void runAndReport(Callable<?> work) throws Exception {
        SpringRunReporter spring = reports;
        if (spring == null) {
            work.call();
            return;
        }
        try {
            spring.runAndReport(work);
        } catch (Throwable e) {
            lastReported = e;
            unhandled.add(e);
            throw e;
        }
    }

    /**
     * Calls the method through its proxies.
     *
     * @param continuation the interceptor that runs in place of the {@link LeaderOnly} advice
     */
    @Nullable
    public Object invokeFromJob(MethodInterceptor continuation) throws Exception {
        jobCall.set(continuation);
        try {
            return proxyMethod.invoke(proxy);
        } catch (InvocationTargetException e) {
            ReflectionUtils.rethrowException(e.getCause());
            return null;
        } finally {
            jobCall.remove();
        }
    }

    /** Repeats a call from the scheduler that was skipped, or found another run in progress. */
    void retrySchedulerCall() {
        CALLED_AGAIN.set(this);
        try {
            ReflectionUtils.invokeMethod(proxyMethod, proxy);
        } finally {
            CALLED_AGAIN.remove();
        }
    }

    /**
     * Proceeds with a call that does not come from the job. If the call is a retry by {@link #retrySchedulerCall}, its
     * result is also reported to Spring, which records only the calls of its own scheduler.
     */
    void runWithoutSlot(MethodInvocation call) throws Throwable {
        if (extraRuns != null) {
            extraRuns.markRun();
        }
        SpringRunReporter spring = reports;
        if (spring == null || CALLED_AGAIN.get() != this) {
            call.proceed();
            return;
        }
        spring.runAndReport(() -> {
            try {
                return call.proceed();
            } catch (Throwable e) {
                ReflectionUtils.rethrowException(e);
                return null;
            }
        });
    }

    /** Records that a call by the application is in progress, until {@link #endCall} is called. */
    void beginCall() {
        calls.incrementAndGet();
    }

    void endCall() {
        calls.decrementAndGet();
    }

    /** Returns whether a scheduled run or a direct call of the method is in progress on this node. */
    boolean isRunning() {
        return calls.get() > 0 || runPermit.availablePermits() == 0;
    }

    /**
     * Calls the method once as the application would, on a thread of the executor. Returns false and does nothing if
     * the method is already running on this node, or an earlier manual run is still waiting for a thread.
     */
    public boolean runNow(Executor executor) {
        if (isRunning() || !hasManualRun.compareAndSet(false, true)) {
            return false;
        }
        try {
            executor.execute(this::runManually);
            return true;
        } catch (RejectedExecutionException e) {
            hasManualRun.set(false);
            throw e;
        }
    }

    private void runManually() {
        // Wait for a scheduled run that may have started in the meantime.
        runPermit.acquireUninterruptibly();
        try {
            ReflectionUtils.invokeMethod(proxyMethod, proxy);
        } finally {
            runPermit.release();
            hasManualRun.set(false);
        }
    }

    /**
     * Returns whether the current call comes from {@link #invokeFromJob}, perhaps repeated by advice such as that of
     * {@code @Retryable}.
     */
    boolean isCalledByJob() {
        return jobCall.get() != null;
    }

    /** Continues a call for which {@link #isCalledByJob} is true. */
    @Nullable
    Object proceedForJob(MethodInvocation call) throws Throwable {
        MethodInterceptor continuation = jobCall.get();
        jobCall.remove();
        try {
            return continuation.invoke(call);
        } finally {
            jobCall.set(continuation);
        }
    }

    /** Returns whether the current call comes from Spring's scheduler, or repeats such a call. */
    boolean isCalledByScheduler() {
        return CALLED_AGAIN.get() == this || SchedulerCallDetector.isSchedulerCalling(method);
    }
}
