package dev.regente.election.spring;

import dev.regente.election.schedule.JdbcSlots;
import dev.regente.election.schedule.Schedule;
import dev.regente.election.schedule.ScheduledJob;
import dev.regente.election.schedule.SlotStore;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.util.ClassUtils;

/** Refuses {@link LeaderOnly#exactlyOnce} where its promise cannot hold. Uses no class of Spring's transactions, which may be missing. */
final class ExactlyOnceRules {
    private ExactlyOnceRules() {}

    static SettingException refusal(String job, String why, String remedy) {
        return new SettingException("@LeaderOnly(exactlyOnce = true) cannot hold for " + job + ": " + why, remedy);
    }

    static SettingException noSlots(String job) {
        return refusal(
                job, "it has runs without slots", "give it only cron or fixedRate schedules, with one initialDelay");
    }

    static ScheduledJob job(LeaderOnlyMethod method, Schedule schedule, @Nullable SlotStore store, BeanFactory beans) {
        String name = method.name();
        if (!(store instanceof JdbcSlots slots)) {
            throw refusal(
                    name,
                    "its slots are not stored in a database, and so cannot be committed with its writes",
                    "give the application a DataSource and remove regente.slots; with Kubernetes or a SlotStore of your own,"
                            + " declare the bean SlotStore.inDatabase(dataSource)");
        } else if (method.isAsync()) {
            throw refusal(name, "it is @Async, and would run outside the transaction", "remove @Async");
        } else if (!ClassUtils.isPresent(
                "org.springframework.jdbc.datasource.DataSourceUtils", ExactlyOnceRules.class.getClassLoader())) {
            throw refusal(name, "the application lacks Spring's JDBC transactions", "add spring-boot-starter-jdbc");
        }
        return ScheduledJob.exactlyOnce(name, schedule, slots, new SlotTransaction(method, slots, beans));
    }
}
