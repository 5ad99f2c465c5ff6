package dev.regente.election.spring.internal.jobs;

import dev.regente.election.Election;
import dev.regente.election.ElectionConfig;
import dev.regente.election.schedule.JdbcSlots;
import dev.regente.election.schedule.JobLock;
import dev.regente.election.schedule.ScheduledJob;
import dev.regente.election.schedule.SlotStore;
import dev.regente.election.spring.LeaderOnly;
import dev.regente.election.spring.internal.config.NodeSettings;
import dev.regente.election.spring.internal.config.SettingException;
import dev.regente.election.spring.internal.groups.JobGroup;
import dev.regente.election.spring.internal.groups.JobGroups;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.ConfigurableBeanFactory;
import org.springframework.beans.factory.config.EmbeddedValueResolver;
import org.springframework.boot.convert.DurationStyle;
import org.springframework.util.StringValueResolver;

/**
 * Creates a {@link ScheduledJob} with a unique name for each {@link LeaderOnly} method that is scheduled at fixed
 * times. Other scheduled methods get only a lock that keeps their runs on two nodes from overlapping, if a store is
 * available.
 */
public final class JobFactory {
    /** The prefix of the SQL states for a missing table or a missing privilege. */
    private static final String NO_ACCESS = "42";

    private final Supplier<@Nullable SlotStore> stores;
    private final ConfigurableBeanFactory beans;
    private final StringValueResolver properties;
    private final NodeSettings settings;
    private final JobGroups groups;
    /** The name of each job, by the description of its method. */
    private final Map<String, String> names = new ConcurrentHashMap<>();
    /** The description of each method, by the name of its job. */
    private final Map<String, String> owners = new ConcurrentHashMap<>();

    private volatile boolean hasCreatedStartupJobs;
    private volatile boolean hasLookedForLockTable;
    private volatile @Nullable SlotStore sharedStore;

    public JobFactory(
            Supplier<@Nullable SlotStore> stores,
            ConfigurableBeanFactory beans,
            NodeSettings settings,
            JobGroups groups) {
        this.groups = groups;
        this.settings = settings;
        this.stores = stores;
        this.beans = beans;
        this.properties = new EmbeddedValueResolver(beans);
    }

    /**
     * Creates the jobs of the methods in {@code added}.
     *
     * @param all all scheduled methods of the application, which are needed to choose unique names
     * @param isScheduling whether scheduling is enabled in the application
     */
    void createJobs(Collection<LeaderOnlyMethod> added, Collection<LeaderOnlyMethod> all, boolean isScheduling) {
        Map<LeaderOnlyMethod, SpringSchedule> schedules = new HashMap<>();
        for (LeaderOnlyMethod method : added) {
            SpringSchedule schedule = SpringSchedule.of(method.method(), method.target(), properties);
            String group = properties.resolveStringValue(method.annotation().group());
            boolean isScheduled = isScheduling
                    && (schedule.hasOtherSchedules() || !schedule.slots().isEmpty());
            method.setScheduled(isScheduled);
            method.setGroup(groups.getOrCreate(group == null ? "" : group, isScheduled));
            setSilenceLimit(method, method.longRuns()::setLimit);
            schedule.repeatDelays().stream()
                    .min(Duration::compareTo)
                    .map(delay -> new ExtraRuns(delay, System::nanoTime))
                    .ifPresent(method::setExtraRuns);
            if (method.annotation().exactlyOnce() && schedule.hasOtherSchedules()) {
                throw ExactlyOnceJobFactory.createNoFixedScheduleException(method.name());
            } else if (schedule.slots().isEmpty()) {
                continue;
            }
            if (schedule.hasOtherSchedules()) {
                refuseRunsWithoutSlots(
                        method,
                        "it mixes fixed times with other schedules, such as fixedDelay or a different initialDelay",
                        "split it into two methods");
            } else {
                schedules.put(method, schedule);
            }
        }
        SlotStore store = schedules.isEmpty() ? null : getOrCreateSharedStore();
        List<LeaderOnlyMethod> named = new ArrayList<>();
        schedules.keySet().forEach(method -> {
            if (store == null && !method.annotation().exactlyOnce()) {
                refuseRunsWithoutSlots(
                        method,
                        "there is no store to record its runs",
                        "give the application a DataSource or a SlotStore bean, or set regente.slots if all instances"
                                + " run on one machine. If the times of the runs do not matter, use fixedDelay");
            } else {
                // Reuse the earlier name if the bean was destroyed and has been created again.
                method.setName(names.computeIfAbsent(method.description(), any -> reserveName(method, all)));
                named.add(method);
            }
        });
        Map<LeaderOnlyMethod, String> replaced = store instanceof JdbcSlots database
                ? JobNameCollisions.renameCollisions(named, all, database)
                : Map.of();
        named.forEach(method -> method.setJob(createJob(method, schedules.get(method), store)));
        // Keep the former name of a job that was renamed because of a name collision. Instances that do not have the
        // colliding job yet still use that name.
        replaced.forEach((method, name) -> method.job().renamedFrom(name));
        // With a lease store the application depends on that store anyway, so the locks can be kept there.
        added.stream()
                .filter(method -> !schedules.containsKey(method)
                        && (settings.usesLeaseStore() || method.group() != groups.mainGroup()))
                .forEach(this::addLock);
        hasCreatedStartupJobs = true;
    }

    /** Fails startup unless the method is not scheduled here, or no other instance can lead. */
    private void refuseRunsWithoutSlots(LeaderOnlyMethod method, String cause, String remedy) {
        if (method.isScheduled()
                && findElectionConfig()
                        .filter(JobFactory::mayHaveOtherInstances)
                        .isPresent()) {
            throw new SettingException(
                    method.name() + " could miss or repeat a run when the leader changes, because " + cause, remedy);
        }
    }

    /** Returns the settings of the application's election, or empty if that is a fake or a mock. */
    private Optional<ElectionConfig> findElectionConfig() {
        return Optional.ofNullable(groups.mainGroup().election() instanceof Election real ? real.config() : null);
    }

    /** Returns false for a single peer, whose leadership cannot move. */
    static boolean mayHaveOtherInstances(ElectionConfig config) {
        return config.leaseStore() != null || config.addresses().size() > 1;
    }

    /** Returns the same store for all jobs, so that the store knows which jobs this instance has. */
    @Nullable
    SlotStore getOrCreateSharedStore() {
        if (sharedStore == null) {
            sharedStore = stores.get();
        }
        return sharedStore;
    }

    private void addLock(LeaderOnlyMethod method) {
        SlotStore store = stores.get();
        if (store != null && !lacksLockTable(method, store)) {
            String given = properties.resolveStringValue(method.annotation().name());
            JobLock lock = JobLock.of(
                    given == null || given.isEmpty() ? createBeanQualifiedName(method) : shortenToNameLimit(given),
                    store);
            setSilenceLimit(method, lock::silenceLimit);
            method.setExclusiveCalls(new ExclusiveCallRunner(method.name(), lock));
        }
    }

    /**
     * Returns whether the database denies the table of the locks to an application that has no other instances. One
     * that may have others fails to start. After any other error, the method waits for its lock.
     */
    private boolean lacksLockTable(LeaderOnlyMethod method, SlotStore store) {
        if (!method.isScheduled() || hasLookedForLockTable || !(store instanceof JdbcSlots database)) {
            return false;
        }
        try {
            database.read("regente-table-check");
        } catch (SQLException e) {
            if (String.valueOf(e.getSQLState()).startsWith(NO_ACCESS)) {
                if (findElectionConfig()
                        .filter(JobFactory::mayHaveOtherInstances)
                        .isPresent()) {
                    throw new SettingException(
                            method.name() + " could run on two instances at once, because the table of its lock cannot"
                                    + " be used: " + e.getMessage(),
                            "create the table regente_slots as in docs/reference/sql.md, and let the application read"
                                    + " and write its rows");
                }
                return true;
            }
        }
        hasLookedForLockTable = true;
        return false;
    }

    /**
     * Applies {@link LeaderOnly#silenceLimit}: how long the next run waits for an instance that has stopped sending
     * heartbeats.
     */
    private void setSilenceLimit(LeaderOnlyMethod method, Consumer<Duration> setting) {
        String limit = properties.resolveStringValue(method.annotation().silenceLimit());
        try {
            if (limit != null && !limit.isEmpty()) {
                setting.accept(DurationStyle.detectAndParse(limit));
            }
        } catch (IllegalArgumentException e) {
            throw new SettingException(
                    "the silenceLimit of " + method.description() + " is '" + limit
                            + "', which is not a valid duration",
                    "give a positive duration, such as 30s or 2m");
        }
    }

    private ScheduledJob createJob(LeaderOnlyMethod method, SpringSchedule schedule, @Nullable SlotStore store) {
        LeaderOnly annotation = method.annotation();
        ScheduledJob job = annotation.exactlyOnce()
                ? ExactlyOnceJobFactory.createJob(method, schedule.combinedSchedule(), store, beans)
                : ScheduledJob.of(
                        method.name(),
                        schedule.combinedSchedule(),
                        store,
                        (slot, token) ->
                                method.runSlot(slot, token, () -> method.invokeFromJob(MethodInvocation::proceed)));
        // The election of a group has another cluster name than its application.
        findElectionConfig().ifPresent(config -> job.ownedBy(settings.distinctName(config.cluster())));
        JobGroup group = method.group();
        RunCondition mayRun = new RunCondition(group, schedule.initialDelay());
        // A new job dates from its first poll, and the scheduler may be late with that. This poll runs nothing.
        job.runsWhile(() -> false).runDue(groups.mainGroup().election());
        job.awaitedElsewhere();
        job.runsWhile(mayRun);
        if (group != groups.mainGroup()) {
            job.takesOverWhenLate();
        }
        if (annotation.catchUp() != -1) {
            job.catchesUp(annotation.catchUp());
        }
        if (method.annotation().name().isEmpty()) {
            // A new release of the application may add or remove another bean with the same method, which changes the
            // job's name. So runs recorded under the other possible name count too.
            boolean hasDefault = method.name().equals(method.defaultName());
            String former = hasDefault ? createBeanQualifiedName(method) : method.defaultName();
            if (!owners.containsKey(former)) {
                job.renamedFrom(former);
            }
        }
        job.failuresLoggedElsewhere(method::isReportedToSpring);
        setSilenceLimit(method, job::silenceLimit);
        return annotation.repeatInterrupted() ? job.repeatsInterrupted() : job;
    }

    /**
     * Chooses and reserves the name of a job. That is the name in its annotation, or else {@code Class.method}. If
     * several beans would get the same default name, {@code bean.method} is used instead. Lazy beans always use {@code
     * bean.method}, because their names must not depend on the order in which they are created.
     */
    private String reserveName(LeaderOnlyMethod method, Collection<LeaderOnlyMethod> all) {
        String name = properties.resolveStringValue(method.annotation().name());
        if (name == null || name.isEmpty()) {
            boolean unique = !hasCreatedStartupJobs
                    && all.stream().noneMatch(other -> !other.isSameAs(method) && hasSameDefaultName(other, method));
            name = unique ? shortenToNameLimit(method.defaultName()) : createBeanQualifiedName(method);
        }
        String owner = owners.putIfAbsent(name, method.description());
        if (owner != null && !owner.equals(method.description())) {
            throw new IllegalStateException("two jobs have the name '" + name + "': " + owner + " and "
                    + method.description()
                    + ". Runs are recorded under this name, so give each @LeaderOnly a unique name");
        }
        return name;
    }

    private static String createBeanQualifiedName(LeaderOnlyMethod method) {
        return shortenToNameLimit(method.beanName() + "." + method.method().getName());
    }

    private static String shortenToNameLimit(String name) {
        return name.substring(Math.max(0, name.length() - SlotStore.LONGEST_NAME));
    }

    private static boolean hasSameDefaultName(LeaderOnlyMethod one, LeaderOnlyMethod other) {
        return one.annotation().name().isEmpty() && one.defaultName().equals(other.defaultName());
    }
}
