package dev.regente.election.spring;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.election.Election;
import dev.regente.election.ElectionMetrics;
import dev.regente.election.Eligibility;
import dev.regente.election.EligibilityCheck;
import dev.regente.election.HandOffResult;
import dev.regente.election.Lead;
import dev.regente.election.net.LoopbackPorts;
import dev.regente.election.spring.internal.components.LeaderOnlyComponents;
import dev.regente.election.testing.FakeElection;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.actuate.health.Health;
import org.springframework.boot.actuate.health.HealthIndicator;
import org.springframework.boot.actuate.health.Status;
import org.springframework.cloud.context.config.annotation.RefreshScope;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.Lifecycle;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.DependsOn;
import org.springframework.context.annotation.Scope;
import org.springframework.context.annotation.ScopedProxyMode;
import org.springframework.context.support.DefaultLifecycleProcessor;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/** Tests how {@link LeaderOnly} beans with a lifecycle are started and stopped. */
class ComponentsIT {
    /** A new one for each test: a call that a shutdown has given up on may end late. */
    private static volatile BlockingQueue<String> events = new LinkedBlockingQueue<>();
    /** What a call does after it has announced itself, by the name of that event. */
    private static final Map<String, Callable<?>> ACTIONS = new ConcurrentHashMap<>();

    private final Instances instances = new Instances();
    private final CountDownLatch release = new CountDownLatch(1);

    static class Part implements SmartLifecycle {
        private final BlockingQueue<String> calls = events;
        private final String name;
        private volatile boolean running;

        Part(String name) {
            this.name = name;
        }

        private void act(String method) {
            calls.add(method + " " + name);
            try {
                ACTIONS.getOrDefault(method + " " + name, () -> null).call();
            } catch (Exception e) {
                throw new IllegalStateException(e);
            }
        }

        @Override
        public void start() {
            act("start");
            running = true;
        }

        @Override
        public void stop() {
            act("stop");
            running = false;
        }

        @Override
        public boolean isRunning() {
            return running;
        }
    }

    @LeaderOnly
    static final class Consumer extends Part {
        Consumer(@Value("${instance}") String instance) {
            super(instance);
        }
    }

    /** Both components need the connection, which runs on every node; the reader needs the cache. */
    static class Chain {
        @Bean
        Part connection() {
            return new Part("connection");
        }

        @Bean
        @LeaderOnly
        Part reader(Part cache) {
            return new Part("reader");
        }

        @Bean
        @LeaderOnly
        Part cache(Part connection) {
            return new Part("cache");
        }
    }

    static class Fake {
        @Bean
        FakeElection election() {
            return FakeElection.following();
        }
    }

    @AfterEach
    void end() {
        release.countDown();
        ACTIONS.clear();
        instances.close();
        events = new LinkedBlockingQueue<>();
    }

    private static void expect(String... expected) throws InterruptedException {
        for (String event : expected) {
            assertThat(events.poll(5, TimeUnit.MINUTES)).isEqualTo(event);
        }
    }

    private void hang(String event) {
        ACTIONS.put(event, () -> release.await(10, TimeUnit.MINUTES));
    }

    private static Status health(ConfigurableApplicationContext context, String name) {
        return context.getBean(name + "HealthIndicator", HealthIndicator.class)
                .health()
                .getStatus();
    }

    private static Health jobsHealth(ConfigurableApplicationContext context) {
        return context.getBean("electionJobsHealthIndicator", HealthIndicator.class)
                .health();
    }

    private ConfigurableApplicationContext startChain() throws InterruptedException {
        var context = instances.start("a", List.of(Fake.class, Chain.class));
        expect("start connection");
        assertThat(events).isEmpty();
        return context;
    }

    @Test
    void anotherInstanceStartsAfterALostLeaseAlthoughTheStopHangs(@TempDir Path data) throws Exception {
        String peers = LoopbackPorts.peers(2);
        for (String id : List.of("1", "2")) {
            // A pause of the machine may end the lease before the test does.
            hang("stop " + id);
            instances.start(
                    id,
                    List.of(Instances.ReadyAtOnce.class, Consumer.class, PausableLoop.class),
                    "regente.database=false",
                    "regente.peers=" + peers,
                    "regente.node=" + id,
                    "regente.data=" + data.resolve(id),
                    "regente.bind=" + peers.replaceAll(".*" + id + "=([^,]*).*", "$1"),
                    "regente.stop-timeout=1s",
                    "regente.timeout=1h",
                    "regente.lease=2s");
        }
        String leader = awaitStartedInstance();
        CountDownLatch stopping = new CountDownLatch(1);
        ACTIONS.put("renewal " + leader, () -> stopping.await(10, TimeUnit.MINUTES));
        expect("stop " + leader);
        stopping.countDown();

        expect(leader.equals("1") ? "start 2" : "start 1");
        release.countDown();
    }

    /** Skips the leaderships that were lost before their component had started. */
    private static String awaitStartedInstance() throws InterruptedException {
        String event = events.poll(5, TimeUnit.MINUTES);
        assertThat(event).isNotNull();
        return event.startsWith("start ") ? event.substring("start ".length()) : awaitStartedInstance();
    }

    /** Lets a test block the leader's event loop. */
    static class PausableLoop {
        @Bean
        ElectionCustomizer pausable(@Value("${instance}") String instance) {
            return builder -> builder.metrics(new ElectionMetrics() {
                @Override
                public void leadExtended(long slackNanos) {
                    await(() -> ACTIONS.getOrDefault("renewal " + instance, () -> true)
                                    .call()
                            != null);
                }
            });
        }
    }

    /** No pause of the machine outlasts this lease. */
    private ConfigurableApplicationContext startConsumer(String name, String stopTimeout) {
        return instances.start(
                name,
                List.of(Instances.Database.class, Instances.ReadyAtOnce.class, HealthForBoot3.class, Consumer.class),
                Instances.ENDLESS_LEASE,
                "regente.stop-timeout=" + stopTimeout);
    }

    @Test
    void componentsStartAfterWhatTheyNeedAndStopBeforeIt() throws Exception {
        var context = startChain();
        context.getBean(FakeElection.class).lead(9);
        expect("start cache", "start reader");
        context.close();
        assertThat(events).containsExactly("stop reader", "stop cache", "stop connection");
    }

    @Test
    void followerThatStartsAgainStartsNoComponent() throws Exception {
        var context = startChain();
        context.stop();
        context.start();
        expect("stop connection", "start connection");
        assertThat(events).isEmpty();
        context.getBean(FakeElection.class).lead(9);
        expect("start cache", "start reader");
    }

    @Test
    void lossStopsAllAtOnceAndTheNextLeadershipWaitsForThat() throws Exception {
        var context = startChain();
        FakeElection election = context.getBean(FakeElection.class);
        election.lead(9);
        expect("start cache", "start reader");
        await(context.getBean("reader", Part.class)::isRunning);
        hang("stop reader");
        hang("stop cache");
        election.lead(10);
        assertThat(List.of(events.take(), events.take())).containsExactlyInAnyOrder("stop reader", "stop cache");
        assertThat(events.poll(300, TimeUnit.MILLISECONDS)).isNull();
        release.countDown();
        expect("start cache", "start reader");
    }

    @Test
    void lossInterruptsStartThatHangs() throws Exception {
        var context = startChain();
        hang("start reader");
        context.getBean(FakeElection.class).lead(9);
        expect("start cache", "start reader");
        context.getBean(FakeElection.class).follow(2);
        expect("stop cache");
        context.close();
        assertThat(events).containsExactly("stop connection");
    }

    @Test
    void componentThatOthersStartOnFollowerIsStopped() throws Exception {
        startChain().getBean("cache", Part.class).start();
        expect("start cache", "stop cache");
    }

    @Test
    void transferWaitsForTheEndOfTheStop() throws Exception {
        var first = startConsumer("a", "5m");
        expect("start a");
        var second = startConsumer("b", "5m");
        second.getBean(Election.class).awaitLeader(Duration.ofMinutes(5));
        hang("stop a");
        // The follower may not be ready yet.
        var transfer = CompletableFuture.runAsync(
                () -> await(() ->
                        first.getBean(LeadershipTransfer.class).handOff().join().done()
                                || second.getBean(Election.class).isLeader()),
                task -> new Thread(task).start());
        expect("stop a");
        assertThat(events.poll(1500, TimeUnit.MILLISECONDS)).isNull();
        assertThat(first.getBean(Election.class).isLeader()).isTrue();
        release.countDown();
        transfer.get();
        await(second.getBean(Consumer.class)::isRunning);
    }

    @Test
    void transferWithoutPortIsRefusedWithItsCause() throws Exception {
        var context = instances.start(
                "a",
                List.of(Instances.Database.class, Instances.ReadyAtOnce.class, Consumer.class),
                "regente.open-port=false",
                Instances.ENDLESS_LEASE);
        expect("start a");
        HandOffResult result =
                context.getBean(LeadershipTransfer.class).handOff().get();
        assertThat(result.done()).isFalse();
        assertThat(result.reason()).contains("regente.open-port", "regente.key");
        assertThat(events).isEmpty();
    }

    @Test
    void stopThatHangsRefusesTheTransferAndShowsInHealth() throws Exception {
        hang("stop a");
        var context = startConsumer("a", "1s");
        await(context.getBean(Consumer.class)::isRunning);
        startConsumer("b", "1s");
        // The follower may not be ready yet, and on a busy machine a transfer may give up before the stop has begun.
        await(() -> {
            HandOffResult result =
                    context.getBean(LeadershipTransfer.class).handOff().get();
            assertThat(result.done()).isFalse();
            if (!result.reason().equals("nobody-to-hand-over-to")) {
                assertThat(result.reason()).contains("is still running", "Consumer");
            }
            return events.contains("stop a");
        });
        await(() -> context.getBean(LeaderOnlyComponents.class).whyStuck().isPresent());
        assertThat(health(context, "electionLive")).isEqualTo(Status.DOWN);
        assertThat(health(context, "electionJobs")).isEqualTo(Status.DOWN);
        events.clear();
        release.countDown();
        await(() ->
                events.contains("start a") && health(context, "electionLive").equals(Status.UP));
    }

    @Test
    void shutdownWaitsNoLongerThanSetForStopThatThrows() throws Exception {
        ACTIONS.put("stop a", () -> Integer.parseInt("not a number"));
        var context = startConsumer("a", "1s");
        Consumer consumer = context.getBean(Consumer.class);
        await(consumer::isRunning);
        context.close();
        await(() -> events.contains("stop a"));
        assertThat(consumer.isRunning()).isTrue();
    }

    /** Keeps a node from being elected again, however long the others take. It does not end a leadership. */
    static class EligibleOnce implements EligibilityCheck {
        private final AtomicInteger refusals = new AtomicInteger();

        @Override
        public Eligibility check() {
            if (events.isEmpty()) {
                return Eligibility.eligible();
            }
            refusals.incrementAndGet();
            return Eligibility.notEligible("it has led");
        }
    }

    @Test
    void anotherNodeLeadsAfterStartThatThrows() throws Exception {
        ACTIONS.put("start a", () -> release.await(10, TimeUnit.MINUTES) && Integer.parseInt("not a number") > 0);
        var first = instances.start(
                "a", List.of(Instances.Database.class, EligibleOnce.class, Consumer.class), Instances.ENDLESS_LEASE);
        await(() -> first.getBean(EligibleOnce.class).refusals.get() > 1);
        release.countDown();
        await(startConsumer("b", "5m").getBean(Consumer.class)::isRunning);
    }

    @Test
    void startThatHangsIsInterruptedAndTriedInTheNextLeadership() throws Exception {
        hang("start a");
        Election election = startConsumer("a", "100ms").getBean(Election.class);
        expect("start a", "start a");
        await(() -> election.leadership().term() > 1);
    }

    @EnableScheduling
    static class Job {
        private final AtomicInteger runs = new AtomicInteger();

        @Scheduled(fixedDelay = 20)
        @LeaderOnly
        void run() {
            runs.incrementAndGet();
        }

        int runs() {
            return runs.get();
        }
    }

    @Test
    void nodeThatIsElectedAgainKeepsItsJobsAndRetriesOnlyWhatCannotStart() throws Exception {
        ACTIONS.put("start cache", () -> Integer.parseInt("not a number"));
        var context = instances.start(
                "a",
                List.of(
                        Instances.Database.class,
                        Instances.ReadyAtOnce.class,
                        HealthForBoot3.class,
                        Chain.class,
                        Independent.class,
                        Job.class),
                Instances.ENDLESS_LEASE);
        Election election = context.getBean(Election.class);
        expect("start connection", "start cache", "start cache");
        Lead lead = election.lead().orElseThrow();
        assertThat(lead.token()).as("after one step-down").isGreaterThan(1);
        await(context.getBean("independent", Part.class)::isRunning);
        await(() -> Collections.frequency(List.copyOf(events), "start cache") >= 2);
        assertThat(jobsHealth(context).getStatus()).isEqualTo(Status.DOWN);
        assertThat(jobsHealth(context).getDetails()).containsEntry("reason", "the start of cache failed");
        assertThat(health(context, "electionLive")).isEqualTo(Status.UP);
        int runs = context.getBean(Job.class).runs();
        await(() -> context.getBean(Job.class).runs() > runs);
        assertThat(events).containsOnly("start cache", "start independent").containsOnlyOnce("start independent");

        ACTIONS.clear();
        await(context.getBean("reader", Part.class)::isRunning);
        assertThat(health(context, "electionJobs")).isEqualTo(Status.UP);
        assertThat(lead.isValid()).isTrue();
    }

    static class Independent {
        @Bean
        @LeaderOnly
        Part independent() {
            return new Part("independent");
        }
    }

    @Test
    void componentThatHasEndedIsShownAndLeftAlone() throws Exception {
        var context = instances.start("a", List.of(Fake.class, HealthForBoot3.class, Independent.class));
        context.getBean(FakeElection.class).lead(9);
        Part part = context.getBean(Part.class);
        await(part::isRunning);
        part.stop();
        await(() ->
                List.of("independent").equals(jobsHealth(context).getDetails().get("stoppedComponents")));
        assertThat(health(context, "electionJobs")).isEqualTo(Status.UP);
        expect("start independent", "stop independent");
        assertThat(events.poll(1500, TimeUnit.MILLISECONDS)).isNull();

        part.start();
        await(() -> jobsHealth(context).getDetails().isEmpty());
        context.getBean(FakeElection.class).follow(2);
        expect("start independent", "stop independent");
    }

    /** Spring starts such a bean only if one that starts automatically depends on it. */
    record Plain(Part part) implements Lifecycle {
        @Override
        public void start() {
            part.start();
        }

        @Override
        public void stop() {
            part.stop();
        }

        @Override
        public boolean isRunning() {
            return part.isRunning();
        }
    }

    static class PlainBeans {
        @Bean
        Plain unused() {
            return new Plain(new Part("unused"));
        }

        @Bean
        @DependsOn("unused")
        Part manual() {
            return new Part("manual") {
                @Override
                public boolean isAutoStartup() {
                    return false;
                }
            };
        }

        @Bean
        Plain used() {
            return new Plain(new Part("used"));
        }

        @Bean
        @LeaderOnly
        @DependsOn("used")
        Plain marked() {
            return new Plain(new Part("marked"));
        }
    }

    @ParameterizedTest
    @ValueSource(classes = {Object.class, OwnProcessor.class})
    void startsOnlyTheOtherBeansThatSpringWouldStart(Class<?> processor) throws Exception {
        var context = instances.start("a", List.of(Fake.class, PlainBeans.class, processor));
        assertThat(events).containsExactly("start used");
        context.getBean(FakeElection.class).lead(9);
        expect("start used", "start marked");
        context.close();
        assertThat(events).containsExactly("stop marked", "stop used");
    }

    static class Refreshing {
        @Bean
        static org.springframework.cloud.context.scope.refresh.RefreshScope refreshScope() {
            return new org.springframework.cloud.context.scope.refresh.RefreshScope();
        }

        @Bean
        AtomicInteger versions() {
            return new AtomicInteger();
        }
    }

    @RefreshScope
    @LeaderOnly
    static class RefreshedClass extends Part {
        RefreshedClass(AtomicInteger versions) {
            super("v" + versions.incrementAndGet());
        }
    }

    static class RefreshedMethod {
        @Bean
        @RefreshScope
        @LeaderOnly
        Part refreshed(AtomicInteger versions) {
            return new Part("v" + versions.incrementAndGet());
        }
    }

    @ParameterizedTest
    @ValueSource(classes = {RefreshedClass.class, RefreshedMethod.class})
    void refreshReplacesTheComponentOnTheLeaderOnly(Class<?> bean) throws Exception {
        var context = instances.start("a", List.of(Fake.class, Refreshing.class, bean));
        var scope = context.getBean(org.springframework.cloud.context.scope.refresh.RefreshScope.class);
        scope.refreshAll();
        assertThat(events).isEmpty();
        context.getBean(FakeElection.class).lead(9);
        expect("start v2");
        scope.refreshAll();
        expect("stop v2", "start v3");
        context.close();
        assertThat(events).containsExactly("stop v3");
    }

    interface Prices {}

    @LeaderOnly
    static class PriceFeed extends Part implements Prices {
        PriceFeed() {
            super("prices");
        }
    }

    static class ByInterface {
        @Bean
        Prices prices() {
            return new PriceFeed();
        }
    }

    static class MarkedByInterface {
        @Bean
        @LeaderOnly
        Prices prices() {
            return new PriceFeed();
        }
    }

    @Test
    void lazyComponentBehindAnInterfaceRunsIfItsMethodIsMarked() throws Exception {
        var marked = instances.start(
                "a", List.of(Fake.class, MarkedByInterface.class), "spring.main.lazy-initialization=true");
        assertThat(events).isEmpty();
        marked.getBean(FakeElection.class).lead(9);
        expect("start prices");
    }

    @LeaderOnly
    @Scope(scopeName = "prototype", proxyMode = ScopedProxyMode.TARGET_CLASS)
    static class NewForEachCall extends Part {
        NewForEachCall() {
            super("prototype");
        }
    }

    @LeaderOnly
    static class WithoutLifecycle {}

    static class OwnProcessor {
        @Bean
        DefaultLifecycleProcessor lifecycleProcessor() {
            return new DefaultLifecycleProcessor();
        }
    }

    static Stream<Arguments> mistakes() {
        return Stream.of(
                Arguments.of(List.of(Fake.class, WithoutLifecycle.class), "a=b", "implement SmartLifecycle"),
                Arguments.of(List.of(Fake.class, OwnProcessor.class, Consumer.class), "a=b", "isAutoStartup()"),
                Arguments.of(List.of(Fake.class, NewForEachCall.class), "a=b", "is not a singleton"),
                Arguments.of(List.of(Fake.class, ByInterface.class), "a=b", "put @LeaderOnly on its @Bean method"),
                Arguments.of(List.of(Fake.class), "regente.listeners=orders", "regente.listeners names 'orders'"),
                Arguments.of(List.of(Fake.class), "regente.listeners=orders", "idIsGroup = false"),
                Arguments.of(List.of(Consumer.class), "regente.database=false", "but no election"));
    }

    @ParameterizedTest
    @MethodSource("mistakes")
    void mistakeIsNamedAndNothingStarts(List<Class<?>> beans, String property, String message) {
        assertThatThrownBy(() -> instances.start("a", beans, property)).hasStackTraceContaining(message);
        assertThat(events).isEmpty();
    }
}
