package dev.regente.applications;

import static org.mockito.Mockito.mock;
import org.springframework.amqp.rabbit.listener.api.RabbitListenerErrorHandler;
import static dev.regente.applications.Instances.health;
import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.amqp.rabbit.annotation.RabbitListener;
import org.springframework.amqp.rabbit.config.ContainerCustomizer;
import org.springframework.amqp.rabbit.config.DirectRabbitListenerContainerFactory;
import org.springframework.amqp.rabbit.listener.DirectMessageListenerContainer;
import org.springframework.amqp.rabbit.listener.RabbitListenerEndpointRegistry;
import org.springframework.amqp.rabbit.listener.SimpleMessageListenerContainer;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;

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
    void messageThatAFenceRefusesGoesBackToTheQueueDespiteRetries(String type) throws Exception {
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
