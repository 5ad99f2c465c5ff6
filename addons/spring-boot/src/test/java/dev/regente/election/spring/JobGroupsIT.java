package dev.regente.election.spring;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.election.Election;
import dev.regente.election.ElectionRequest;
import dev.regente.election.Lead;
import dev.regente.election.LeaderElection;
import dev.regente.election.net.LoopbackPorts;
import dev.regente.election.schedule.Schedule;
import dev.regente.election.schedule.ScheduledJob;
import dev.regente.election.schedule.SlotStore;
import dev.regente.election.schedule.SlotStore.Slot;
import dev.regente.election.spring.internal.jobs.LeaderOnlyJobs;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/** Tests job groups, each of which has its own leader. */
class JobGroupsIT {
    private static final List<Run> RUNS = new CopyOnWriteArrayList<>();
    private static volatile CountDownLatch mayEnd = new CountDownLatch(0);

    private final Instances instances = new Instances();

    private record Run(String job, String instance, Instant slot, long token) {}

    @EnableScheduling
    static class Scheduling {}

    static class Recorder {
        @Value("${instance}")
        String instance;

        void record(String job) throws InterruptedException {
            RUNS.add(new Run(
                    job,
                    instance,
                    CurrentSlot.get().orElse(null),
                    CurrentToken.get().orElseThrow()));
            mayEnd.await();
        }
    }

    static class Mail extends Recorder {
        @Scheduled(cron = "${mail:* * * * * *}")
        @LeaderOnly(name = "mail", group = "${group:mail}")
        public void send() throws InterruptedException {
            record("mail");
        }
    }

    static class Others extends Recorder {
        @Scheduled(fixedRate = 200)
        @LeaderOnly(group = "reports")
        public void report() throws InterruptedException {
            record("report");
        }

        @Scheduled(fixedDelay = 200)
        @LeaderOnly(group = "outbox")
        public void poll() throws InterruptedException {
            record("poll");
        }
    }

    @AfterEach
    void end() {
        mayEnd.countDown();
        instances.close();
        RUNS.clear();
    }

    private ConfigurableApplicationContext start(String name, List<Class<?>> beans, String... properties) {
        List<Class<?>> all = new ArrayList<>(beans);
        all.addAll(List.of(Instances.Database.class, Instances.ReadyAtOnce.class));
        return instances.start(
                name,
                all,
                Stream.concat(Stream.of("regente.lease=600ms"), Stream.of(properties))
                        .toArray(String[]::new));
    }

    private ConfigurableApplicationContext startMail(String name, String... properties) {
        return start(name, List.of(Scheduling.class, Mail.class), properties);
    }

    private static Map<String, Election> groups(ConfigurableApplicationContext context) {
        return context.getBean(LeaderOnlyJobs.class).groupElections();
    }

    private static void awaitRunOn(String... names) throws Exception {
        int before = RUNS.size();
        await(() -> RUNS.stream().skip(before).anyMatch(run -> List.of(names).contains(run.instance())));
    }

    private static void assertNoSlotRanTwice() {
        assertThat(RUNS.stream().filter(run -> run.slot() != null).map(run -> run.job() + run.slot()))
                .doesNotHaveDuplicates();
    }

    static Stream<Arguments> instancesWithoutTheJob() {
        return Stream.of(
                Arguments.of(List.of(Scheduling.class), "a=b"),
                Arguments.of(List.of(Scheduling.class, Mail.class), "mail=-"),
                Arguments.of(List.of(Mail.class), "a=b"));
    }

    @ParameterizedTest
    @MethodSource("instancesWithoutTheJob")
    void jobRunsAlthoughTheLeaderLacksIt(List<Class<?>> beans, String property) throws Exception {
        var web = start("web", beans, property, Instances.ENDLESS_LEASE);
        await(web.getBean(Election.class)::isLeader);
        var worker = startMail("worker");
        awaitRunOn("worker");
        assertThat(web.getBean(Election.class).isLeader()).isTrue();
        assertThat(groups(web)).isEmpty();
        LeaderOnlyJobs jobs = worker.getBean(LeaderOnlyJobs.class);
        ElectionEndpoint endpoint = new ElectionEndpoint(worker.getBeanProvider(LeaderElection.class), jobs, true);
        await(() -> Map.of("mail", "leads")
                .equals(ElectionHealth.checkJobs(jobs).details().get("groups")));
        await(() -> endpoint.run("mail").equals(Map.of("done", true)));
        assertThat(endpoint.state()).containsKey("groups");
    }

    @Test
    void groupsAreSpreadOverInstancesThatJoin() throws Exception {
        List<Class<?>> beans = List.of(Scheduling.class, Mail.class, Others.class);
        var first = start("a", beans);
        await(() -> load(first) == 3);
        var second = start("b", beans);
        var third = start("c", beans);
        await(() -> load(first) == 1 && load(second) == 1 && load(third) == 1);
        awaitRunOn("b");
        awaitRunOn("c");
        first.close();
        await(() -> load(second) * load(third) == 2);
        assertNoSlotRanTwice();
    }

    private static long load(ConfigurableApplicationContext context) {
        return groups(context).values().stream().filter(Election::isLeader).count();
    }

    @ParameterizedTest
    @CsvSource({"'', mail", "mail, ''", "mail, letters"})
    void jobChangesItsGroupInRollingDeployment(String before, String after) throws Exception {
        var old = startMail("old", "group=" + before);
        // the new election begins with smaller tokens
        groups(old)
                .getOrDefault(before, old.getBean(Election.class))
                .control()
                .request(new ElectionRequest.TermFloor(50));
        await(() -> RUNS.stream().anyMatch(run -> run.token() > 50));
        var next = startMail("new", "group=" + after);
        await(() -> after.isEmpty() || groups(next).get(after).isLeader());
        awaitRunOn("old", "new");
        old.close();
        awaitRunOn("new");
        assertNoSlotRanTwice();
        assertThat(RUNS.stream().map(Run::token)).isSorted();
    }

    /** The slots are 1000 s apart, from the last one on. */
    @ParameterizedTest
    @CsvSource({
        // the last slot: its age in seconds, whether it is done; whether the group outbids its token
        "0, true, false",
        "2000, true, true",
        "-10, false, false",
        "100, false, true",
        "-2000, true, true"
    })
    void groupLeavesJobToLargerTokenUntilSlotIsLate(int age, boolean done, boolean outbids, @TempDir Path directory)
            throws Exception {
        Election election = start("a", List.of(), Instances.ENDLESS_LEASE).getBean(Election.class);
        await(election::isLeader);
        SlotStore store = SlotStore.inFiles(directory);
        store.replace("job", null, new Slot(Instant.now().minusSeconds(age), 50, done));
        Schedule schedule = after -> after.plusSeconds(1000);
        ScheduledJob job = ScheduledJob.of("job", schedule, store, (slot, token) -> {});
        assertThat(job.takesOverWhenLate().runDue(election)).isZero();
        election.control().request(new ElectionRequest.TermFloor(10));
        await(() -> election.lead()
                .map(Lead::token)
                .filter(token -> token > 10 && (token > 50) == outbids)
                .isPresent());
    }

    @Test
    void shutdownKeepsGroupUntilItsJobHasEnded() throws Exception {
        mayEnd = new CountDownLatch(1);
        var context = startMail("a", Instances.ENDLESS_LEASE);
        await(() -> !RUNS.isEmpty());
        Election election = groups(context).get("mail");
        Thread stop = new Thread(context::stop);
        stop.start();
        stop.join(500);
        assertThat(election.isLeader()).isTrue();
        mayEnd.countDown();
        stop.join();
        assertThat(election.isLeader()).isFalse();
        context.start();
        awaitRunOn("a");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void besideMajorityGroupsElectInTheDatabaseIfThereIsOne(boolean hasDatabase) throws Exception {
        String[] majority = {"regente.database=false", "regente.peers=1=127.0.0.1:0"};
        var context = hasDatabase
                ? startMail("a", majority)
                : instances.start("a", List.of(Scheduling.class, Mail.class), majority);
        awaitRunOn("a");
        assertThat(groups(context).containsKey("mail")).isEqualTo(hasDatabase);
    }

    @Test
    void witnessRunsAGroupOnlyUntilAnotherInstanceHasIt(@TempDir Path data) throws Exception {
        String peers = "regente.peers=" + LoopbackPorts.peers(2) + "/witness";
        ConfigurableApplicationContext witness;
        long began = System.nanoTime();
        try (CapturedLog log = new CapturedLog()) {
            witness = startMail(
                    "witness", "regente.database=false", peers, "regente.node=2", "regente.data=" + data.resolve("2"));
            await(() -> log.text().contains("is a witness, but runs the job group mail"));
            assertThat(log.text()).contains("If the group still stays here, restart this instance");
        }
        assertThat(Duration.ofNanos(System.nanoTime() - began))
                .as("the witness waits for three leases first")
                .isGreaterThanOrEqualTo(
                        groups(witness).get("mail").config().lease().multipliedBy(3));
        assertThat(groups(witness).get("mail").config().lease()).hasMillis(3_600);
        awaitRunOn("witness");
        // Between voters, a single group never moves.
        startMail("voter", "regente.database=false", peers, "regente.node=1", "regente.data=" + data.resolve("1"));
        awaitRunOn("voter");
        await(() -> groups(witness).get("mail").explain().toString().startsWith("follows"));
        assertNoSlotRanTwice();
    }

    static class WithoutSchedule {
        @LeaderOnly(group = "mail")
        public void send() {}
    }

    @LeaderOnly(group = "mail")
    static class Component extends ComponentsIT.Part {
        Component() {
            super("component");
        }
    }

    static Stream<Arguments> mistakes() {
        return Stream.of(
                Arguments.of(Mail.class, "group=Mail", "the job group name 'Mail' is invalid"),
                Arguments.of(Mail.class, "regente.cluster=" + "x".repeat(60), "set a shorter regente.cluster"),
                Arguments.of(WithoutSchedule.class, "a=b", "has a group and no schedule"),
                Arguments.of(Component.class, "a=b", "only scheduled methods can"));
    }

    @ParameterizedTest
    @MethodSource("mistakes")
    void mistakeIsNamed(Class<?> bean, String property, String message) {
        assertThatThrownBy(() -> start("a", List.of(Scheduling.class, bean), property))
                .hasStackTraceContaining(message);
    }
}
