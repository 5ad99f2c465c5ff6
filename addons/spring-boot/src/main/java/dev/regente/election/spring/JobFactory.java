package dev.regente.election.spring;

import dev.regente.election.observe.QueuedLog;
import dev.regente.election.schedule.JdbcSlots;
import dev.regente.election.schedule.JobLock;
import dev.regente.election.schedule.ScheduledJob;
import dev.regente.election.schedule.SlotStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.ConfigurableBeanFactory;
import org.springframework.beans.factory.config.EmbeddedValueResolver;
import org.springframework.boot.convert.DurationStyle;
import org.springframework.util.StringValueResolver;

/** Creates the jobs of {@link LeaderOnly} methods that have a schedule with fixed times, and gives each a name of its own. */
final class JobFactory {
    private static final QueuedLog LOG = QueuedLog.of(LeaderOnly.class);

    private final Supplier<@Nullable SlotStore> stores;
    private final ConfigurableBeanFactory beans;
    private final StringValueResolver properties;
    private final boolean usesDatabase;
    private final JobGroups groups;
    /** The names of jobs by method. */
    private final Map<String, String> names = new ConcurrentHashMap<>();
    /** The methods by the names of their jobs. */
    private final Map<String, String> owners = new ConcurrentHashMap<>();

    private volatile boolean isLate;
    private volatile @Nullable SlotStore sharedStore;

    /** @param usesDatabase whether the election needs the database anyway, so that methods without slots may need it too */
    JobFactory(
            Supplier<@Nullable SlotStore> stores,
            ConfigurableBeanFactory beans,
            boolean usesDatabase,
            JobGroups groups) {
        this.groups = groups;
        this.usesDatabase = usesDatabase;
        this.stores = stores;
        this.beans = beans;
        this.properties = new EmbeddedValueResolver(beans);
    }

    /**
     * Creates the jobs of these methods.
     *
     * @param all all methods of the application, for their names
     * @param isScheduling whether the application calls scheduled methods
     */
    void createJobs(Collection<LeaderOnlyMethod> added, Collection<LeaderOnlyMethod> all, boolean isScheduling) {
        Map<LeaderOnlyMethod, SpringSchedule> schedules = new HashMap<>();
        for (LeaderOnlyMethod method : added) {
            SpringSchedule schedule = SpringSchedule.of(method.method(), method.target(), properties);
            String group = properties.resolveStringValue(method.annotation().group());
            boolean isScheduled =
                    isScheduling && (schedule.hasOthers() || !schedule.slots().isEmpty());
            method.setGroup(groups.find(group == null ? "" : group, isScheduled));
            if (method.annotation().exactlyOnce() && schedule.hasOthers()) {
                throw ExactlyOnceRules.noSlots(method.name());
            } else if (schedule.slots().isEmpty()) {
                continue;
            }
            if (schedule.hasOthers()) {
                LOG.warn(
                        "{} runs on the node that leads at its time, and on none if the leader fails then: it has schedules with"
                                + " fixed times and others, such as fixedDelay or a different initialDelay. To have each slot run"
                                + " once, make two methods of it",
                        method.name());
            } else {
                schedules.put(method, schedule);
            }
        }
        SlotStore store = schedules.isEmpty() ? null : sharedStore();
        List<LeaderOnlyMethod> named = new ArrayList<>();
        schedules.keySet().forEach(method -> {
            if (store == null && !method.annotation().exactlyOnce()) {
                LOG.warn(
                        "{} runs on the node that leads at its time, and on none if the leader fails then: to have each slot run"
                                + " once, give the application a DataSource or set regente.slots",
                        method.name());
            } else {
                // a bean may be destroyed and created anew
                method.setName(names.computeIfAbsent(method.description(), any -> jobName(method, all)));
                named.add(method);
            }
        });
        Map<LeaderOnlyMethod, String> replaced =
                store instanceof JdbcSlots database ? SimilarNames.separate(named, all, database) : Map.of();
        named.forEach(method -> method.setJob(job(method, schedules.get(method), store)));
        // instances that do not have the similar job yet still use the shared rows
        replaced.forEach((method, name) -> method.job().renamedFrom(name));
        added.stream()
                .filter(method -> !schedules.containsKey(method) && (usesDatabase || method.group() != groups.main()))
                .forEach(this::keepCallsApart);
        isLate = true;
    }

    /** Returns the same store for all jobs, so that it knows which jobs this instance has. */
    private @Nullable SlotStore sharedStore() {
        if (sharedStore == null) {
            sharedStore = stores.get();
        }
        return sharedStore;
    }

    private void keepCallsApart(LeaderOnlyMethod method) {
        SlotStore store = stores.get();
        if (store != null) {
            String given = properties.resolveStringValue(method.annotation().name());
            JobLock lock = JobLock.of(given == null || given.isEmpty() ? nameWithBean(method) : shorten(given), store);
            setSilenceLimit(method, lock::silenceLimit);
            method.setExclusiveCalls(new ExclusiveCalls(method.name(), lock, store));
        }
    }

    private void setSilenceLimit(LeaderOnlyMethod method, Consumer<Duration> setting) {
        String limit = properties.resolveStringValue(method.annotation().silenceLimit());
        try {
            if (limit != null && !limit.isEmpty()) {
                setting.accept(DurationStyle.detectAndParse(limit));
            }
        } catch (IllegalArgumentException e) {
            throw new SettingException(
                    "the silenceLimit of " + method.description() + " is '" + limit + "'",
                    "give a positive duration, such as 30s or 2m");
        }
    }

    private ScheduledJob job(LeaderOnlyMethod method, SpringSchedule schedule, @Nullable SlotStore store) {
        LeaderOnly annotation = method.annotation();
        ScheduledJob job = annotation.exactlyOnce()
                ? ExactlyOnceRules.job(method, schedule.all(), store, beans)
                : ScheduledJob.of(
                        method.name(),
                        schedule.all(),
                        store,
                        (slot, token) ->
                                method.runSlot(slot, token, () -> method.callForJob(MethodInvocation::proceed)));
        if (method.isAsync()) {
            LOG.warn(
                    "{}: a slot counts as done when this method has begun, and a stop does not wait for its end, because it is"
                            + " @Async. Remove @Async: the scheduler has threads of its own",
                    method.name());
        }
        long created = System.nanoTime();
        long delay = TimeUnit.NANOSECONDS.convert(schedule.initialDelay());
        JobGroup group = method.group();
        job.runsWhile(() -> !group.work().isPaused() && System.nanoTime() - created >= delay);
        if (group != groups.main()) {
            job.takesOverWhenLate();
        }
        if (annotation.catchUp() != -1) {
            job.catchesUp(annotation.catchUp());
        }
        if (method.annotation().name().isEmpty()) {
            // a release may add or remove another bean with the same method, and so change the name
            boolean hasDefault = method.name().equals(method.defaultName());
            String former = hasDefault ? nameWithBean(method) : method.defaultName();
            if (!owners.containsKey(former)) {
                job.renamedFrom(former);
            }
        }
        job.failuresLoggedElsewhere(method::isReportedToSpring);
        setSilenceLimit(method, job::silenceLimit);
        return annotation.repeatInterrupted() ? job.repeatsInterrupted() : job;
    }

    /**
     * Returns the name of a job: that of its annotation, or {@code Class.method}. If several beans would have the same, it is {@code
     * bean.method}; so it is for a bean that is created when it is first used, since others may follow in any order.
     */
    private String jobName(LeaderOnlyMethod method, Collection<LeaderOnlyMethod> all) {
        String name = properties.resolveStringValue(method.annotation().name());
        if (name == null || name.isEmpty()) {
            boolean unique = !isLate
                    && all.stream().noneMatch(other -> !other.isSameAs(method) && hasSameDefault(other, method));
            name = unique ? shorten(method.defaultName()) : nameWithBean(method);
        }
        String owner = owners.putIfAbsent(name, method.description());
        if (owner != null && !owner.equals(method.description())) {
            throw new IllegalStateException("two jobs have the name '" + name + "': " + owner + " and "
                    + method.description()
                    + ". Slots are stored under this name: give each @LeaderOnly a name of its own");
        }
        return name;
    }

    private static String nameWithBean(LeaderOnlyMethod method) {
        return shorten(method.beanName() + "." + method.method().getName());
    }

    private static String shorten(String name) {
        return name.substring(Math.max(0, name.length() - SlotStore.LONGEST_NAME));
    }

    private static boolean hasSameDefault(LeaderOnlyMethod one, LeaderOnlyMethod other) {
        return one.annotation().name().isEmpty() && one.defaultName().equals(other.defaultName());
    }
}
