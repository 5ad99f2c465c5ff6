package dev.regente.election.spring.internal.jobs;

import dev.regente.election.Election;
import dev.regente.election.LeaderElection;
import dev.regente.election.Leadership;
import dev.regente.election.RevokeReason;
import dev.regente.election.observe.QueuedLog;
import dev.regente.election.schedule.JobListener;
import dev.regente.election.schedule.Schedule;
import dev.regente.election.schedule.ScheduledJob;
import dev.regente.election.schedule.SlotStore;
import dev.regente.election.spring.CurrentSlot;
import dev.regente.election.spring.LeaderOnly;
import dev.regente.election.spring.internal.CurrentJobContext;
import dev.regente.election.spring.internal.config.SettingException;
import dev.regente.election.spring.internal.groups.JobGroup;
import dev.regente.election.spring.internal.groups.JobGroups;
import dev.regente.election.spring.internal.groups.RunningWork;
import dev.regente.election.spring.internal.node.ElectionLifecycle;
import java.lang.reflect.Method;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.context.SmartLifecycle;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.scheduling.config.ScheduledTask;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;

/**
 * Handles every call of a {@link LeaderOnly} method, and runs it only on the leader. At shutdown it stops new runs from
 * starting, and waits for running ones before the election stops.
 *
 * <p>A method that is scheduled at fixed times has a <em>job</em>: a {@link ScheduledJob}, which runs it once for each
 * {@linkplain Schedule slot}. Each method belongs to a {@link JobGroup}, whose election decides where it runs.
 */
@SuppressWarnings("ReferenceEquality") // Spring's objects are compared by identity
public final class LeaderOnlyJobs implements SmartInitializingSingleton, SmartLifecycle, DisposableBean {
    private static final QueuedLog LOG = QueuedLog.of(LeaderOnly.class);

    private final JobGroups groups;
    private final JobListener listener;
    private final JobFactory factory;
    private final ObjectProvider<ScheduledAnnotationBeanPostProcessor> scheduling;
    private final BeanFactory beans;
    private final Duration stopTimeout;
    private final List<LeaderOnlyMethod> methods = new CopyOnWriteArrayList<>();
    /** The methods for which a skipped call has been logged. Each is logged only once. */
    private final Set<String> skipped = ConcurrentHashMap.newKeySet();

    private volatile boolean isUsed;
    private volatile boolean initialized;
    private volatile boolean running;
    private volatile @Nullable ScheduledTaskRegistrar scheduler;

    public LeaderOnlyJobs(
            JobGroups groups,
            JobListener listener,
            JobFactory factory,
            ObjectProvider<ScheduledAnnotationBeanPostProcessor> scheduling,
            BeanFactory beans,
            Duration stopTimeout) {
        this.beans = beans;
        this.groups = groups;
        this.listener = listener;
        this.factory = factory;
        this.scheduling = scheduling;
        this.stopTimeout = stopTimeout;
    }

    /**
     * Returns the main group. It follows the application's own election, and contains all leader-only work that is not
     * in a named group.
     */
    public JobGroup mainGroup() {
        return groups.mainGroup();
    }

    /** Returns the elections of the job groups in which this instance is a candidate. */
    public Map<String, Election> groupElections() {
        return groups.elections();
    }

    /** See {@link JobGroups#findElectionsOfCurrentThread}. */
    public Stream<LeaderElection> findElectionsOfCurrentThread() {
        return groups.findElectionsOfCurrentThread();
    }

    private JobGroup findGroup(@Nullable LeaderOnlyMethod method) {
        return method == null || method.group() == null ? mainGroup() : method.group();
    }

    /**
     * Registers the scheduled methods of a bean. The list is empty if the bean has only {@link LeaderOnly} methods
     * without a schedule, which still require an election.
     */
    void addMethods(List<LeaderOnlyMethod> scheduled) {
        methods.addAll(scheduled);
        isUsed = true;
        if (initialized) {
            // This is a lazy bean, which was created after the start.
            createAndScheduleJobs(scheduled);
        }
    }

    /** Forgets the methods of a bean that is destroyed. */
    void removeMethodsOf(Object bean) {
        methods.stream().filter(method -> method.target() == bean).forEach(method -> method.cancelCatchUpTask(false));
        methods.removeIf(method -> method.target() == bean);
    }

    /**
     * Creates the jobs once all beans exist. Fails startup if there is no election, because the methods would then run
     * on all nodes.
     */
    @Override
    public void afterSingletonsInstantiated() {
        initialized = true;
        if (isUsed) {
            createAndScheduleJobs(List.copyOf(methods));
        }
        if (!methods.isEmpty() && !isSchedulingEnabled()) {
            LOG.warn(
                    "{} have a schedule but will never run on this instance, because scheduling is not enabled."
                            + " If they should, add @EnableScheduling to the application",
                    methods.stream().map(LeaderOnlyMethod::name).toList());
        }
    }

    private boolean isSchedulingEnabled() {
        return scheduling.stream().findAny().isPresent();
    }

    private void createAndScheduleJobs(Collection<LeaderOnlyMethod> added) {
        if (mainGroup().election() == null) {
            throw SettingException.noElection("@LeaderOnly methods");
        }
        mainGroup().connectToElection();
        factory.createJobs(added, methods, isSchedulingEnabled());
        for (LeaderOnlyMethod method : added) {
            if (method.job() != null) {
                method.job().listener(listener);
            }
            connectToScheduler(method);
        }
    }

    /**
     * Schedules each job's catch-up task, which regularly performs the runs that were missed or had to wait, for
     * example during a failover. Spring calls this method when it starts scheduling.
     */
    public void onSchedulingStarted(ScheduledTaskRegistrar registrar) {
        scheduler = registrar;
        JobRunObserver.suppressSchedulerObservations(registrar, beans, this::isJob);
        methods.forEach(this::connectToScheduler);
    }

    /**
     * Returns whether the method has a {@link ScheduledJob}. For such a method, Spring's observations (metrics and
     * traces) record the job's actual runs, and not the scheduler's calls.
     */
    private boolean isJob(Class<?> type, Method called) {
        return jobs().stream()
                .anyMatch(job ->
                        type.isInstance(job.target()) && job.method().getName().equals(called.getName()));
    }

    private Stream<ScheduledTask> findSpringTasks() {
        return scheduling.stream().flatMap(each -> each.getScheduledTasks().stream());
    }

    private void connectToScheduler(LeaderOnlyMethod method) {
        ScheduledTaskRegistrar registrar = scheduler;
        if (registrar == null) {
            return;
        }
        SpringTasks tasks = new SpringTasks(method, this::findSpringTasks);
        // Find them now, because a cancellation through Spring's post-processor also removes them.
        tasks.find();
        method.setReporter(new SpringRunReporter(method, registrar, tasks));
        if (method.job() != null || method.exclusiveCalls() != null || method.extraRuns() != null) {
            method.setCatchUpTask(new CatchUpTask(method, () -> poll(method, tasks)).schedule(registrar));
        }
    }

    private void poll(LeaderOnlyMethod method, SpringTasks tasks) {
        ExtraRuns extraRuns = method.extraRuns();
        boolean isCancelled = tasks.areCancelled();
        // A cancelled method with slots or a lock keeps its poll, because the application may schedule it again.
        if (extraRuns != null && method.exclusiveCalls() == null && (isCancelled || extraRuns.isSettled())) {
            method.cancelCatchUpTask(false);
        } else if (!isCancelled && method.job() != null) {
            catchUp(method);
        } else if (!isCancelled) {
            retrySkippedCall(method, tasks);
        }
    }

    private void retrySkippedCall(LeaderOnlyMethod method, SpringTasks tasks) {
        ExclusiveCallRunner exclusive = method.exclusiveCalls();
        LeaderElection election = findGroup(method).election();
        if (election == null || findGroup(method).runningWork().isPaused()) {
            return;
        }
        BooleanSupplier needsRetry = () -> exclusive != null && exclusive.needsRetry();
        if (method.extraRuns() != null) {
            method.extraRuns()
                    .runIfDue(election, needsRetry, method::retrySchedulerCall, () -> tasks.restartDelays(scheduler()));
        } else if (needsRetry.getAsBoolean()) {
            method.retrySchedulerCall();
        }
    }

    private void catchUp(LeaderOnlyMethod method) {
        runDueSlots(method);
        method.reporter().restoreLastOutcome();
        method.drainFailures().forEach(method.reporter()::passToErrorHandler);
    }

    /**
     * Handles a call from the scheduler by performing the runs that are due. Every failure must reach the scheduler's
     * error handler. This method throws the last one, as an ordinary scheduled method would, and passes earlier ones to
     * the handler directly. If an outer AOP advice could catch the exception, it throws nothing and passes them all
     * directly.
     */
    private void runForScheduler(LeaderOnlyMethod method) throws Throwable {
        runDueSlots(method);
        SpringRunReporter reports = method.reporter();
        if (reports == null) {
            return;
        }
        List<Throwable> failures = method.drainFailures();
        Throwable last =
                failures.isEmpty() || !method.isOutermostAdvice() ? null : failures.remove(failures.size() - 1);
        failures.forEach(reports::passToErrorHandler);
        if (last != null) {
            throw last;
        }
        reports.restoreFailureAfterThisCall();
    }

    private int runDueSlots(LeaderOnlyMethod method) {
        ScheduledJob job = method.job();
        RunningWork work = findGroup(method).runningWork();
        LeaderElection election = findGroup(method).election();
        if (job == null || election == null || !work.tryBeginWork(method.name())) {
            return 0;
        }
        try {
            return job.runDue(election);
        } finally {
            work.endWork();
        }
    }

    /** Handles a call from outside the bean, by the scheduler or the application. */
    @Nullable
    Object handleCall(MethodInvocation invocation) throws Throwable {
        LeaderOnlyMethod method = findMethod(invocation);
        if (method != null && method.isCalledByJob()) {
            return method.proceedForJob(invocation);
        }
        RunningWork work = findGroup(method).runningWork();
        if (method != null && method.job() != null && !work.hasWorkOnCurrentThread() && method.isCalledByScheduler()) {
            runForScheduler(method);
            return null;
        }
        ExtraRuns extraRuns = method != null && method.isCalledByScheduler() ? method.extraRuns() : null;
        if (extraRuns == null) {
            runOrSkip(method, invocation, work);
        } else if (extraRuns.tryBeginSchedulerCall()) {
            try {
                runOrSkip(method, invocation, work);
            } finally {
                extraRuns.endSchedulerCall();
            }
        }
        return null;
    }

    private void runOrSkip(@Nullable LeaderOnlyMethod method, MethodInvocation invocation, RunningWork work)
            throws Throwable {
        String name = method == null ? LeaderOnlyMethod.defaultName(invocation.getMethod()) : method.name();
        if (!work.tryBeginWork(name)) {
            LOG.info("{} is skipped, because this node is about to give up leadership", name);
            return;
        }
        Instant slot = CurrentSlot.get().orElse(null);
        if (method != null) {
            method.beginCall();
        }
        try {
            if (method != null && method.job() != null) {
                CurrentJobContext.setSlot(null);
            }
            boolean ran = runIfLeader(name, method, invocation);
            if (!ran && (method == null || !SpringSchedule.isRecurring(method.method()))) {
                warnIfNoLeader(name, findGroup(method).election());
            }
            if (!ran && !skipped.contains(name) && (method == null || !method.isCalledByScheduler())) {
                skipped.add(name);
                LOG.info(
                        "{} was called and did nothing, because this node is not the leader. Further such calls"
                                + " are not logged. In tests, give the application a FakeElection",
                        name);
            }
        } finally {
            if (method != null) {
                method.endCall();
            }
            CurrentJobContext.setSlot(slot);
            work.endWork();
        }
    }

    /** Warns if a call was skipped while there is no leader, because then no node does its work. */
    private void warnIfNoLeader(String name, @Nullable LeaderElection election) {
        Leadership known = election == null ? null : election.leadership();
        // leadership() returns null if the election is a mock.
        if (known != null && known.leader().isEmpty()) {
            LOG.warn(
                    "{} was called and did not run, because there is no leader at the moment. This is always"
                            + " so during startup: for work at that time, listen to LeadershipEvent.Elected",
                    name);
        }
    }

    private boolean runIfLeader(String name, @Nullable LeaderOnlyMethod method, MethodInvocation invocation)
            throws Throwable {
        JobGroup group = findGroup(method);
        LeaderElection election = group.election();
        if (election == null) {
            return false;
        }
        Throwable[] thrown = new Throwable[1];
        boolean[] ran = new boolean[1];
        Runnable call = () -> ran[0] = election.tryAsLeader(token -> {
            long outerToken = CurrentJobContext.swapToken(token);
            long start = System.nanoTime();
            boolean repeatsWithoutSlots =
                    method != null && method.job() == null && SpringSchedule.isRecurring(method.method());
            Runnable endWatch = repeatsWithoutSlots ? method.longRuns().begin(name) : () -> {};
            try {
                if (method == null) {
                    invocation.proceed();
                } else {
                    method.runWithoutSlot(invocation);
                }
            } catch (Throwable e) {
                thrown[0] = e;
            }
            endWatch.run();
            CurrentJobContext.swapToken(outerToken);
            Duration time = Duration.ofNanos(System.nanoTime() - start);
            listener.ran(name, Instant.now(), time, thrown[0]);
        });
        ExclusiveCallRunner exclusive = method == null ? null : method.exclusiveCalls();
        if (exclusive != null && method.isCalledByScheduler()) {
            exclusive.runUnderLock(() -> !group.runningWork().isPaused() && election.isLeader(), call);
        } else {
            call.run();
        }
        if (thrown[0] != null) {
            throw thrown[0];
        }
        return ran[0];
    }

    private @Nullable LeaderOnlyMethod findMethod(MethodInvocation invocation) {
        Object target = invocation.getThis();
        if (target != null) {
            Method called = AopUtils.getMostSpecificMethod(invocation.getMethod(), target.getClass());
            for (LeaderOnlyMethod method : methods) {
                if (method.target() == target && method.method().equals(called)) {
                    return method;
                }
            }
        }
        return null;
    }

    /** Returns the methods that run at fixed times, and so have a {@link ScheduledJob}. */
    public List<LeaderOnlyMethod> jobs() {
        return methods.stream().filter(method -> method.job() != null).toList();
    }

    /** Returns the methods with a schedule that follow the application's own election. */
    List<LeaderOnlyMethod> mainGroupMethods() {
        return methods.stream().filter(method -> method.group() == mainGroup()).toList();
    }

    @Nullable
    SlotStore findStore() {
        return factory.getOrCreateSharedStore();
    }

    /** Describes the runs of methods without slots that have outlasted their silence limit on this instance. */
    public List<String> describeLongRuns() {
        return methods.stream()
                .flatMap(method -> method.longRuns().describeLongRuns(method.name()))
                .toList();
    }

    /** Returns Spring's scheduler, or null if the application does not schedule. */
    @Nullable
    public TaskScheduler scheduler() {
        ScheduledTaskRegistrar registrar = scheduler;
        return registrar == null ? null : registrar.getScheduler();
    }

    @Override
    public void start() {
        mainGroup().runningWork().resume();
        groups.start(this::warnOfUnscheduledJobs);
        running = true;
    }

    /**
     * Stops new work from starting, and blocks until running work has ended. The asynchronous {@code stop(Runnable)} is
     * not used, because Spring waits for it only until its own timeout, and then stops the election.
     */
    @Override
    public void stop() {
        long began = System.nanoTime();
        mainGroup().runningWork().pause();
        groups.beginStop();
        mainGroup().awaitBeforeShutdown(stopTimeout);
        groups.endStop(began);
        running = false;
    }

    /** Warns of the jobs that this instance leads but does not schedule. Called when it is elected in the group. */
    public void warnOfUnscheduledJobs(JobGroup group) {
        List<String> names = methods.stream()
                .filter(method -> !method.isScheduled() && findGroup(method) == group)
                .map(LeaderOnlyMethod::name)
                .toList();
        if (!names.isEmpty()) {
            LOG.warn(
                    "{} now run nowhere, because this instance is the leader and their scheduling is switched off"
                            + " here. {}",
                    names,
                    group == mainGroup()
                            ? "It gives the leadership to an instance that schedules more of the jobs, if one runs and"
                                    + " they share a store for jobs"
                            : "If other instances should run them, put them in a group of their own");
        }
    }

    /** Warns of jobs that are still running when leadership has ended. */
    public void warnOfRunningJobs(RevokeReason reason) {
        List<String> names = runningMethodNames();
        if (!names.isEmpty() && reason != RevokeReason.RENEWED) {
            LOG.warn(
                    "leadership was lost while {} is running, so the next leader may start it again before this"
                            + " run ends. If the job has a lock in the database or in Kubernetes, that prevents a"
                            + " second run only while this node keeps renewing the lock",
                    String.join(", ", names));
        }
    }

    /** Returns the names of the main group's scheduled methods that are running on this node now. */
    public List<String> runningMethodNames() {
        return methods.stream()
                .filter(method -> method.isRunning() && findGroup(method) == mainGroup())
                .map(LeaderOnlyMethod::name)
                .toList();
    }

    @Override
    public void destroy() {
        methods.forEach(method -> method.cancelCatchUpTask(true));
        groups.close();
    }

    @Override
    public boolean isRunning() {
        return running;
    }

    /** Returns a phase just above the election's, so that jobs stop before the election does. */
    @Override
    public int getPhase() {
        return ElectionLifecycle.PHASE + 1;
    }
}
