package dev.regente.election.spring.internal.jobs;

import dev.regente.election.schedule.JdbcSlots;
import dev.regente.election.schedule.Schedule;
import dev.regente.election.schedule.ScheduledJob;
import dev.regente.election.schedule.SlotStore;
import dev.regente.election.spring.LeaderOnly;
import dev.regente.election.spring.internal.config.SettingException;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.util.ClassUtils;

/**
 * Creates the jobs of {@link LeaderOnly#exactlyOnce} methods, whose database writes are committed exactly once for each
 * scheduled run. Fails startup if that guarantee cannot be given. This class uses none of Spring's transaction classes,
 * because they may be missing from the class path.
 */
final class ExactlyOnceJobFactory {
    private ExactlyOnceJobFactory() {}

    static SettingException createNoFixedScheduleException(String job) {
        return SettingException.exactlyOnceImpossible(
                job,
                "it does not run only at fixed times",
                "use only cron or fixedRate in its @Scheduled annotations (no fixedDelay), all with the same"
                        + " initialDelay");
    }

    static ScheduledJob createJob(
            LeaderOnlyMethod method, Schedule schedule, @Nullable SlotStore store, BeanFactory beans) {
        String name = method.name();
        if (!(store instanceof JdbcSlots slots)) {
            throw SettingException.exactlyOnceImpossible(
                    name,
                    "its runs are not recorded in a database, so they cannot be committed together with its"
                            + " writes",
                    "give the application a DataSource and remove regente.slots; with Kubernetes or a SlotStore of your own,"
                            + " declare the bean SlotStore.inDatabase(dataSource)");
        } else if (!ClassUtils.isPresent(
                "org.springframework.jdbc.datasource.DataSourceUtils", ExactlyOnceJobFactory.class.getClassLoader())) {
            throw SettingException.exactlyOnceImpossible(
                    name, "the application lacks Spring's JDBC transactions", "add spring-boot-starter-jdbc");
        }
        return ScheduledJob.exactlyOnce(name, schedule, slots, new ExactlyOnceTransactionRunner(method, slots, beans));
    }
}
