package dev.regente.election.spring;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.Election;
import dev.regente.election.net.LoopbackPorts;
import dev.regente.election.schedule.SlotStore;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/** Tests instances that share a store and a job, but differ in what they schedule or in their application. */
class UnequalInstancesIT {
    private static final List<Run> RUNS = new CopyOnWriteArrayList<>();

    private final Instances instances = new Instances();

    private record Run(String instance, Instant slot) {}

    @EnableScheduling
    static class Scheduling {}

    static class Cleanup {
        @Value("${instance}")
        String instance;

        @Scheduled(cron = "${cron:* * * * * *}")
        @LeaderOnly(name = "cleanup", group = "${group:}")
        public void run() {
            RUNS.add(new Run(instance, CurrentSlot.get().orElseThrow()));
        }
    }

    @AfterEach
    void close() {
        instances.close();
        RUNS.clear();
    }

    private Election start(String name, boolean isScheduling, String... properties) {
        List<Class<?>> beans = new ArrayList<>(List.of(Instances.Database.class, Cleanup.class));
        if (isScheduling) {
            beans.add(Scheduling.class);
        }
        // The offer of the leadership is repeated at fractions of the lease.
        String[] all = Stream.concat(Stream.of("regente.lease=3s"), Stream.of(properties))
                .toArray(String[]::new);
        return instances.start(name, beans, all).getBean(Election.class);
    }

    private static List<Instant> slotsOf(String instance) {
        return RUNS.stream()
                .filter(run -> run.instance().equals(instance))
                .map(Run::slot)
                .toList();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void leaderThatDoesNotScheduleTheJobMakesWay(boolean isCronSwitchedOff) {
        String port = "regente.open-port=" + isCronSwitchedOff;
        String cron = isCronSwitchedOff ? "cron=-" : "cron=* * * * * *";
        await(start("web", isCronSwitchedOff, port, cron)::isLeader);
        start("another web", isCronSwitchedOff, port, cron);
        start("worker", true, port);
        await(() -> slotsOf("worker").size() >= 2);
    }

    @Test
    void nobodyClaimsTheLeadershipIfNobodySchedules() throws Exception {
        JdbcTemplate database = new JdbcTemplate(instances
                .start("web", List.of(Instances.Database.class, Cleanup.class))
                .getBean(DataSource.class));
        Election other = start("another web", false);
        SlotStore.inDatabase(database.getDataSource()).read("creates the table");
        String offer = "SELECT done FROM regente_slots WHERE job LIKE '%regente-leadership-%'";
        await(() -> !database.queryForList(offer).isEmpty());
        for (int i = 0; i < 10; i++) {
            Thread.sleep(other.config().lease().dividedBy(4).toMillis());
            assertThat(database.queryForObject(offer, Integer.class)).isOne();
        }
    }

    @Test
    void peerThatDoesNotScheduleTheJobMakesWay(@TempDir Path data) throws Exception {
        String peers = LoopbackPorts.peers(2);
        // Bully elects the higher number.
        for (int node = 2; node >= 1; node--) {
            start(
                    "n" + node,
                    node == 1,
                    "regente.database=false",
                    "regente.peers=" + peers,
                    "regente.node=" + node,
                    "regente.bind=" + peers.replaceAll(".*" + node + "=([^,]*).*", "$1"),
                    "regente.data=" + data.resolve("n" + node));
        }
        await(() -> slotsOf("n1").size() >= 2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "nightly"})
    void applicationsWithOneJobNameBothRunEachSlot(String group) {
        for (String name : List.of("billing", "shop")) {
            start(
                    name,
                    true,
                    "spring.application.name=" + name,
                    "regente.database=false",
                    "regente.peers=1=127.0.0.1:0",
                    "group=" + group);
        }
        await(() ->
                slotsOf("shop").stream().filter(slotsOf("billing")::contains).count() >= 3);
        assertThat(RUNS).doesNotHaveDuplicates();
    }
}
