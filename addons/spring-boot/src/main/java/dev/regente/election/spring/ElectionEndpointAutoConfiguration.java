package dev.regente.election.spring;

import dev.regente.election.LeaderElection;
import dev.regente.election.observe.QueuedLog;
import dev.regente.election.spring.internal.jobs.LeaderOnlyJobs;
import java.util.List;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.actuate.endpoint.OperationType;
import org.springframework.boot.actuate.endpoint.web.WebEndpointsSupplier;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;

/** Creates the actuator's endpoint {@code election} if the application exposes it. */
@AutoConfiguration(after = LeaderOnlyConfiguration.class)
@ConditionalOnClass(
        name = "org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint")
@ConditionalOnAvailableEndpoint(endpoint = ElectionEndpoint.class)
public class ElectionEndpointAutoConfiguration {
    private static final QueuedLog LOG = QueuedLog.of(ElectionEndpointAutoConfiguration.class);
    private static final List<String> SECURITY_BEANS = List.of(
            "springSecurityFilterChain",
            "org.springframework.security.config.annotation.web.reactive.WebFluxSecurityConfiguration");

    @Bean
    ElectionEndpoint regenteEndpoint(ObjectProvider<LeaderElection> elections, LeaderOnlyJobs jobs) {
        return new ElectionEndpoint(elections, jobs);
    }

    /**
     * Warns if the endpoint's write operations are exposed over HTTP. It asks the actuator which operations are
     * exposed, because the properties that control access differ between versions of Spring Boot.
     */
    @Bean
    SmartInitializingSingleton regenteEndpointWarning(
            ObjectProvider<WebEndpointsSupplier> web, ApplicationContext context) {
        return () -> {
            boolean isWritable = web.stream()
                    .flatMap(supplier -> supplier.getEndpoints().stream())
                    .filter(endpoint -> endpoint.getEndpointId().toString().equals("election"))
                    .flatMap(endpoint -> endpoint.getOperations().stream())
                    .anyMatch(operation -> operation.getType() == OperationType.WRITE);
            String text =
                    "anyone who reaches the actuator's endpoint 'election' can run jobs and transfer the leadership: set"
                            + " management.endpoint.election.access=read-only (Spring Boot 3.4 and later), or protect it with Spring Security";
            if (isWritable && SECURITY_BEANS.stream().anyMatch(context::containsBean)) {
                LOG.info("unless your Spring Security rules protect that endpoint, {}", text);
            } else if (isWritable) {
                LOG.warn(text);
            }
        };
    }
}
