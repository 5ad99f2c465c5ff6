package dev.regente.applications;

import org.springframework.transaction.support.TransactionTemplate;
import dev.regente.election.fencing.StaleTokenException;
import dev.regente.election.spring.TransactionFence;
import dev.regente.election.spring.LeaderOnly;
import org.slf4j.LoggerFactory;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.core.AppenderBase;
import java.util.concurrent.CopyOnWriteArrayList;
import static dev.regente.applications.Instances.health;
import static dev.regente.applications.Instances.leads;
import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.LeaderElection;
import dev.regente.election.NotLeaderException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.h2.tools.Server;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;

/** What {@code regente.listeners} promises with every broker. */
abstract class ListenerContract {
    /** The containers' own limit for a stop: RabbitMQ's 5 s and Kafka's 10 s, shortened. */
    static final long CONTAINER_LIMIT_MILLIS = 100;

    Instances instances;
    Journal journal;

    abstract Broker broker() throws Exception;

    /** Returns the bean with the listener "orders". */
    abstract Class<?> listener();

    abstract SmartLifecycle container(ConfigurableApplicationContext context);

    @BeforeEach
    void createQueue() throws Exception {
        instances = new Instances(broker());
        journal = instances.journal;
    }

    @AfterEach
    void stopInstances() {
        if (instances != null) {
            instances.close();
        }
    }

    @Test
    void transferAndShutdownWaitForTheHandler() throws Exception {
        checkTransferAndShutdown();
    }

    void checkTransferAndShutdown(String... properties) throws Exception {
        var a = instances.startLeader("a", List.of(listener()), properties);
        var b = instances.start("b", List.of(listener()), properties);
        var c = instances.start("c", List.of(listener()), properties);
        instances.send("1");
        journal.awaitHandled("1");
        assertThat(List.of(container(b), container(c))).noneMatch(SmartLifecycle::isRunning);
        instances.transfer(a, b);

        // a has led, so it is ready, and this transfer is not refused
        instances.send("slow 2", "3", "4");
        journal.awaitBegin("b: slow 2");
        checkWaitsForHandler(b, () -> instances.transfer(b, a));
        journal.awaitHandled("3");
        journal.awaitHandled("4");

        instances.send("slow 5", "6");
        journal.awaitBegin("a: slow 5");
        checkWaitsForHandler(a, a::close);
        journal.awaitHandled("6");

        assertThat(journal.violations).isEmpty();
        assertThat(journal.handled)
                .as("each message once, and none that a leader had only fetched when it began to stop")
                .containsExactlyInAnyOrder(
                        "a: 1", "b: slow 2", "a: 3", "a: 4", "a: slow 5", leads(b) ? "b: 6" : "c: 6");
    }

    /** Lets a leader that is handling a slow message give up its leadership, and ends the message long after the container's limit. */
    void checkWaitsForHandler(ConfigurableApplicationContext leader, Runnable giveUp) throws Exception {
        SmartLifecycle container = container(leader);
        var election = leader.getBean(LeaderElection.class);
        var done = CompletableFuture.runAsync(giveUp, task -> new Thread(task).start());
        await("the container begins to stop", () -> !container.isRunning());
        Thread.sleep(10 * CONTAINER_LIMIT_MILLIS);
        assertThat(election.isLeader()).as("leads while its handler runs").isTrue();
        assertThat(done).isNotDone();
        journal.endSlowMessage();
        done.get();
    }

    @Test
    void refusalThatTheMethodCatchesIsLoggedAndNotRedelivered() throws Exception {
        List<String> lines = new CopyOnWriteArrayList<>();
        AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {
            @Override
            protected void append(ILoggingEvent event) {
                lines.add(event.getFormattedMessage());
            }
        };
        Logger log = (Logger) LoggerFactory.getLogger(LeaderOnly.class);
        appender.start();
        log.addAppender(appender);
        try {
            var a = instances.startLeader("a", List.of(listener()));
            journal.action = token -> {
                try {
                    a.getBean(TransactionTemplate.class).executeWithoutResult(status -> a.getBean(TransactionFence.class).atCommit("orders", Long.parseLong(token)));
                } catch (StaleTokenException e) {
                    journal.errors.add(e);
                }
            };
            instances.send("2", "1", "3");
            journal.awaitHandled("3");
            await(() -> lines.toString().contains("'orders' may have lost a message"), () -> lines);
        } finally {
            log.detachAppender(appender);
        }
        assertThat(journal.errors).hasSize(1);
        assertThat(journal.messages()).containsExactly("2", "1", "3");
        assertThat(lines).noneMatch(line -> line.contains("not one annotated method"));
    }

    int refusalsBeyondRetries() {
        return 12;
    }

    /** Refuses the first message more often than the application's retries allow. */
    void checkRefusedMessageIsKept(List<Class<?>> beans, String... properties) throws Exception {
        AtomicInteger refusals = new AtomicInteger();
        journal.action = message -> {
            if (message.equals("1") && refusals.incrementAndGet() <= refusalsBeyondRetries()) {
                throw new NotLeaderException("this instance does not lead");
            } else if (message.equals("bad")) {
                throw new IllegalArgumentException("this order cannot be handled");
            }
        };
        instances.startLeader("a", beans, properties);
        instances.send("1", "bad", "2");
        journal.awaitHandled("2");
        journal.awaitHandled("1");
        assertThat(journal.handled).containsExactlyInAnyOrder("a: 1", "a: 2");
    }

    @Test
    @Tag("kill")
    void successorOfKilledLeaderHandlesItsMessages() throws Exception {
        Server database =
                Server.createTcpServer("-tcpPort", "0", "-ifNotExists").start();
        String[] properties = {
            "spring.datasource.url=jdbc:h2:tcp://127.0.0.1:" + database.getPort() + "/mem:" + instances.queue
                    + ";DB_CLOSE_DELAY=-1",
            "regente.lease=3s",
            "regente.timeout=500ms",
            "spring.kafka.consumer.properties.session.timeout.ms=3000",
            "spring.kafka.consumer.properties.heartbeat.interval.ms=300"
        };
        try (Processes processes = new Processes()) {
            List<String> arguments = new ArrayList<>(List.of(listener().getName()));
            arguments.addAll(instances.properties("a", properties));
            Process leader = processes.startJava(Instances.class.getName(), arguments);
            instances.send("slow 1", "2");
            processes.awaitOutput(leader, "handles slow 1");
            journal.open();
            instances.start("b", List.of(listener()), properties);
            instances.start("c", List.of(listener()), properties);

            leader.destroyForcibly().waitFor();
            instances.send("3");
            List.of("slow 1", "2", "3").forEach(journal::awaitHandled);
        } finally {
            instances.close();
            database.stop();
        }
    }

    @Test
    void containerThatTheApplicationHasStoppedIsShownAndLeftAlone() throws Exception {
        var a = instances.startLeader("a", List.of(listener()));
        instances.send("1");
        journal.awaitHandled("1");
        container(a).stop();
        await(() -> health(a).contains("stoppedComponents=[orders]"), () -> health(a));
        checkStaysStopped(a);
        assertThat(health(a)).startsWith("UP");
    }

    @Test
    void leaderThatCannotReachTheBrokerCanTransfer() throws Exception {
        String nobody = "127.0.0.1:" + Processes.freePort();
        var a = instances.startLeader(
                "a",
                List.of(listener()),
                "spring.kafka.bootstrap-servers=" + nobody,
                "spring.rabbitmq.addresses=" + nobody);
        await("the container starts", container(a)::isRunning);
        instances.transfer(a, instances.start("b", List.of(listener())));
        instances.send("1");
        journal.awaitHandled("1");
    }

    void checkStaysStopped(ConfigurableApplicationContext leader) throws InterruptedException {
        // longer than the first pause before a restart
        Thread.sleep(1500);
        assertThat(container(leader).isRunning()).isFalse();
    }

    void checkTransferWaitsForHandlerOfStoppedContainer() throws Exception {
        var a = instances.startLeader("a", List.of(listener()));
        var b = instances.start("b", List.of(listener()));
        instances.transfer(a, b);
        instances.send("slow 1");
        journal.awaitBegin("b: slow 1");
        container(b).stop(() -> {});
        checkWaitsForHandler(b, () -> instances.transfer(b, a));
        assertThat(journal.violations).isEmpty();
    }
}
