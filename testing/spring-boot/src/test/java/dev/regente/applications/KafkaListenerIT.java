package dev.regente.applications;

import org.junit.jupiter.params.provider.ValueSource;
import org.junit.jupiter.params.ParameterizedTest;
import org.springframework.kafka.listener.KafkaListenerErrorHandler;
import static dev.regente.applications.Instances.health;
import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.NotLeaderException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.kafka.annotation.DltHandler;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.annotation.RetryableTopic;
import org.springframework.kafka.config.ContainerCustomizer;
import org.springframework.kafka.config.KafkaListenerEndpointRegistry;
import org.springframework.kafka.listener.CommonContainerStoppingErrorHandler;
import org.springframework.kafka.listener.CommonErrorHandler;
import org.springframework.kafka.listener.ConcurrentMessageListenerContainer;
import org.springframework.kafka.listener.MessageListenerContainer;

/** A leader-only listener on a real Kafka. */
class KafkaListenerIT extends ListenerContract {
    static class Orders extends Journal.Listener {
        @KafkaListener(id = "orders", idIsGroup = false, topics = "${queue}")
        void on(String message) {
            handle(message);
        }

        @Bean
        static ContainerCustomizer<Object, Object, ConcurrentMessageListenerContainer<Object, Object>> shortLimit() {
            return container -> container.getContainerProperties().setShutdownTimeout(CONTAINER_LIMIT_MILLIS);
        }
    }

    @Override
    Broker broker() throws Exception {
        return Kafka.shared();
    }

    @Override
    Class<?> listener() {
        return Orders.class;
    }

    @Override
    MessageListenerContainer container(ConfigurableApplicationContext context) {
        return context.getBean(KafkaListenerEndpointRegistry.class).getListenerContainer("orders");
    }

    private static List<String> runningContainers(ConfigurableApplicationContext context) {
        return context.getBean(KafkaListenerEndpointRegistry.class).getListenerContainers().stream()
                .filter(MessageListenerContainer::isRunning)
                .map(MessageListenerContainer::getListenerId)
                .toList();
    }

    static class RetriedOrders extends Journal.Listener {
        @RetryableTopic(attempts = "2", autoStartDltHandler = "${dlt:true}")
        @KafkaListener(id = "orders", idIsGroup = false, topics = "${queue}")
        void on(String message) {
            handle("attempt at " + message);
            throw new IllegalStateException("this order cannot be handled");
        }

        @DltHandler
        void dead(String message) {
            handle("dead " + message);
        }

        /** Its id begins like that of a retry container. */
        @KafkaListener(id = "orders-audit", topics = "${queue}")
        void audit(String message) {}
    }

    @Test
    void retryAndDeadLetterContainersFollowTheLeadership() throws Exception {
        var a = instances.startLeader("a", List.of(RetriedOrders.class));
        var b = instances.start("b", List.of(RetriedOrders.class));
        assertThat(runningContainers(b)).containsExactly("orders-audit");
        assertThat(container(b).getGroupId()).isEqualTo("readers-of-" + instances.queue);
        await(() -> runningContainers(a).size() == 4);
        instances.transfer(a, b);
        assertThat(runningContainers(a)).containsExactly("orders-audit");

        instances.send("1");
        journal.awaitHandled("dead 1");
        assertThat(journal.handled).containsExactly("b: attempt at 1", "b: attempt at 1", "b: dead 1");
    }

    @Test
    void deadLetterContainerThatIsSwitchedOffStaysOff() throws Exception {
        var a = instances.startLeader("a", List.of(RetriedOrders.class), "dlt=false");
        instances.send("1");
        await(() -> journal.handled.size() == 2);
        assertThat(runningContainers(a)).hasSize(3).noneMatch(id -> id.endsWith("-dlt"));
    }

    @Test
    void containerStartsAgainAfterFatalErrorWithGrowingPause() throws Exception {
        List<Long> attempts = new CopyOnWriteArrayList<>();
        journal.action = message -> {
            attempts.add(System.nanoTime());
            throw new NoClassDefFoundError("a class of the handler");
        };
        var a = instances.startLeader("a", List.of(listener()));
        instances.send("1");
        await(() -> health(a).matches("DOWN.*orders has stopped after a fatal error \\(ERROR\\).*"), () -> health(a));
        await(() -> attempts.size() >= 2);
        journal.action = message -> attempts.add(System.nanoTime());
        journal.awaitHandled("1");
        assertThat(Duration.ofNanos(attempts.get(1) - attempts.get(0))).isGreaterThan(Duration.ofSeconds(1));
        assertThat(Duration.ofNanos(attempts.get(2) - attempts.get(1))).isGreaterThan(Duration.ofSeconds(2));
        await(() -> health(a).equals("UP {}"), () -> health(a));
    }

    @Test
    void defaultErrorHandlerSkipsNoMessageThatAFenceRefuses() throws Exception {
        checkRefusedMessageIsKept(List.of(listener()), "spring.kafka.consumer.fetch-max-wait=20ms");
    }

    static class LoggingHandler {
        @Bean
        KafkaListenerErrorHandler logging(Journal journal) {
            return (message, failure) -> {
                journal.errors.add(failure.getCause());
                return null;
            };
        }
    }

    static class HandledOrders extends Journal.Listener {
        @KafkaListener(id = "orders", idIsGroup = false, topics = "${queue}", errorHandler = "logging")
        void on(String message) {
            handle(message);
        }
    }

    static class HandledBatches extends Journal.Listener {
        @KafkaListener(id = "orders", idIsGroup = false, topics = "${queue}", errorHandler = "logging", batch = "true")
        void on(List<String> messages) {
            messages.forEach(this::handle);
        }
    }

    static class HandledRetries extends Journal.Listener {
        @RetryableTopic(attempts = "2")
        @KafkaListener(id = "orders", idIsGroup = false, topics = "${queue}", errorHandler = "logging")
        void on(String message) {
            handle(message);
        }
    }

    @ParameterizedTest
    @ValueSource(classes = {HandledOrders.class, HandledBatches.class, HandledRetries.class})
    void refusalBypassesTheErrorHandlerOfTheListener(Class<?> listener) throws Exception {
        checkRefusedMessageIsKept(List.of(listener, LoggingHandler.class), "spring.kafka.consumer.fetch-max-wait=20ms", "spring.kafka.consumer.max-poll-records=1",
                "spring.kafka.listener.ack-mode=" + (listener == HandledBatches.class ? "batch" : "record"));
        assertThat(journal.errors).singleElement().isInstanceOf(IllegalArgumentException.class);
    }

    static class Batches extends Journal.Listener {
        @KafkaListener(id = "orders", idIsGroup = false, topics = "${queue}", batch = "true")
        void on(List<String> messages) {
            messages.forEach(this::handle);
        }
    }

    @Test
    void batchThatFailsOnceAndIsThenRefusedGoesToTheNextLeader() throws Exception {
        var a = instances.startLeader("a", List.of(Batches.class));
        var b = instances.start("b", List.of(Batches.class));
        AtomicInteger attempts = new AtomicInteger();
        journal.action = message -> {
            if (message.equals("1") && !Instances.leads(b)) {
                throw attempts.incrementAndGet() == 1
                        ? new IllegalStateException("the database has closed the connection")
                        : new NotLeaderException("this instance does not lead");
            }
        };
        instances.send("1");
        // The default error handler gives up after ten attempts, and then goes on to the next message.
        await(() -> attempts.get() >= 10);
        instances.send("2");
        await(() -> attempts.get() > 12 || !journal.handled.isEmpty());
        instances.transfer(a, b);
        journal.awaitHandled("2");

        assertThat(journal.handled).containsExactly("b: 1", "b: 2");
    }

    static class StopOnError {
        @Bean
        CommonErrorHandler errorHandler() {
            return new CommonContainerStoppingErrorHandler();
        }
    }

    @Test
    void containerThatAnErrorHandlerHasStoppedIsDownAndLeftAlone() throws Exception {
        journal.action = Integer::parseInt;
        var a = instances.startLeader("a", List.of(listener(), StopOnError.class));
        instances.send("not a number");
        await(() -> health(a).matches("DOWN.*orders was stopped because of an error.*"), () -> health(a));
        checkStaysStopped(a);
    }

    @Test
    void transferWaitsForHandlerOfContainerThatTheApplicationHasStopped() throws Exception {
        checkTransferWaitsForHandlerOfStoppedContainer();
    }
}
