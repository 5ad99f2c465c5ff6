package dev.regente.applications;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.Election;
import dev.regente.election.ElectionRequest;
import dev.regente.election.net.LoopbackPorts;
import dev.regente.election.spring.ElectionCustomizer;
import dev.regente.election.spring.LeaderOnly;
import dev.regente.support.KubeApiServer;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.logging.Logger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.Scheduled;

/** Tests that no logger warns during the normal operation of a web application, because nobody has to act on it. */
@Isolated("it listens to the root logger, which would also get the warnings of other tests' applications")
class QuietLogIT {
    private static final List<Class<?>> BEANS = List.of(WholeApplicationIT.Jobs.class, PriceFeed.class, Delayed.class, TaskWithLimit.class);
    private static final String NO_LISTENERS = "regente.listeners=";
    private static final String DEFAULT_STOP_TIMEOUT = "regente.stop-timeout=";
    private static final long DELAY_MILLIS = 5_000;

    /** What a starved machine causes at any time. */
    private static final List<String> STARVATION = List.of(
            "may fail to become or stay the leader",
            "has had no leader for",
            "has been unavailable for",
            "or its connection pool, has not answered for",
            "the lease store did not answer during the shutdown",
            "a disk write has not finished within",
            "a callback is stuck",
            "its eligibility check has not answered within",
            "is still running after",
            "has been running for",
            "Thread starvation or clock leap detected");

    /** What it causes only once there has been a leader. Before that, this is a false alarm. */
    private static final String LATE_SCHEDULER = "scheduler may be busy";

    private static final Pattern DROPPED = Pattern.compile(": (\\S+): .* did not happen and are dropped, from (\\S+) ");

    private final Warnings warnings = new Warnings();

    @TempDir
    Path directory;

    static class Delayed implements SmartInitializingSingleton {
        private final AtomicInteger runs = new AtomicInteger();
        private volatile Instant created;

        /** Spring calls this just before it calls the starter, which then creates the job. */
        @Override
        public void afterSingletonsInstantiated() {
            created = Instant.now();
        }

        @Scheduled(fixedRate = 1_000, initialDelay = DELAY_MILLIS)
        @LeaderOnly(name = "delayed")
        public void run() {
            runs.incrementAndGet();
        }

        public Instant earliestEnd() {
            return created.plusMillis(DELAY_MILLIS);
        }

        public boolean hasRun() {
            return runs.get() > 0;
        }
    }

    static class TaskWithLimit {
        @Bean
        ElectionCustomizer task() {
            return builder -> builder.whileLeader(lead -> {}, Duration.ofMinutes(10));
        }
    }

    private static final class NoBroker implements Broker {
        @Override
        public List<String> properties(String queue) {
            return List.of();
        }

        @Override
        public void create(String queue) {}

        @Override
        public void send(String queue, String... messages) {}
    }

    @AfterEach
    void restoreLog() {
        warnings.close();
    }

    @Test
    void databaseElectsQuietly() throws Exception {
        checkLifeCycle(2, node -> List.of());
    }

    @Test
    void majorityElectsQuietly() throws Exception {
        List<String> addresses = LoopbackPorts.find(3).stream().map(port -> "127.0.0.1:" + port).toList();
        checkLifeCycle(
                3,
                node -> List.of(
                        "regente.database=false",
                        "regente.peers=1=%s,2=%s,3=%s".formatted(addresses.toArray()),
                        "regente.node=" + node,
                        "regente.bind=" + addresses.get(node - 1),
                        "regente.data=" + directory.resolve("node" + node)));
    }

    /** The first leader waits for a whole lease, during which runs become overdue. */
    @Test
    void kubernetesElectsQuietly() throws Exception {
        try (KubeApiServer server = KubeApiServer.start(directory)) {
            Path key = Files.writeString(Files.createTempFile(directory, "cluster", ".key"), "first " + HexFormat.of().formatHex(SecureRandom.getSeed(32)));
            checkLifeCycle(
                    2,
                    node -> List.of(
                            "regente.database=false",
                            "regente.kubernetes=true",
                            "regente.lease=1m",
                            "regente.key=" + key,
                            "KUBECONFIG=" + server.directory().resolve("kubeconfig")));
        }
    }

    @Test
    void warningsOfOtherLibrariesAreSeen() throws Exception {
        try (Instances instances = new Instances(new NoBroker())) {
            MeterRegistry registry = instances.start("a", List.of(), NO_LISTENERS).getBean(MeterRegistry.class);
            Gauge.builder("own", () -> 1).register(registry);
            Gauge.builder("own", () -> 2).register(registry);
            Logger.getLogger("tomcat").warning("a problem");
        }
        List<String> lines = warnings.drain();
        assertThat(lines).contains("tomcat: a problem");
        assertThat(lines).anyMatch(line -> line.contains("already registered") && line.contains("'own'"));
    }

    /** Starts the instances for the first time, renews the token, transfers the leadership, and stops each leader in turn. */
    private void checkLifeCycle(int size, IntFunction<List<String>> settings) throws Exception {
        List<String> beforeLeader;
        Instant delayEnd;
        try (Instances instances = new Instances(new NoBroker())) {
            List<ConfigurableApplicationContext> nodes = new ArrayList<>();
            for (int node = 1; node <= size; node++) {
                List<String> properties = new ArrayList<>(List.of(WholeApplicationIT.PROPERTIES));
                properties.addAll(List.of(NO_LISTENERS, DEFAULT_STOP_TIMEOUT));
                // Without Spring Security, the exposed endpoint "election" deserves its warning.
                properties.add("management.endpoints.web.exposure.include=health,metrics");
                properties.addAll(settings.apply(node));
                List<Class<?>> beans = new ArrayList<>(BEANS);
                if (!properties.contains("regente.kubernetes=true")) {
                    beans.add(WholeApplicationIT.Billing.class);
                }
                nodes.add(instances.start("n" + node, beans, properties.toArray(String[]::new)));
            }
            delayEnd = nodes.get(0).getBean(Delayed.class).earliestEnd();
            var first = awaitLeader(nodes);
            beforeLeader = warnings.drain();
            assertThat(beforeLeader).noneMatch(line -> line.matches(".*no leader for 10 s: .*has not connected yet.*"));
            awaitWork(first);
            await("all have their votes", () -> nodes.stream()
                    .allMatch(node -> node.getBean(Election.class).whyMute().isEmpty()));
            renewToken(first);
            var second = nodes.get((nodes.indexOf(first) + 1) % size);
            instances.transfer(first, second);
            awaitWork(second);
            second.close();
            nodes.remove(second);
            awaitWork(awaitLeader(nodes));
        }
        List<String> unexpected = new ArrayList<>(warnings.drain());
        int count = beforeLeader.size() + unexpected.size();
        unexpected.removeIf(line -> line.contains(LATE_SCHEDULER));
        unexpected.addAll(beforeLeader);
        unexpected.removeIf(line -> STARVATION.stream().anyMatch(line::contains) || isTrulyMissedRun(line, delayEnd));
        assertThat(unexpected).isEmpty();
        System.out.println("QuietLogIT: " + count + " warning(s) excused");
    }

    /** A job that is due each second misses runs whenever no leader is free for two seconds, but none in its delay. */
    private static boolean isTrulyMissedRun(String line, Instant delayEnd) {
        Matcher dropped = DROPPED.matcher(line);
        return dropped.find()
                && !(dropped.group(1).equals("delayed")
                        && Instant.parse(dropped.group(2)).isBefore(delayEnd));
    }

    private static ConfigurableApplicationContext awaitLeader(List<ConfigurableApplicationContext> nodes) {
        await("an instance leads", () -> nodes.stream().anyMatch(Instances::leads));
        return nodes.stream().filter(Instances::leads).findAny().orElseThrow();
    }

    /** A healthy leader also takes a new token by itself, if a rival has campaigned in a higher term. */
    private static void renewToken(ConfigurableApplicationContext leader) {
        Election election = leader.getBean(Election.class);
        long floor = election.leadership().term() + 10;
        election.control().request(new ElectionRequest.TermFloor(floor));
        await("a new token", () -> election.lead().filter(lead -> lead.token() > floor).isPresent());
        awaitWork(leader);
    }

    /** Waits until the component runs on this instance, and each job has run once more. */
    private static void awaitWork(ConfigurableApplicationContext leader) {
        String instance = leader.getEnvironment().getProperty("instance");
        await("the component runs on " + instance, leader.getBean(PriceFeed.class)::isRunning);
        await("the delayed job runs on " + instance, leader.getBean(Delayed.class)::hasRun);
        JdbcTemplate database = leader.getBean(JdbcTemplate.class);
        database.update("DELETE FROM runs");
        List<String> jobs = leader.getBeanNamesForType(WholeApplicationIT.Billing.class).length == 0
                ? List.of("report", "poll", "mail")
                : List.of("report", "poll", "mail", "bill");
        // The job "mail" has a leader of its own.
        await("the jobs run on " + instance, () -> database.queryForList(
                        "SELECT job FROM runs WHERE instance = ? OR job = 'mail'", String.class, instance)
                .containsAll(jobs));
    }
}
