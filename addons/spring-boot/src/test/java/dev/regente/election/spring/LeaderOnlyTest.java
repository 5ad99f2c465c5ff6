package dev.regente.election.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.election.schedule.SlotStore;
import dev.regente.election.spring.internal.jobs.LeaderOnlyJobs;
import dev.regente.election.spring.other.Report;
import dev.regente.election.testing.FakeElection;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.jms.annotation.JmsListener;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.scheduling.annotation.Scheduled;

/** Tests methods that only the leader runs. There is no scheduler: the test calls them itself. */
class LeaderOnlyTest {
    private final FakeElection election = FakeElection.leading();

    @TempDir
    java.nio.file.Path directory;

    /** A bean with methods for the leader. */
    static class Duties {
        final List<String> done = new ArrayList<>();

        @LeaderOnly
        public void clean() {
            done.add("clean");
        }

        @LeaderOnly
        public void fail() {
            throw new IllegalStateException("no paper");
        }

        @Scheduled(cron = "0 0 2 * * *", zone = "America/Sao_Paulo")
        @LeaderOnly(name = "report")
        public void report() {
            done.add("report " + CurrentSlot.get());
        }

        public List<String> done() {
            return done;
        }
    }

    /** Invalid: a follower would have no value to return. */
    static class Answers {
        @LeaderOnly
        public int count() {
            return 1;
        }
    }

    /** Invalid: a final method cannot be intercepted, and would run on every node. */
    static class Hidden {
        @LeaderOnly
        public final void work() {}
    }

    /** Invalid: the method is visible only in the package of the parent. */
    static class MonthlyReport extends Report {}

    interface Printer {
        void print();
    }

    /** As with {@code @Transactional} and proxies for interfaces: other beans know only the interface. */
    static class Office {
        final List<String> done = new ArrayList<>();

        @Bean
        Printer printer() {
            return (Printer) new ProxyFactory(new Job(done)).getProxy();
        }

        record Job(List<String> done) implements Printer {
            @Scheduled(fixedRateString = "P3650D")
            @LeaderOnly
            @Override
            public void print() {
                done.add("printed for " + CurrentSlot.get().isPresent());
            }
        }
    }

    /** An annotation of the application, which stands for both others. */
    @Target(ElementType.METHOD)
    @Retention(RetentionPolicy.RUNTIME)
    @LeaderOnly
    @interface OnLeader {}

    /** The methods of a class and of its interface or parent are the same for callers. */
    abstract static class Parent {
        final List<String> done = new ArrayList<>();

        @LeaderOnly
        public void inherited() {}

        public List<String> done() {
            return done;
        }
    }

    static class Child extends Parent {
        @Override
        public void inherited() {
            done.add("inherited");
        }

        @OnLeader
        public void composed() {
            done.add("composed");
        }
    }

    private AnnotationConfigApplicationContext start(Class<?> bean, String... properties) {
        return TestContext.start(election, bean, properties);
    }

    @Test
    void followerSkipsMethod() {
        try (var context = start(Duties.class)) {
            Duties duties = context.getBean(Duties.class);
            duties.clean();
            election.follow(2);
            duties.clean();
            duties.fail();
            assertThat(duties.done()).containsExactly("clean");
        }
    }

    @Test
    void exceptionOfMethodReachesCaller() {
        try (var context = start(Duties.class)) {
            Duties duties = context.getBean(Duties.class);
            assertThatThrownBy(duties::fail)
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessage("no paper");
        }
    }

    @Test
    void annotationOfParentAndComposedAnnotationCount() {
        try (var context = start(Child.class)) {
            Child child = context.getBean(Child.class);
            child.inherited();
            election.follow(2);
            child.inherited();
            child.composed();
            assertThat(child.done()).containsExactly("inherited");
        }
    }

    /** A test, or an administrator's "run it now". */
    @Test
    void scheduledMethodRunsAtOnceWhenApplicationCallsIt() {
        try (var context = start(Duties.class, "regente.slots", directory.toString())) {
            Duties duties = context.getBean(Duties.class);
            duties.report();
            duties.report();
            assertThat(duties.done()).containsExactly("report Optional.empty", "report Optional.empty");
            election.follow(2);
            duties.report();
            assertThat(duties.done()).hasSize(2);
        }
    }

    @Test
    void startFailsWithoutElection() {
        assertThatThrownBy(() -> TestContext.start(null, Duties.class))
                .hasMessageContaining("set regente.database=true or regente.peers, or give a LeaderElection bean");
    }

    @Test
    void finalMethodIsRejected() {
        assertThatThrownBy(() -> start(Hidden.class))
                .hasStackTraceContaining("calls of Hidden.work cannot be intercepted");
    }

    @Test
    void methodThatIsHiddenInOtherPackageIsRejected() {
        assertThatThrownBy(() -> start(MonthlyReport.class))
                .hasStackTraceContaining("calls of Report.write cannot be intercepted")
                .hasStackTraceContaining("make the method protected or public");
    }

    @Test
    void jobBehindInterfaceRuns() throws Exception {
        SlotStore.inFiles(directory).replace("Job.print", null, new SlotStore.Slot(Instant.EPOCH, 1, true));
        try (var context = start(Office.class, "regente.slots", directory.toString())) {
            int ran = context.getBean(LeaderOnlyJobs.class).jobs().get(0).job().runDue(election);
            assertThat(ran).isOne();
            assertThat(context.getBean(Office.class).done).containsExactly("printed for true");
        }
    }

    static class AnnotatedListener {
        @JmsListener(destination = "orders")
        @LeaderOnly
        public void on(String message) {}
    }

    static class RepeatedListener {
        @JmsListener(destination = "orders")
        @JmsListener(destination = "returns")
        @OnLeader
        public void on(String message) {}
    }

    static class PlainListener implements MessageListener {
        @LeaderOnly
        @Override
        public void onMessage(Message message) {}
    }

    @ParameterizedTest
    @ValueSource(classes = {AnnotatedListener.class, RepeatedListener.class, PlainListener.class})
    void messageListenerIsRejected(Class<?> listener) {
        assertThatThrownBy(() -> start(listener))
                .rootCause()
                .hasMessageStartingWith(listener.getSimpleName() + ".on")
                .hasMessageContainingAll("would drop its messages", "regente.listeners", "tryAsLeader");
    }

    static class AsyncJob {
        @Async
        @Scheduled(fixedRate = 1000)
        @LeaderOnly(exactlyOnce = true)
        public void run() {}
    }

    @Async
    static class AsyncClass {
        @LeaderOnly
        public void run() {}
    }

    @ParameterizedTest
    @ValueSource(classes = {AsyncJob.class, AsyncClass.class})
    void asyncMethodIsRejected(Class<?> bean) {
        assertThatThrownBy(() -> start(bean))
                .rootCause()
                .hasMessageContainingAll(bean.getSimpleName() + ".run is @Async", "remove @Async");
    }

    @EnableAsync
    @Import({AsyncCaller.class, Tokens.class})
    static class AsyncApplication {}

    static class AsyncCaller {
        @Async
        public void call(Tokens tokens, CompletableFuture<Long> seen) {
            tokens.report(seen);
        }
    }

    static class Tokens {
        @LeaderOnly
        public void report(CompletableFuture<Long> seen) {
            seen.complete(CurrentToken.get().orElseThrow());
        }
    }

    @Test
    void asyncMethodMayCallALeaderOnlyOne() {
        try (var context = start(AsyncApplication.class)) {
            CompletableFuture<Long> seen = new CompletableFuture<>();
            context.getBean(AsyncCaller.class).call(context.getBean(Tokens.class), seen);
            assertThat(seen).succeedsWithin(Duration.ofMinutes(5)).isEqualTo(FakeElection.TOKEN);
        }
    }

    @Test
    void methodWithReturnValueIsRejected() {
        assertThatThrownBy(() -> start(Answers.class))
                .hasRootCauseMessage("a @LeaderOnly method must return void, but Answers.count returns int");
    }
}
