package dev.regente.election.spring;

import dev.regente.election.Election;
import dev.regente.election.micrometer.ElectionMeters;
import dev.regente.election.micrometer.JobMeters;
import dev.regente.election.spring.internal.config.NodeSettings;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;

/** Publishes the metrics of the election and of its jobs in the application's meter registry. */
@AutoConfiguration(
        before = ElectionAutoConfiguration.class,
        afterName = {
            // the registry's auto-configuration in Spring Boot 3
            "org.springframework.boot.actuate.autoconfigure.metrics.CompositeMeterRegistryAutoConfiguration",
            // the registry's auto-configuration in Spring Boot 4
            "org.springframework.boot.micrometer.metrics.autoconfigure.CompositeMeterRegistryAutoConfiguration"
        })
@ConditionalOnClass(MeterRegistry.class)
@ConditionalOnBean(MeterRegistry.class)
public class ElectionMetricsAutoConfiguration {

    @Bean
    ElectionMeters regenteMeters(MeterRegistry registry, Environment environment) {
        return new ElectionMeters(registry, createTags(environment));
    }

    @Bean
    JobMeters regenteJobMeters(MeterRegistry registry, Environment environment) {
        return new JobMeters(registry, createTags(environment));
    }

    private static Tags createTags(Environment environment) {
        NodeSettings settings = new NodeSettings(environment);
        Tags cluster = Tags.of("cluster", settings.clusterName());
        // With a lease store there is no node tag, because the node gets its number only when it starts.
        return settings.usesLeaseStore() ? cluster : cluster.and("node", settings.nodeNumber());
    }

    /** Registers the gauges of the election once all singleton beans exist. */
    @Bean
    SmartInitializingSingleton regenteGauges(ElectionMeters meters, ObjectProvider<Election> election) {
        return () -> election.stream()
                // Skip a mock in a test, whose name() returns null.
                .filter(each -> each.name() != null)
                .findFirst()
                .ifPresent(meters::watch);
    }
}
