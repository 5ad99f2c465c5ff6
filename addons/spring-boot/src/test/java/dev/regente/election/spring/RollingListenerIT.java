package dev.regente.election.spring;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.LeaderElection;
import dev.regente.election.NotLeaderException;
import dev.regente.election.fencing.JdbcGuard;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.apache.activemq.ActiveMQConnectionFactory;
import org.apache.activemq.broker.BrokerService;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.jms.annotation.EnableJms;
import org.springframework.jms.annotation.JmsListener;
import org.springframework.jms.config.DefaultJmsListenerContainerFactory;
import org.springframework.jms.config.JmsListenerEndpointRegistry;
import org.springframework.jms.core.JmsTemplate;
import org.springframework.jms.listener.DefaultMessageListenerContainer;

/** Three instances with a JMS listener on a real broker are replaced one after the other, while messages arrive. */
class RollingListenerIT {
    private static final int DEPLOYMENTS = 10;
    /** The instance of each message, at its beginning and at its end. */
    private static final List<String> HANDLERS = new CopyOnWriteArrayList<>();

    private static final List<String> WITHOUT_LEADERSHIP = new CopyOnWriteArrayList<>();
    private static final List<Integer> HANDLED = new CopyOnWriteArrayList<>();
    private static final AtomicInteger SENT = new AtomicInteger();
    private static volatile JmsTemplate producer;

    @EnableJms
    static class Jms {
        @Bean
        DefaultJmsListenerContainerFactory jmsListenerContainerFactory(@Value("${broker}") String broker) {
            DefaultJmsListenerContainerFactory factory = new DefaultJmsListenerContainerFactory();
            factory.setConnectionFactory(new ActiveMQConnectionFactory(broker));
            // a cached consumer would keep prefetched messages after its stop
            factory.setCacheLevel(DefaultMessageListenerContainer.CACHE_SESSION);
            factory.setSessionTransacted(true);
            factory.setReceiveTimeout(50L);
            return factory;
        }
    }

    static class Orders {
        private final String instance;
        private final LeaderElection election;

        Orders(@Value("${instance}") String instance, LeaderElection election) {
            this.instance = instance;
            this.election = election;
        }

        /** The next message waits in the queue meanwhile, so a second listener would get it at once. */
        @JmsListener(id = "orders", destination = "orders")
        void handle(int number) throws InterruptedException {
            HANDLERS.add(instance);
            send();
            Thread.sleep(100);
            if (!election.isLeader()) {
                WITHOUT_LEADERSHIP.add(instance);
            }
            HANDLED.add(number);
            HANDLERS.add(instance);
        }

        @JmsListener(id = "everywhere", destination = "other")
        void other(String text) {}
    }

    private static void send() {
        producer.convertAndSend("orders", SENT.getAndIncrement());
    }

    private static ConfigurableApplicationContext start(Instances instances, String name, String broker) {
        // no pause of the machine outlasts this lease, so each change of the leader is a graceful one
        var context = instances.start(
                name,
                List.of(Instances.Database.class, Jms.class, Orders.class),
                "regente.listeners=orders",
                Instances.ENDLESS_LEASE,
                "broker=" + broker);
        assertThat(context.getBean(JmsListenerEndpointRegistry.class)
                        .getListenerContainer("everywhere")
                        .isRunning())
                .isTrue();
        return context;
    }

    @Test
    void listenersNeverOverlap() throws Exception {
        BrokerService broker = new BrokerService();
        broker.setPersistent(false);
        broker.setUseJmx(false);
        broker.setUseShutdownHook(false);
        var connector = broker.addConnector("tcp://127.0.0.1:0");
        broker.start();
        String address =
                "tcp://127.0.0.1:" + connector.getServer().getSocketAddress().getPort();
        producer = new JmsTemplate(new ActiveMQConnectionFactory(address));
        try (Instances instances = new Instances()) {
            List<ConfigurableApplicationContext> running = new ArrayList<>();
            for (int i = 0; i < 3; i++) {
                running.add(start(instances, "0." + i, address));
            }
            send();
            for (int release = 1; release <= DEPLOYMENTS; release++) {
                for (int i = 0; i < 3; i++) {
                    awaitMessage();
                    running.set(i, start(instances, release + "." + i, address)).close();
                }
            }
            awaitMessage();
        } finally {
            broker.stop();
        }
        List<String> turns = new ArrayList<>();
        for (int i = 0; i < HANDLERS.size(); i += 2) {
            assertThat(HANDLERS.get(i + 1)).as("the end of message %d", i / 2).isEqualTo(HANDLERS.get(i));
            turns.add(HANDLERS.get(i));
        }
        assertThat(turns.stream().distinct()).hasSizeGreaterThan(DEPLOYMENTS);
        assertThat(WITHOUT_LEADERSHIP).isEmpty();
        assertThat(HANDLED).isSorted().doesNotHaveDuplicates().hasSize(SENT.get() - 1);
    }

    static class RefusedOrders {
        final List<String> deliveries = new CopyOnWriteArrayList<>();

        @JmsListener(id = "orders", destination = "orders")
        void handle(String order) {
            deliveries.add(order);
            throw new NotLeaderException("this instance does not lead");
        }
    }

    /** The broker would make a dead letter of the message after one more delivery. */
    @ParameterizedTest
    @CsvSource({"1, 0", "3, 15"})
    void messageThatAFenceRefusesWaitsForTheNextLeader(int attempts, int pausedSeconds) throws Exception {
        BrokerService broker = startBroker();
        String address = "vm://localhost?create=false&jms.redeliveryPolicy.maximumRedeliveries=" + attempts
                + "&jms.redeliveryPolicy.initialRedeliveryDelay=0";
        try (Instances instances = new Instances()) {
            JmsTemplate queue = new JmsTemplate(new ActiveMQConnectionFactory(address));
            var leader = instances.start(
                    "a",
                    List.of(Instances.Database.class, Jms.class, RefusedOrders.class),
                    "regente.listeners=orders",
                    Instances.ENDLESS_LEASE,
                    "broker=" + address);
            List<String> deliveries = leader.getBean(RefusedOrders.class).deliveries;
            long began = System.nanoTime();
            queue.convertAndSend("orders", "1");
            await(() -> deliveries.size() >= attempts);
            assertThat(Duration.ofNanos(System.nanoTime() - began)).isGreaterThan(Duration.ofSeconds(pausedSeconds));
            Thread.sleep(300);
            leader.close();
            assertThat(deliveries).hasSize(attempts).containsOnly("1");
            assertThat(queue.receiveAndConvert("orders")).isEqualTo("1");
        } finally {
            broker.stop();
        }
    }

    /** Its session is not transacted. */
    @EnableJms
    static class StaleOrders {
        private final DataSource database;

        StaleOrders(DataSource database) {
            this.database = database;
        }

        @Bean
        DefaultJmsListenerContainerFactory jmsListenerContainerFactory(@Value("${broker}") String broker) {
            DefaultJmsListenerContainerFactory factory = new DefaultJmsListenerContainerFactory();
            factory.setConnectionFactory(new ActiveMQConnectionFactory(broker));
            return factory;
        }

        @JmsListener(id = "orders", destination = "orders")
        void handle(String order) throws SQLException {
            JdbcGuard guard = JdbcGuard.of("orders");
            guard.prepare(database);
            guard.seal(database, 50);
            guard.seal(database, 1);
        }
    }

    /** A fence also refuses a leader, as when the tokens have started again. */
    @Test
    void lossOfAcknowledgedMessageIsReportedWithTheReasonOfTheFence() throws Exception {
        BrokerService broker = startBroker();
        String address = "vm://localhost?create=false";
        try (CapturedLog log = new CapturedLog();
                Instances instances = new Instances()) {
            instances.start(
                    "a",
                    List.of(Instances.Database.class, StaleOrders.class),
                    "regente.listeners=orders",
                    Instances.ENDLESS_LEASE,
                    "broker=" + address);
            new JmsTemplate(new ActiveMQConnectionFactory(address)).convertAndSend("orders", "1");
            await(() -> log.text().contains("has lost a message"), log::text);
            assertThat(log.text().lines().filter(line -> line.contains("has lost a message")))
                    .singleElement()
                    .asString()
                    .contains("the token 1 is stale", "Use a transacted session")
                    .doesNotContain("no longer the leader");
        } finally {
            broker.stop();
        }
    }

    private static BrokerService startBroker() throws Exception {
        BrokerService broker = new BrokerService();
        broker.setPersistent(false);
        broker.setUseJmx(false);
        broker.setUseShutdownHook(false);
        broker.start();
        return broker;
    }

    private static void awaitMessage() throws Exception {
        int before = SENT.get();
        await(() -> SENT.get() > before);
    }
}
