package dev.regente.applications;

import static dev.regente.support.Await.await;

import dev.regente.election.Election;
import dev.regente.election.LeaderElection;
import dev.regente.election.spring.LeadershipTransfer;
import dev.regente.support.Await;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.test.util.ReflectionTestUtils;

/** Instances of one application with a listener "orders", which share a new database and a new queue. */
final class Instances implements AutoCloseable {
    static {
        // read once, when H2 is loaded
        System.setProperty("h2.bindAddress", "127.0.0.1");
        // instances start side by side, and each would reset the log
        System.setProperty("org.springframework.boot.logging.LoggingSystem", "none");
    }

    final String queue = "orders-" + UUID.randomUUID();
    final Journal journal = new Journal();

    private final Broker broker;
    private final List<ConfigurableApplicationContext> started = new CopyOnWriteArrayList<>();
    private final Runnable endReports = Await.reportOnFailure(this::explainAll);

    @EnableAutoConfiguration
    @EnableScheduling
    static class Application {}

    Instances(Broker broker) throws Exception {
        this.broker = broker;
        broker.create(queue);
    }

    /** Runs an instance in a process of its own, whose handler announces its first message and never returns. */
    public static void main(String[] arguments) throws ClassNotFoundException {
        Journal journal = new Journal();
        journal.action = message -> System.out.println("handles " + message);
        List<String> all = List.of(arguments);
        run(journal, List.of(Class.forName(all.get(0))), all.subList(1, all.size()));
    }

    private static ConfigurableApplicationContext run(Journal journal, List<Class<?>> beans, List<String> properties) {
        return new SpringApplicationBuilder(Application.class)
                .sources(beans.toArray(Class<?>[]::new))
                .initializers(context -> context.getBeanFactory().registerSingleton("journal", journal))
                .registerShutdownHook(false)
                .properties(properties.toArray(String[]::new))
                .run();
    }

    /** Returns the properties of an instance. No pause of the machine outlasts their times, so each change of the leader is graceful. */
    List<String> properties(String name, String... more) {
        List<String> all = new ArrayList<>(List.of(
                "instance=" + name,
                "spring.application.name=orders",
                "spring.main.banner-mode=off",
                "spring.main.web-application-type=none",
                "spring.datasource.url=jdbc:h2:mem:" + queue + ";DB_CLOSE_DELAY=-1",
                "spring.datasource.username=sa",
                "management.health.rabbit.enabled=false",
                "regente.database=true",
                "regente.bind=127.0.0.1:0",
                "regente.listeners=orders",
                "regente.lease=2m",
                "regente.timeout=20s",
                "regente.stop-timeout=5m"));
        all.addAll(broker.properties(queue));
        all.addAll(List.of(more));
        return all;
    }

    ConfigurableApplicationContext start(String name, List<Class<?>> beans, String... more) {
        ConfigurableApplicationContext context = run(journal, beans, properties(name, more));
        started.add(context);
        return context;
    }

    ConfigurableApplicationContext startLeader(String name, List<Class<?>> beans, String... more) {
        ConfigurableApplicationContext context = start(name, beans, more);
        await(name + " leads", () -> leads(context));
        return context;
    }

    void send(String... messages) throws Exception {
        broker.send(queue, messages);
    }

    static boolean leads(ConfigurableApplicationContext context) {
        return context.getBean(LeaderElection.class).isLeader();
    }

    private static boolean hearsLeader(ConfigurableApplicationContext context) {
        return context.getBean(Election.class).explain().toString().contains("heardMillisAgo");
    }

    /**
     * Transfers the leadership, as soon as the successor is ready. First waits until all instances hear the leader, because one that
     * does not learn of the transfer may be elected instead.
     */
    void transfer(ConfigurableApplicationContext from, ConfigurableApplicationContext to) {
        await("all instances hear the leader", () -> started.stream()
                .filter(each -> each.isActive() && !each.equals(from))
                .allMatch(Instances::hearsLeader));
        int target = to.getBean(Election.class).config().self().number();
        await("a transfer", () -> from.getBean(LeadershipTransfer.class)
                .handOff(target)
                .get()
                .done() || leads(to));
        await("the successor leads", () -> leads(to));
    }

    /** Returns the status and the details of {@code electionJobs}, whose type is another one in each major version of Spring Boot. */
    static String health(ConfigurableApplicationContext context) {
        Object health = ReflectionTestUtils.invokeMethod(context.getBean("electionJobsHealthIndicator"), "health");
        return String.valueOf(health);
    }

    private String explainAll() {
        return started.stream()
                .filter(ConfigurableApplicationContext::isActive)
                .flatMap(context -> context.getBeanProvider(Election.class).stream()
                        .map(election -> context.getEnvironment().getProperty("instance") + ": " + election.explain()))
                .collect(Collectors.joining("\n"));
    }

    @Override
    public void close() {
        endReports.run();
        journal.open();
        // the followers first, or each would be elected in turn
        started.stream().filter(each -> each.isActive() && !leads(each)).forEach(ConfigurableApplicationContext::close);
        started.forEach(ConfigurableApplicationContext::close);
    }
}
