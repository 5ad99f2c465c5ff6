package dev.regente.election.spring;

import dev.regente.election.LeaderElection;
import dev.regente.election.spring.internal.components.ComponentFinder;
import dev.regente.election.spring.internal.components.LeaderOnlyComponents;
import dev.regente.election.spring.internal.config.NodeSettings;
import dev.regente.election.spring.internal.jobs.LeaderOnlyJobs;
import java.time.Duration;
import java.util.List;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.SearchStrategy;
import org.springframework.boot.autoconfigure.context.LifecycleAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.support.DefaultLifecycleProcessor;
import org.springframework.core.env.Environment;

/**
 * Creates the beans that run <em>components</em> only while this node is the leader. Components are the beans that are
 * annotated with {@link LeaderOnly}, and the message listener containers that the property {@code regente.listeners}
 * names.
 */
@AutoConfiguration(after = LeaderOnlyConfiguration.class, before = LifecycleAutoConfiguration.class)
@ConditionalOnBean(LeaderOnlyJobs.class)
public class ComponentsAutoConfiguration {

    /** Replaces Spring Boot's lifecycle processor with one that does not start the {@link LeaderOnly} beans. */
    @Bean
    @ConditionalOnBean(annotation = LeaderOnly.class, search = SearchStrategy.CURRENT)
    @ConditionalOnMissingBean(name = "lifecycleProcessor", search = SearchStrategy.CURRENT)
    DefaultLifecycleProcessor lifecycleProcessor(ConfigurableListableBeanFactory beans, Environment environment) {
        DefaultLifecycleProcessor processor = new ComponentFinder.SkippingLifecycleProcessor(beans);
        processor.setTimeoutPerShutdownPhase(new NodeSettings(environment)
                .read("spring.lifecycle.timeout-per-shutdown-phase", Duration.class)
                .orElse(Duration.ofSeconds(30))
                .toMillis());
        return processor;
    }

    @Bean
    static ComponentFinder regenteComponentFinder(ConfigurableApplicationContext context) {
        List<String> ids = new NodeSettings(context.getEnvironment()).readList("regente.listeners");
        return new ComponentFinder(context, ids);
    }

    @Bean(LeaderOnlyComponents.BEAN_NAME)
    LeaderOnlyComponents regenteComponents(
            ComponentFinder finder,
            ObjectProvider<LeaderElection> election,
            LeaderOnlyJobs jobs,
            Environment environment) {
        return new LeaderOnlyComponents(
                finder, election, jobs.mainGroup(), new NodeSettings(environment).stopTimeout());
    }
}
