package dev.regente.election.spring;

import dev.regente.election.LeaderElection;
import dev.regente.election.schedule.JobListener;
import dev.regente.election.schedule.SlotStore;
import java.nio.file.Path;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableBeanFactory;
import org.springframework.beans.factory.config.EmbeddedValueResolver;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.scheduling.annotation.SchedulingConfigurer;

/** Creates the beans that intercept and schedule {@link LeaderOnly} methods. */
@AutoConfiguration(after = ElectionAutoConfiguration.class)
public class LeaderOnlyConfiguration {

    @Bean
    static LeaderOnlyJobs regenteJobs(
            ObjectProvider<LeaderElection> election,
            ObjectProvider<JobListener> listeners,
            ObjectProvider<SlotStore> store,
            ObjectProvider<DataSource> database,
            ObjectProvider<ScheduledAnnotationBeanPostProcessor> scheduling,
            ConfigurableBeanFactory beans,
            Environment environment) {
        return new LeaderOnlyJobs(
                election,
                new JobListeners(listeners),
                new JobFactory(
                        () -> slots(store, database, environment),
                        new EmbeddedValueResolver(beans),
                        new NodeSettings(environment).usesLeaseStore()),
                () -> scheduling.stream().findAny().isPresent(),
                // not from ElectionProperties, which exist only together with an election of the starter
                new NodeSettings(environment).stopTimeout());
    }

    private static @Nullable SlotStore slots(
            ObjectProvider<SlotStore> store, ObjectProvider<DataSource> database, Environment environment) {
        SlotStore own = store.getIfAvailable();
        NodeSettings settings = new NodeSettings(environment);
        Path directory = settings.slots();
        if (own != null) {
            return own;
        } else if (directory != null) {
            return SlotStore.inFiles(directory);
        } else if (settings.usesKubernetes()) {
            return new KubernetesSettings(environment).slots();
        }
        DataSource only = ApplicationDatabase.find(
                database,
                "the slots of scheduled @LeaderOnly methods need",
                "mark one as @Primary, set regente.slots, or give a SlotStore bean");
        return only == null ? null : new DatabaseSettings(environment).slots(only);
    }

    @Bean
    static LeaderOnlyPostProcessor regenteLeaderOnly(ObjectProvider<LeaderOnlyJobs> jobs) {
        return new LeaderOnlyPostProcessor(jobs);
    }

    /** Spring calls this only if the application schedules tasks. */
    @Bean
    SchedulingConfigurer regenteMissedSlots(LeaderOnlyJobs jobs) {
        return jobs::startSchedule;
    }
}
