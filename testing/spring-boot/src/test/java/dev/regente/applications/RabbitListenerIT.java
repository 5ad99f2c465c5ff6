package dev.regente.applications;

import static dev.regente.applications.Instances.health;
import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

import dev.regente.election.NotLeaderException;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.amqp.rabbit.annotation.RabbitListener;
import org.springframework.amqp.rabbit.config.ContainerCustomizer;
import org.springframework.amqp.rabbit.config.DirectRabbitListenerContainerFactory;
import org.springframework.amqp.rabbit.listener.DirectMessageListenerContainer;
import org.springframework.amqp.rabbit.listener.RabbitListenerEndpointRegistry;
import org.springframework.amqp.rabbit.listener.SimpleMessageListenerContainer;
import org.springframework.amqp.rabbit.listener.api.RabbitListenerErrorHandler;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import org.springframework.test.util.ReflectionTestUtils;

/** A leader-only listener on a real RabbitMQ. */
class RabbitListenerIT extends ListenerContract {
    static class Orders extends Journal.Listener {
        @RabbitListener(id = "orders", queues = "${queue}")
        void on(String message) {
            handle(message);
        }

        @Bean
        static ContainerCustomizer<SimpleMessageListenerContainer> shortLimits() {
            return container -> {
                container.setShutdownTimeout(CONTAINER_LIMIT_MILLIS);
                container.setReceiveTimeout(100);
                container.setDeclarationRetries(0);
            };
        }

        @Bean
        static ContainerCustomizer<DirectMessageListenerContainer> shortLimitOfDirectContainer() {
            return container -> container.setShutdownTimeout(CONTAINER_LIMIT_MILLIS);
        }
    }

    @Override
    Broker broker() throws Exception {
        return RabbitMq.shared();
    }

    @Override
    Class<?> listener() {
        return Orders.class;
    }

    @Override
    SmartLifecycle container(ConfigurableApplicationContext context) {
        return context.getBean(RabbitListenerEndpointRegistry.class).getListenerContainer("orders");
    }

    /** Spring's retry advice gives up at the third or fourth failure, depending on its version. */
    @Override
    int refusalsBeyondRetries() {
        return 4;
    }

    @ParameterizedTest
    @ValueSource(strings = {"simple", "direct"})
    void lastingRefusalLosesNothingFromAQuorumQueueAndHoldsUpNoStop(String type) throws Exception {
        RabbitMq.shared().replaceWithQuorumQueue(instances.queue, 3);
        AtomicInteger refusals = new AtomicInteger();
        journal.action = message -> {
            refusals.incrementAndGet();
            throw new NotLeaderException("the fence refuses");
        };
        String container = "spring.rabbitmq.listener.type=" + type;
        var a = instances.startLeader("a", List.of(listener()), container);
        var b = instances.start("b", List.of(listener()), container);
        // Both lead once, so that no later transfer is refused. Each refusal would stop the container, and return the message.
        instances.transfer(a, b);
        instances.transfer(b, a);
        instances.send("1");
        await("more refusals than the queue allows returns", () -> refusals.get() > 4);
        instances.send("2");

        container(a).stop();
        refusals.set(0);
        instances.transfer(a, b);
        await("the successor holds a message", () -> refusals.get() > 0);
        instances.transfer(b, a);
        journal.action = message -> {};
        List.of("1", "2").forEach(journal::awaitHandled);
        assertThat(journal.handled).containsExactlyInAnyOrder("a: 1", "a: 2");
    }

    @Test
    void directContainerStartsAgainWithoutItsScheduler() throws Exception {
        var a = instances.startLeader("a", List.of(listener()), "spring.rabbitmq.listener.type=direct");
        var b = instances.start("b", List.of(listener()));
        instances.send("1");
        journal.awaitHandled("1");
        instances.transfer(a, b);
        // The state in which a stop leaves the container of Spring Boot 3.5.
        if (ReflectionTestUtils.getField(container(a), "taskScheduler") instanceof ThreadPoolTaskScheduler own) {
            own.shutdown();
        }
        ReflectionTestUtils.setField(container(a), "taskScheduler", null);
        ReflectionTestUtils.setField(container(a), "initialized", true);
        instances.transfer(b, a);
        instances.send("2");
        journal.awaitHandled("2");
        assertThat(journal.handled).containsExactly("a: 1", "a: 2");
    }

    @Test
    void transferAndShutdownWaitForTheHandlerOfDirectContainer() throws Exception {
        checkTransferAndShutdown("spring.rabbitmq.listener.type=direct");
    }

    @Test
    void transferWaitsForHandlerOfContainerThatTheApplicationHasStopped() throws Exception {
        checkTransferWaitsForHandlerOfStoppedContainer();
    }

    @ParameterizedTest
    @ValueSource(strings = {"simple", "direct"})
    void messageThatAFenceRefusesIsKeptDespiteRetries(String type) throws Exception {
        String retry = "spring.rabbitmq.listener." + type + ".retry.";
        checkRefusedMessageIsKept(
                List.of(listener()),
                "spring.rabbitmq.listener.type=" + type,
                retry + "enabled=true",
                retry + "initial-interval=1ms");
    }

    static class HandledOrders extends Journal.Listener {
        @RabbitListener(id = "orders", queues = "${queue}", errorHandler = "logging")
        void on(String message) {
            handle(message);
        }

        /** A mock, because the method's parameters differ between the versions of Spring. */
        @Bean
        static RabbitListenerErrorHandler logging(Journal journal) {
            return mock(RabbitListenerErrorHandler.class, call -> {
                if (call.getMethod().getName().equals("handleError")) {
                    journal.errors.add(call.<Throwable>getArgument(call.getArguments().length - 1).getCause());
                }
                return null;
            });
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"simple", "direct"})
    void refusalBypassesTheErrorHandlerOfTheListener(String type) throws Exception {
        checkRefusedMessageIsKept(List.of(HandledOrders.class), "spring.rabbitmq.listener.type=" + type);
        assertThat(journal.errors).singleElement().isInstanceOf(IllegalArgumentException.class);
    }

    /** Runs no task, as if the machine were too busy to begin the consumers. */
    static class LateConsumers {
        @Bean
        static BeanPostProcessor idleExecutor() {
            return new BeanPostProcessor() {
                @Override
                public Object postProcessAfterInitialization(Object bean, String name) {
                    if (bean instanceof DirectRabbitListenerContainerFactory factory) {
                        factory.setTaskExecutor(task -> {});
                    }
                    return bean;
                }
            };
        }
    }

    @Test
    void directContainerStopsBeforeItsConsumersHaveBegun() {
        List<Class<?>> beans = List.of(listener(), LateConsumers.class);
        var a = instances.startLeader("a", beans, "spring.rabbitmq.listener.type=direct");
        await("the container starts", container(a)::isRunning);
        instances.transfer(a, instances.start("b", List.of(listener())));
    }

    @Test
    void containerStartsAgainWhenItsDeletedQueueIsBack() throws Exception {
        var a = instances.startLeader("a", List.of(listener()));
        instances.send("1");
        journal.awaitHandled("1");
        RabbitMq.shared().delete(instances.queue);
        await(() -> health(a).startsWith("DOWN") && health(a).contains("orders"), () -> health(a));
        await(() -> health(a).contains("the start of orders failed"), () -> health(a));

        RabbitMq.shared().create(instances.queue);
        instances.send("2");
        journal.awaitHandled("2");
        await(() -> health(a).equals("UP {}"), () -> health(a));
        assertThat(journal.violations).isEmpty();
    }
}
