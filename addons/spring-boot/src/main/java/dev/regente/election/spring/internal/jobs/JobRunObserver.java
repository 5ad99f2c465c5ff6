package dev.regente.election.spring.internal.jobs;

import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import java.lang.reflect.Method;
import java.util.concurrent.Callable;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;
import org.springframework.scheduling.support.DefaultScheduledTaskObservationConvention;
import org.springframework.scheduling.support.ScheduledTaskObservationContext;
import org.springframework.scheduling.support.ScheduledTaskObservationDocumentation;

/**
 * Records Spring's observation {@code tasks.scheduled.execution}, the source of metrics and traces, once for each
 * actual run of a leader-only job. Spring itself would record it for each call by the scheduler, even on a follower,
 * where the call does nothing.
 */
final class JobRunObserver {
    private JobRunObserver() {}

    /** Marks the observation of an actual run, to distinguish it from that of a scheduler's call. */
    private static final class RunContext extends ScheduledTaskObservationContext {
        RunContext(LeaderOnlyMethod method) {
            super(method.target(), method.method());
        }
    }

    /**
     * Suppresses the observations of the scheduler's own calls of jobs. Each call would otherwise count as a successful
     * run, even on a follower.
     */
    static void suppressSchedulerObservations(
            ScheduledTaskRegistrar registrar, BeanFactory beans, BiPredicate<Class<?>, Method> isJob) {
        // Fall back to the bean, because Spring Boot may not have passed its registry to the registrar yet.
        ObservationRegistry registry = registrar.getObservationRegistry() != null
                ? registrar.getObservationRegistry()
                : beans.getBeanProvider(ObservationRegistry.class).getIfUnique();
        if (registry != null && !registry.equals(ObservationRegistry.NOOP)) {
            registry.observationConfig()
                    .observationPredicate((name, context) -> !(context instanceof ScheduledTaskObservationContext task)
                            || context instanceof RunContext
                            || !isJob.test(task.getTargetClass(), task.getMethod()));
        }
    }

    static @Nullable Object runAndObserve(ScheduledTaskRegistrar registrar, LeaderOnlyMethod method, Callable<?> work)
            throws Exception {
        RunContext context = new RunContext(method);
        Observation observation = ScheduledTaskObservationDocumentation.TASKS_SCHEDULED_EXECUTION.observation(
                null,
                new DefaultScheduledTaskObservationConvention(),
                () -> context,
                registrar.getObservationRegistry());
        return observation.<Object, Exception>observeChecked(() -> {
            Object result = work.call();
            context.setComplete(true);
            return result;
        });
    }
}
