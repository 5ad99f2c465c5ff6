package dev.regente.election.spring;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import dev.regente.election.Election;
import dev.regente.election.ElectionBuilder;
import dev.regente.election.ElectionRequest;
import dev.regente.election.Eligibility;
import dev.regente.election.EligibilityCheck;
import dev.regente.election.Lead;
import dev.regente.election.Preemption;
import dev.regente.election.RevokeReason;
import dev.regente.election.net.LoopbackPorts;
import dev.regente.election.platform.LogQueue;
import dev.regente.election.testing.FakeElection;
import dev.regente.support.LeadershipEnd;
import dev.regente.support.LeadershipEnd.Outcome;
import dev.regente.support.LeadershipEnd.Work;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;

/** Runs {@link LeadershipEnd} for a task, a component and the fake. Node 1 leads first, and its work ends only when the test lets it. */
class LeadershipEndIT {
    private static final Duration NO_LIMIT = Duration.ofMinutes(10);
    private static volatile LeadershipEndIT current;

    @TempDir
    Path directory;

    private final List<String> events = new CopyOnWriteArrayList<>();
    private final List<Election> nodes = new ArrayList<>();
    private final Instances instances = new Instances();
    private final CompletableFuture<Void> mayEnd = new CompletableFuture<>();
    private volatile boolean isHealthy = true;
    private volatile boolean mayOthersLead;
    private volatile boolean blocksLoop;
    private volatile boolean wasRefused;
    private LeadershipEnd cause;

    static class Beans {
        @Bean
        ElectionCustomizer customizer() {
            return current::configureFirst;
        }

        @Bean
        EligibilityCheck check() {
            return current::checkHealth;
        }
    }

    @LeaderOnly
    static class Feed implements SmartLifecycle {
        private final LeadershipEndIT test = current;
        private final Election election;
        private volatile Lead lead;

        Feed(Election election) {
            this.election = election;
        }

        @Override
        public void start() {
            lead = election.lead().orElseThrow();
            test.events.add("begins");
        }

        @Override
        public void stop() {
            test.cleanUp(lead);
            lead = null;
        }

        @Override
        public boolean isRunning() {
            return lead != null;
        }
    }

    /** Only its stop hook ends this task's wait. */
    private void work(Lead lead) throws InterruptedException {
        CompletableFuture<Boolean> stop = new CompletableFuture<>();
        lead.onStop(() -> stop.complete(lead.isStopRequested()));
        events.add(lead.isStopRequested() ? "begins with the stop flag" : "begins");
        if (!stop.join() || !Thread.interrupted()) {
            events.add("misses the flag or the interrupt");
        }
        cleanUp(lead);
    }

    private void cleanUp(Lead lead) {
        events.add("stops");
        mayEnd.join();
        events.add(lead.isValid() ? "ends" : "ends too late");
    }

    private Eligibility checkHealth() {
        return isHealthy ? Eligibility.eligible() : Eligibility.mustNotLead("no database");
    }

    private ElectionBuilder configure(ElectionBuilder node) {
        boolean preempts = cause == LeadershipEnd.PREEMPTION;
        return node.withoutWarmUp()
                .lease(Duration.ofSeconds(preempts || cause.outcome() == Outcome.NOBODY_WAITS ? 5 : 60))
                .preemption(preempts ? Preemption.afterStable(Duration.ofSeconds(6)) : Preemption.sticky());
    }

    private ElectionBuilder configureFirst(ElectionBuilder node) {
        // The receiver of the trace runs on the event loop.
        return configure(node).trace(line -> {
            if (line.contains("the-task-has-not-returned")) {
                wasRefused = true;
            }
            if (blocksLoop) {
                mayEnd.join();
            }
        });
    }

    private ElectionBuilder node(int id, String peers) {
        return Election.builder("work").node(id).peers(peers).data(directory.resolve("n" + id));
    }

    private String startOthers(LeadershipEnd end) throws Exception {
        cause = end;
        current = this;
        String peers = LoopbackPorts.peers(3);
        for (int id = 2; id <= 3; id++) {
            nodes.add(configure(node(id, peers))
                    .eligibleWhen(
                            () -> mayOthersLead ? Eligibility.eligible() : Eligibility.notEligible("not yet"),
                            Duration.ofMillis(20),
                            NO_LIMIT)
                    .onElected(lead -> events.add("successor"))
                    .build()
                    .start());
        }
        return peers;
    }

    private Duration limit() {
        return cause == LeadershipEnd.REFUSED_TRANSFER ? Duration.ofSeconds(3) : NO_LIMIT;
    }

    @AfterEach
    void closeAll() {
        mayEnd.complete(null);
        instances.close();
        nodes.forEach(Election::close);
    }

    static Stream<LeadershipEnd> task() {
        return LeadershipEnd.of(Work.TASK);
    }

    @ParameterizedTest
    @MethodSource
    void task(LeadershipEnd end) throws Exception {
        Election first = configureFirst(node(1, startOthers(end)))
                .eligibleWhen(this::checkHealth)
                .whileLeader(this::work, limit())
                .build();
        check(first.start(), first::close);
    }

    static Stream<LeadershipEnd> component() {
        return LeadershipEnd.of(Work.SPRING);
    }

    @ParameterizedTest
    @MethodSource
    void component(LeadershipEnd end) throws Exception {
        String peers = startOthers(end);
        var context = instances.start(
                "a",
                List.of(Instances.ReadyAtOnce.class, Beans.class, Feed.class),
                "regente.database=false",
                "regente.cluster=work",
                "regente.peers=" + peers,
                "regente.node=1",
                "regente.bind=" + peers.substring(2, peers.indexOf(',')),
                "regente.data=" + directory.resolve("n1"),
                "regente.stop-timeout=" + limit());
        try (CapturedLog log = new CapturedLog()) {
            check(context.getBean(Election.class), context::close);
            String warning = "leadership was lost while the components";
            if (end.outcome() == Outcome.NOBODY_WAITS) {
                await(() -> log.text().contains(warning), log::text);
            } else {
                LogQueue.SHARED.flush();
                assertThat(log.text()).doesNotContain(warning);
            }
        }
    }

    private void check(Election first, Runnable close) throws Exception {
        nodes.add(first);
        await(() -> !events.isEmpty(), first::explain);
        await(() -> nodes.stream()
                .allMatch(node -> !node.votingState().isImpaired()
                        && node.leadership().leader().isPresent()));
        Lead lead = first.lead().orElseThrow();
        mayOthersLead = true;
        var call = inBackground(() -> {
            switch (cause) {
                case CLOSE -> close.run();
                case TRANSFER -> await(() -> first.handOff(0).join().done() || !lead.isValid());
                case REMOVAL -> first.members().remove(1, line -> {});
                case PREEMPTION -> {}
                case ELIGIBILITY -> isHealthy = false;
                case LOST_LEASE -> first.control().isolate(true);
                case BLOCKED_EVENT_LOOP -> blocksLoop = true;
                // Until a follower is ready, the refusal stops no work.
                case REFUSED_TRANSFER ->
                    await(() ->
                            events.contains("stops") || !first.control().request(new ElectionRequest.HandOff(null)));
            }
        });
        await(() -> events.contains("stops"), () -> events);
        switch (cause.outcome()) {
            case SUCCESSOR_WAITS -> awaitRenewals(lead);
            case NOBODY_WAITS -> await(() -> events.contains("successor"), () -> events);
            case STARTS_AGAIN -> await(() -> wasRefused, () -> events);
        }
        endWorkAndCheckEvents();
        call.join();
    }

    /** Gives a node that does not wait for its work several heartbeats to show that. */
    private static void awaitRenewals(Lead lead) {
        Duration[] last = {lead.remaining()};
        AtomicInteger renewals = new AtomicInteger();
        await(() -> {
            Duration before = last[0];
            last[0] = lead.remaining();
            return last[0].isZero() || (last[0].compareTo(before) > 0 && renewals.incrementAndGet() == 4);
        });
    }

    private void endWorkAndCheckEvents() {
        mayEnd.complete(null);
        if (cause.outcome() == Outcome.STARTS_AGAIN) {
            await(() -> events.size() >= 4, () -> events);
            assertThat(events).containsExactly("begins", "stops", "ends", "begins");
        } else if (cause.outcome() == Outcome.NOBODY_WAITS) {
            await(() -> events.contains("ends too late"), () -> events);
            assertThat(events).containsOnly("begins", "stops", "successor", "ends too late");
        } else {
            await(() -> events.contains("successor"), () -> events);
            // The work runs once more if the target was lost while the work stopped.
            assertThat(String.join(" ", events)).matches("(begins stops ends )+(successor ?)+");
        }
    }

    static Stream<LeadershipEnd> fake() {
        return LeadershipEnd.of(Work.FAKE);
    }

    @ParameterizedTest
    @MethodSource
    void fake(LeadershipEnd end) {
        cause = end;
        FakeElection fake = FakeElection.leading()
                .onRevoked((lead, reason) -> events.add("successor"))
                .whileLeader(this::work);
        await(() -> !events.isEmpty());
        var call = inBackground(() -> {
            switch (end) {
                case CLOSE -> fake.stopGracefully(RevokeReason.CLOSED, NO_LIMIT);
                case TRANSFER -> fake.stopGracefully(RevokeReason.HANDED_OFF, NO_LIMIT);
                case ELIGIBILITY -> fake.stopGracefully(RevokeReason.STEPPED_DOWN, NO_LIMIT);
                default -> fake.loseLeader();
            }
        });
        await(() -> events.contains("stops"), () -> events);
        endWorkAndCheckEvents();
        call.join();
    }

    private static CompletableFuture<Void> inBackground(Executable action) {
        return CompletableFuture.runAsync(() -> assertDoesNotThrow(action), task -> new Thread(task).start());
    }
}
