package dev.regente.applications;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * The Kafka server of {@code spring-kafka-test}, one for all tests. It has its own configuration and process, because the embedded broker
 * of newer versions listens on all addresses.
 */
final class Kafka implements Broker {
    private static Kafka shared;

    private final String address;

    private Kafka() throws Exception {
        Processes processes = new Processes();
        int port = Processes.freePort();
        address = "127.0.0.1:" + port;
        Path settings = Files.writeString(
                processes.directory().resolve("server.properties"), """
                process.roles=broker,controller
                node.id=1
                listeners=PLAINTEXT://%1$s,CONTROLLER://127.0.0.1:%2$d
                advertised.listeners=PLAINTEXT://%1$s
                controller.listener.names=CONTROLLER
                controller.quorum.voters=1@127.0.0.1:%2$d
                log.dirs=data
                log.cleaner.dedupe.buffer.size=2097152
                offsets.topic.num.partitions=1
                offsets.topic.replication.factor=1
                share.coordinator.state.topic.num.partitions=1
                share.coordinator.state.topic.replication.factor=1
                share.coordinator.state.topic.min.isr=1
                group.initial.rebalance.delay.ms=0
                group.min.session.timeout.ms=1000
                broker.session.timeout.ms=300000
                """.formatted(address, Processes.freePort()));
        List<String> format = List.of("format", "-t", "cmVnZW50ZS10ZXN0cy0wMQ", "-c", settings.toString());
        int status = processes.startJava("kafka.tools.StorageTool", format).waitFor();
        assertThat(status).as(processes.output()).isZero();
        processes.awaitPort(processes.startJava("kafka.Kafka", List.of(settings.toString())), port);
    }

    static synchronized Kafka shared() throws Exception {
        if (shared == null) {
            shared = new Kafka();
        }
        return shared;
    }

    String address() {
        return address;
    }

    @Override
    public List<String> properties(String queue) {
        return List.of(
                "queue=" + queue,
                "spring.kafka.bootstrap-servers=" + address,
                "spring.kafka.consumer.group-id=readers-of-" + queue,
                "spring.kafka.consumer.auto-offset-reset=earliest");
    }

    @Override
    public void create(String queue) throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", address, "default.api.timeout.ms", 300_000))) {
            admin.createTopics(List.of(new NewTopic(queue, 1, (short) 1))).all().get();
        }
    }

    @Override
    public void send(String queue, String... messages) throws Exception {
        Map<String, Object> settings = Map.of("bootstrap.servers", address, "linger.ms", 60_000);
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            List<Future<?>> sent = new ArrayList<>();
            for (String message : messages) {
                sent.add(producer.send(new ProducerRecord<>(queue, message)));
            }
            producer.flush();
            for (Future<?> each : sent) {
                each.get();
            }
        }
    }
}
