package dev.regente.election.spring;

import dev.regente.election.HandOffResult;
import dev.regente.election.Lead;
import dev.regente.election.LeaderElection;
import dev.regente.election.Leadership;
import dev.regente.election.RevokeReason;
import dev.regente.election.schedule.JobListener;
import dev.regente.election.schedule.ScheduledJob;
import java.lang.reflect.Method;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.context.SmartLifecycle;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;

/**
 * Runs the {@link LeaderOnly} methods. Before the application stops or gives up the lead, it lets none begin, and keeps the lead until
 * those that run have ended.
 */
final class LeaderOnlyJobs implements SmartInitializingSingleton, SmartLifecycle, DisposableBean {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderOnly.class);
    /** Work that ends in this time is not worth a line in the log. */
    private static final Duration SHORT = Duration.ofMillis(200);

    private final ObjectProvider<LeaderElection> election;
    private final JobListener listener;
    private final JobFactory factory;
    private final BooleanSupplier isScheduling;
    private final Duration stopTimeout;
    private final RunningWork work = new RunningWork();
    private final List<LeaderOnlyMethod> methods = new CopyOnWriteArrayList<>();
    /** The methods of which the log has said that they do nothing on this node. */
    private final Set<String> skipped = ConcurrentHashMap.newKeySet();

    private volatile boolean isUsed;
    private volatile boolean initialized;
    private volatile boolean running;
    private volatile @Nullable ScheduledTaskRegistrar scheduler;

    LeaderOnlyJobs(
            ObjectProvider<LeaderElection> election,
            JobListener listener,
            JobFactory factory,
            BooleanSupplier isScheduling,
            Duration stopTimeout) {
        this.election = election;
        this.listener = listener;
        this.factory = factory;
        this.isScheduling = isScheduling;
        this.stopTimeout = stopTimeout;
    }

    /** Adds the methods of a bean. Those without a schedule need no entry, and a bean without any comes with an empty list. */
    void add(List<LeaderOnlyMethod> scheduled) {
        methods.addAll(scheduled);
        isUsed = true;
        if (initialized) {
            // a bean that is created when it is first used
            prepare(scheduled);
        }
    }

    /** Forgets the methods of a bean that is destroyed. */
    void remove(Object bean) {
        methods.stream().filter(method -> method.target() == bean).forEach(LeaderOnlyMethod::cancel);
        methods.removeIf(method -> method.target() == bean);
    }

    /** Called when all beans exist. Fails without an election, because the methods would then run on all nodes. */
    @Override
    public void afterSingletonsInstantiated() {
        initialized = true;
        if (isUsed) {
            prepare(List.copyOf(methods));
        }
        if (!methods.isEmpty() && !isScheduling.getAsBoolean()) {
            LOG.warn(
                    "{} have a schedule, and nothing calls them: add @EnableScheduling to the application",
                    methods.stream().map(LeaderOnlyMethod::name).toList());
        }
    }

    private void prepare(Collection<LeaderOnlyMethod> added) {
        if (election.getIfAvailable() == null) {
            throw new SettingException(
                    "there are @LeaderOnly methods and no election",
                    "set regente.database=true or regente.peers, or give a LeaderElection bean, such as a FakeElection in tests");
        }
        factory.createJobs(added, methods, work::isPaused);
        for (LeaderOnlyMethod method : added) {
            if (method.job() != null) {
                method.job().listener(listener);
                schedule(method);
            }
        }
    }

    /** Called by Spring when it begins to schedule. */
    void startSchedule(ScheduledTaskRegistrar registrar) {
        scheduler = registrar;
        methods.forEach(this::schedule);
    }

    private void schedule(LeaderOnlyMethod method) {
        ScheduledTaskRegistrar registrar = scheduler;
        if (registrar != null && method.job() != null) {
            method.setCheck(new MissedSlots(method, () -> runDue(method)).schedule(registrar));
        }
    }

    private int runDue(LeaderOnlyMethod method) {
        ScheduledJob job = method.job();
        if (job == null || !work.begin(method.name())) {
            return 0;
        }
        try {
            return job.runDue(election.getObject());
        } finally {
            work.end();
        }
    }

    /** Handles a call from outside the bean, by the scheduler or the application. */
    @Nullable
    Object call(MethodInvocation invocation) throws Throwable {
        LeaderOnlyMethod method = find(invocation);
        if (method != null && method.isCalledByJob()) {
            return invocation.proceed();
        }
        if (method != null && method.job() != null && !work.isOnThisThread() && method.isCalledByScheduler()) {
            runDue(method);
            return null;
        }
        String name = method == null ? LeaderOnlyMethod.defaultName(invocation.getMethod()) : method.name();
        if (!work.begin(name)) {
            LOG.info("{} does not begin, because this node is about to give up the lead", name);
            return null;
        }
        Instant slot = CurrentSlot.get().orElse(null);
        if (method != null) {
            method.beginCall();
        }
        try {
            if (method != null && method.job() != null) {
                CurrentSlot.clear();
            }
            boolean ran = runIfLeader(name, method, invocation);
            if (!ran && (method == null || !SpringSchedule.repeats(method.method()))) {
                warnWithoutLeader(name);
            }
            if (!ran && !skipped.contains(name) && (method == null || !method.isCalledByScheduler())) {
                skipped.add(name);
                LOG.info(
                        "{} was called and did nothing, because this node does not lead; further such calls are not logged."
                                + " In tests, give the application a FakeElection",
                        name);
            }
        } finally {
            if (method != null) {
                method.endCall();
            }
            CurrentSlot.restore(slot);
            work.end();
        }
        return null;
    }

    /** Logs that no node does the work of a call. */
    private void warnWithoutLeader(String name) {
        Leadership known = election.getObject().leadership();
        // a mock returns null
        if (known != null && known.leader().isEmpty()) {
            LOG.warn(
                    "{} was called and did not run, because no node leads now. An application that starts has no leader yet:"
                            + " for work at that time, listen to LeadershipEvent.Elected",
                    name);
        }
    }

    private boolean runIfLeader(String name, @Nullable LeaderOnlyMethod method, MethodInvocation invocation)
            throws Throwable {
        Throwable[] thrown = new Throwable[1];
        boolean[] ran = new boolean[1];
        Runnable call = () -> ran[0] = election.getObject().tryAsLeader(token -> {
            long start = System.nanoTime();
            try {
                invocation.proceed();
            } catch (Throwable e) {
                thrown[0] = e;
            }
            Duration time = Duration.ofNanos(System.nanoTime() - start);
            listener.ran(name, Instant.now(), time, thrown[0]);
        });
        ExclusiveCalls exclusive = method == null ? null : method.exclusiveCalls();
        if (exclusive != null && method.isCalledByScheduler()) {
            exclusive.run(() -> !work.isPaused() && election.getObject().isLeader(), call);
        } else {
            call.run();
        }
        if (thrown[0] != null) {
            throw thrown[0];
        }
        return ran[0];
    }

    private @Nullable LeaderOnlyMethod find(MethodInvocation invocation) {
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

    /** Returns the methods that have a job. */
    List<LeaderOnlyMethod> jobs() {
        return methods.stream().filter(method -> method.job() != null).toList();
    }

    /** Returns Spring's scheduler, or null if the application does not schedule. */
    @Nullable
    TaskScheduler scheduler() {
        ScheduledTaskRegistrar registrar = scheduler;
        return registrar == null ? null : registrar.getScheduler();
    }

    @Override
    public void start() {
        work.start();
        running = true;
    }

    /**
     * Blocks until running work has ended. The asynchronous variant is of no use: Spring waits for it only for a time of its own, and
     * then goes on to stop the election.
     */
    @Override
    public void stop() {
        work.stop();
        awaitEndOrWarn();
        running = false;
    }

    /** Blocks until running work has ended, and lets none begin in this lead, which this node then gives up. */
    void endWith(Lead lead) {
        work.endWith(lead);
        awaitEndOrWarn();
    }

    /** Logs which jobs still run although the lead has ended. */
    void leadEnded(RevokeReason reason) {
        List<String> names = running();
        if (!names.isEmpty() && reason != RevokeReason.RENEWED) {
            LOG.warn(
                    "lead lost while {} runs: the next leader may run it again before this run ends, if this node falls"
                            + " silent or the run is not in the store",
                    String.join(", ", names));
        }
    }

    /** Returns the names of the scheduled methods that run on this node. */
    List<String> running() {
        return methods.stream()
                .filter(LeaderOnlyMethod::isRunning)
                .map(LeaderOnlyMethod::name)
                .toList();
    }

    private void awaitEndOrWarn() {
        List<String> names = awaitEnd();
        if (!names.isEmpty()) {
            LOG.error(
                    "gives up the lead after {} s although this still runs, and another node may begin the same: {}."
                            + " regente.stop-timeout sets a longer time",
                    stopTimeout.toSeconds(),
                    names);
        }
    }

    /** Waits until running work has ended, for at most the time of a stop. Returns the names of what still runs. */
    private List<String> awaitEnd() {
        // most work that runs is a job that finds no slot to run
        work.awaitEnd(stopTimeout.compareTo(SHORT) < 0 ? stopTimeout : SHORT);
        List<String> names = work.names();
        if (!names.isEmpty()) {
            LOG.info("keeps the lead until this has ended, for at most {} s: {}", stopTimeout.toSeconds(), names);
            work.awaitEnd(stopTimeout);
            names = work.names();
        }
        return names;
    }

    /**
     * Lets no work begin, blocks until running work has ended, and then hands over the lead. Work may begin again when the election has
     * answered.
     *
     * @param handOff asks the election; not called if work still runs after the time of a stop
     * @return the answer of the election, or a refusal with the names of the work that runs
     */
    CompletableFuture<HandOffResult> handOver(Supplier<CompletableFuture<HandOffResult>> handOff) {
        work.beginHandOver();
        CompletableFuture<HandOffResult> answer;
        try {
            List<String> names = awaitEnd();
            answer = names.isEmpty()
                    ? handOff.get()
                    : CompletableFuture.completedFuture(new HandOffResult(
                            false,
                            null,
                            "this node keeps the lead, because this still runs after " + stopTimeout.toSeconds()
                                    + " s: " + names + ". Try again later, or set a longer regente.stop-timeout"));
        } catch (RuntimeException e) {
            answer = CompletableFuture.failedFuture(e);
        }
        return answer.whenComplete((result, failure) -> work.endHandOver());
    }

    /** Whether no work begins, because this node is about to give up the lead. */
    boolean isPaused() {
        return work.isPaused();
    }

    @Override
    public void destroy() {
        methods.forEach(LeaderOnlyMethod::cancel);
    }

    @Override
    public boolean isRunning() {
        return running;
    }

    /** Stops before the election. */
    @Override
    public int getPhase() {
        return ElectionLifecycle.PHASE + 1;
    }
}
