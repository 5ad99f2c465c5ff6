package dev.regente.election.spring.internal.jobs;

import dev.regente.election.schedule.Schedule;
import java.lang.reflect.Method;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.scheduling.Trigger;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.scheduling.annotation.Schedules;
import org.springframework.scheduling.config.CronTask;
import org.springframework.scheduling.config.FixedRateTask;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;
import org.springframework.scheduling.support.CronTrigger;
import org.springframework.scheduling.support.SimpleTriggerContext;
import org.springframework.util.StringUtils;
import org.springframework.util.StringValueResolver;

/**
 * The {@link Scheduled} annotations of a method, parsed by Spring itself.
 *
 * @param slots the schedules with fixed times: {@code cron} and {@code fixedRate}
 * @param initialDelay the initial delay that these schedules share
 * @param hasOtherSchedules whether there are also schedules without fixed times, such as {@code fixedDelay}, or with
 *     another initial delay
 * @param repeatDelays the delays of the schedules with {@code fixedDelay}
 */
public record SpringSchedule(
        List<Schedule> slots, Duration initialDelay, boolean hasOtherSchedules, List<Duration> repeatDelays) {

    static Set<Scheduled> findAnnotations(Method method) {
        return AnnotatedElementUtils.getMergedRepeatableAnnotations(method, Scheduled.class, Schedules.class);
    }

    /** Returns whether the method has a recurring schedule, as opposed to a one-time task. */
    public static boolean isRecurring(Method method) {
        return findAnnotations(method).stream()
                .anyMatch(each -> each.fixedDelay() >= 0
                        || each.fixedRate() >= 0
                        || !(each.cron() + each.fixedDelayString() + each.fixedRateString()).isEmpty());
    }

    /** Reads the schedules of a method. If a schedule is invalid, Spring's own exception is thrown. */
    public static SpringSchedule of(Method method, Object bean, StringValueResolver properties) {
        List<Schedule> slots = new ArrayList<>();
        Set<Duration> delays = new HashSet<>();
        List<Duration> repeatDelays = new ArrayList<>();
        boolean others = false;
        for (Scheduled annotation : findAnnotations(method)) {
            ScheduledTaskRegistrar tasks = new ScheduledTaskRegistrar();
            Parser parser = new Parser(tasks);
            parser.setEmbeddedValueResolver(properties);
            parser.processScheduled(annotation, method, bean);
            if (!tasks.getCronTaskList().isEmpty()) {
                CronTask task = tasks.getCronTaskList().get(0);
                String zone = properties.resolveStringValue(annotation.zone());
                slots.add(
                        StringUtils.hasText(zone)
                                ? toSchedule(task.getTrigger())
                                : new CronInDefaultZone(task.getExpression(), toSchedule(task.getTrigger())));
                delays.add(Duration.ZERO);
            } else if (!tasks.getFixedRateTaskList().isEmpty()) {
                FixedRateTask task =
                        (FixedRateTask) tasks.getFixedRateTaskList().get(0);
                slots.add(Schedule.every(task.getIntervalDuration()));
                delays.add(task.getInitialDelayDuration());
            } else {
                // A disabled cron expression ("-") creates no task, and does not count as a schedule.
                others |= tasks.hasTasks();
                tasks.getFixedDelayTaskList().forEach(task -> repeatDelays.add(task.getIntervalDuration()));
            }
        }
        Duration delay = delays.isEmpty() ? Duration.ZERO : delays.iterator().next();
        return new SpringSchedule(slots, delay, others || delays.size() > 1, repeatDelays);
    }

    private static Schedule toSchedule(Trigger trigger) {
        return after -> trigger.nextExecution(new SimpleTriggerContext(after, after, after));
    }

    /** Returns the union of all schedules with fixed times. */
    public Schedule combinedSchedule() {
        return slots.size() == 1 ? slots.get(0) : new CombinedSchedule(slots);
    }

    /** A cron schedule whose annotation names no time zone, so that the caller may choose the zone. */
    private record CronInDefaultZone(String expression, Schedule slots) implements Schedule {
        @Override
        public @Nullable Instant next(Instant after) {
            return slots.next(after);
        }

        @Override
        public Schedule inDefaultZone(ZoneId zone) {
            return toSchedule(new CronTrigger(expression, zone));
        }
    }

    /** A schedule that is due whenever any of its parts is due. */
    private record CombinedSchedule(List<Schedule> parts) implements Schedule {
        @Override
        public @Nullable Instant next(Instant after) {
            return parts.stream()
                    .map(part -> part.next(after))
                    .filter(Objects::nonNull)
                    .min(Instant::compareTo)
                    .orElse(null);
        }

        @Override
        public Schedule inDefaultZone(ZoneId zone) {
            return new CombinedSchedule(
                    parts.stream().map(part -> part.inDefaultZone(zone)).toList());
        }
    }

    /**
     * Exposes Spring's parser of {@code @Scheduled}. It adds the parsed tasks to a registrar, and never schedules them.
     */
    private static final class Parser extends ScheduledAnnotationBeanPostProcessor {
        Parser(ScheduledTaskRegistrar tasks) {
            super(tasks);
        }

        @Override
        protected void processScheduled(Scheduled annotation, Method method, Object bean) {
            super.processScheduled(annotation, method, bean);
        }
    }
}
