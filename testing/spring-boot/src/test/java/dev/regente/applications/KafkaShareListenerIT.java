package dev.regente.applications;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.NotLeaderException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.annotation.Bean;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.config.ShareKafkaListenerContainerFactory;
import org.springframework.kafka.core.DefaultShareConsumerFactory;

/** A leader-only share consumer on a real Kafka. The oldest Spring Boot has no such consumers. */
class KafkaShareListenerIT {
    private static final List<Object> REJECTED = new CopyOnWriteArrayList<>();

    static class Orders extends Journal.Listener {
        @KafkaListener(id = "orders", groupId = "${queue}", topics = "${queue}", containerFactory = "shares")
        void on(String message) {
            handle(message);
        }

        @Bean
        static ShareKafkaListenerContainerFactory<String, String> shares(
                @Value("${spring.kafka.bootstrap-servers}") String address) {
            var factory = new ShareKafkaListenerContainerFactory<>(new DefaultShareConsumerFactory<String, String>(
                    Map.of("bootstrap.servers", address), StringDeserializer::new, StringDeserializer::new));
            factory.setShareConsumerRecordRecoverer((record, failure) -> {
                REJECTED.add(record.value());
                return AcknowledgeType.REJECT;
            });
            return factory;
        }
    }

    private static void readFromTheBeginning(String group) throws Exception {
        Map<String, Object> settings =
                Map.of("bootstrap.servers", Kafka.shared().address(), "default.api.timeout.ms", 300_000);
        var earliest = new AlterConfigOp(new ConfigEntry("share.auto.offset.reset", "earliest"), AlterConfigOp.OpType.SET);
        try (Admin admin = Admin.create(settings)) {
            admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.GROUP, group), List.of(earliest)))
                    .all()
                    .get();
        }
    }

    @Test
    void refusedRecordsGoToTheNextLeaderAndOtherFailuresToTheApplication() throws Exception {
        try (Instances instances = new Instances(Kafka.shared())) {
            readFromTheBeginning(instances.queue);
            var a = instances.startLeader("a", List.of(Orders.class));
            var b = instances.start("b", List.of(Orders.class));
            AtomicBoolean isRefused = new AtomicBoolean();
            instances.journal.action = message -> {
                if (!Instances.leads(b)) {
                    isRefused.set(true);
                    throw new NotLeaderException("this instance does not lead");
                } else if (message.equals("bad")) {
                    throw new IllegalArgumentException("this order cannot be handled");
                }
            };
            instances.send("1", "2", "bad", "3");
            await("a refusal", isRefused::get);
            instances.transfer(a, b);
            assertThat(REJECTED).doesNotContain("1");

            List.of("1", "2", "3").forEach(instances.journal::awaitHandled);
            await("the application's recoverer", () -> REJECTED.contains("bad"));
            assertThat(instances.journal.handled).containsOnly("b: 1", "b: 2", "b: 3");
            assertThat(REJECTED).containsOnly("bad");
        }
    }
}
