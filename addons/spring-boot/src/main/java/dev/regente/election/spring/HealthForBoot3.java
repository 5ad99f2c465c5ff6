package dev.regente.election.spring;

import dev.regente.election.LeaderElection;
import dev.regente.election.spring.internal.components.LeaderOnlyComponents;
import dev.regente.election.spring.internal.fence.FenceWaits;
import dev.regente.election.spring.internal.jobs.LeaderOnlyJobs;
import dev.regente.election.spring.internal.node.ElectedListenerFailures;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.health.Health;
import org.springframework.boot.actuate.health.HealthIndicator;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;

/**
 * Creates the health indicators {@code electionLive}, {@code electionReady} and {@code electionJobs} on Spring Boot 3.
 * Spring Boot 4 has its health types in another package, and so needs a separate auto-configuration.
 */
@AutoConfiguration(after = {ElectionAutoConfiguration.class, LeaderOnlyConfiguration.class})
@ConditionalOnClass(name = "org.springframework.boot.actuate.health.HealthIndicator")
public class HealthForBoot3 {

    @Bean
    HealthIndicator electionLiveHealthIndicator(
            ObjectProvider<LeaderElection> election,
            LeaderOnlyJobs jobs,
            ObjectProvider<LeaderOnlyComponents> components) {
        return () ->
                toHealth(ElectionHealth.checkLiveness(election, jobs).withStuckComponents(components.getIfAvailable()));
    }

    @Bean
    HealthIndicator electionReadyHealthIndicator(ObjectProvider<LeaderElection> election) {
        return () -> toHealth(ElectionHealth.checkReadiness(election));
    }

    @Bean
    HealthIndicator electionJobsHealthIndicator(
            LeaderOnlyJobs jobs,
            ObjectProvider<LeaderOnlyComponents> components,
            ObjectProvider<FenceWaits> waits,
            ObjectProvider<ElectedListenerFailures> listeners) {
        return () -> toHealth(ElectionHealth.checkJobs(jobs)
                .withFailedComponents(components.getIfAvailable())
                .withFailedListener(listeners.getIfAvailable())
                .withBlockedFences(waits.getIfAvailable()));
    }

    private static Health toHealth(ElectionHealth state) {
        Health.Builder health = Health.up();
        state.downReason().ifPresent(why -> health.down().withDetail("reason", why));
        return health.withDetails(state.details()).build();
    }
}
