package dev.regente.election.spring;

import dev.regente.election.Election;
import dev.regente.election.HandOffResult;
import dev.regente.election.LeaderElection;
import dev.regente.election.schedule.JobListener;
import dev.regente.election.schedule.SlotStore;
import dev.regente.election.spring.internal.config.KubernetesStoreFactory;
import dev.regente.election.spring.internal.config.NodeSettings;
import dev.regente.election.spring.internal.database.ApplicationDatabase;
import dev.regente.election.spring.internal.database.DatabaseStoreFactory;
import dev.regente.election.spring.internal.groups.GroupNodeFactory;
import dev.regente.election.spring.internal.groups.JobGroup;
import dev.regente.election.spring.internal.groups.JobGroups;
import dev.regente.election.spring.internal.jobs.CompositeJobListener;
import dev.regente.election.spring.internal.jobs.JobFactory;
import dev.regente.election.spring.internal.jobs.LeaderOnlyJobs;
import dev.regente.election.spring.internal.jobs.LeaderOnlyPostProcessor;
import dev.regente.election.spring.internal.jobs.SchedulerCallDetector;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.scheduling.annotation.SchedulingConfigurer;

/** Creates the beans that intercept and schedule {@link LeaderOnly} methods. */
@AutoConfiguration(after = ElectionAutoConfiguration.class)
@Import(ApplicationDatabase.class)
public class LeaderOnlyConfiguration {

    @Bean
    static LeaderOnlyJobs regenteJobs(
            ObjectProvider<LeaderElection> election,
            ObjectProvider<JobListener> listeners,
            ObjectProvider<SlotStore> store,
            ApplicationDatabase database,
            ObjectProvider<ScheduledAnnotationBeanPostProcessor> scheduling,
            ObjectProvider<GroupNodeFactory> groupNodes,
            ConfigurableBeanFactory beans,
            Environment environment) {
        NodeSettings settings = new NodeSettings(environment);
        // ElectionProperties cannot be used here: that bean exists only if the starter creates the election.
        Duration stopTimeout = settings.stopTimeout();
        Supplier<@Nullable SlotStore> stores = () -> findSlotStore(store, database, environment);
        JobGroups groups = new JobGroups(
                new JobGroup(election::getIfAvailable, stopTimeout), groupNodes::getIfAvailable, stores, stopTimeout);
        return new LeaderOnlyJobs(
                groups,
                new CompositeJobListener(listeners),
                new JobFactory(stores, beans, settings, groups),
                scheduling,
                beans,
                stopTimeout);
    }

    /**
     * Returns the store that records the slots of jobs. It is the first of these that is available: the application's
     * own bean, the directory {@code regente.slots}, Kubernetes, and the application's database. Returns null if there
     * is none.
     */
    private static @Nullable SlotStore findSlotStore(
            ObjectProvider<SlotStore> store, ApplicationDatabase database, Environment environment) {
        SlotStore own = store.getIfAvailable();
        NodeSettings settings = new NodeSettings(environment);
        Path directory = settings.slotsDirectory();
        if (own != null) {
            return own;
        } else if (directory != null) {
            return SlotStore.inFiles(directory);
        } else if (settings.usesKubernetes()) {
            return new KubernetesStoreFactory(environment).createSlotStore();
        }
        DataSource only = database.findDataSource(
                "recording the runs of scheduled @LeaderOnly methods needs",
                "mark one as @Primary, set regente.slots, or give a SlotStore bean");
        if (only == null) {
            return null;
        }
        DatabaseStoreFactory.refuseUnsafeEmbeddedDatabase(only);
        return new DatabaseStoreFactory(environment, database).createSlotStore();
    }

    @Bean
    static LeaderOnlyPostProcessor regenteLeaderOnly(
            ObjectProvider<LeaderOnlyJobs> jobs, ConfigurableBeanFactory beans) {
        return new LeaderOnlyPostProcessor(jobs, beans);
    }

    /** Creates the bean that tells calls by Spring's scheduler from calls by the application. */
    @Bean
    static SchedulerCallDetector regenteSchedulerCalls() {
        return new SchedulerCallDetector();
    }

    @Bean
    LeadershipTransfer regenteTransfer(ObjectProvider<LeaderElection> elections) {
        return target -> elections.getIfUnique() instanceof Election election
                ? CompletableFuture.completedFuture(JobGroup.transferLeadership(election, target))
                : CompletableFuture.completedFuture(new HandOffResult(
                        false,
                        null,
                        "leadership cannot be transferred, because this application has no election or only a"
                                + " FakeElection for tests"));
    }

    /** Connects the jobs to Spring's scheduler. Spring calls the configurer only if scheduling is enabled. */
    @Bean
    SchedulingConfigurer regenteMissedSlots(LeaderOnlyJobs jobs) {
        return jobs::onSchedulingStarted;
    }
}
