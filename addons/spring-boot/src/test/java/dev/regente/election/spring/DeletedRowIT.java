package dev.regente.election.spring;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/** An operator empties the table of slots while the leader runs. */
class DeletedRowIT {
    private static final List<Instant> SLOTS = new CopyOnWriteArrayList<>();

    @EnableScheduling
    static class Billing {
        @Scheduled(fixedRate = 200)
        @LeaderOnly(name = "billing", catchUp = 1000)
        public void bill() {
            SLOTS.add(CurrentSlot.get().orElseThrow());
        }
    }

    @Test
    void leaderRepeatsNoSlotAndNamesTheRow() {
        try (CapturedLog log = new CapturedLog();
                Instances instances = new Instances()) {
            var context = instances.start(
                    "a",
                    List.of(Instances.Database.class, Instances.ReadyAtOnce.class, Billing.class),
                    "regente.lease=10m");
            await(() -> SLOTS.size() >= 2);
            new JdbcTemplate(context.getBean(DataSource.class)).update("DELETE FROM regente_slots");
            await(() -> log.text().contains("the job's row 'orders:billing' has vanished"));
            int before = SLOTS.size();
            await(() -> SLOTS.size() > before);
            assertThat(SLOTS).doesNotHaveDuplicates();
        }
    }
}
