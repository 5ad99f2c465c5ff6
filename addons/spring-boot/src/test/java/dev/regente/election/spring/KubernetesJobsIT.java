package dev.regente.election.spring;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.election.Election;
import dev.regente.election.spring.internal.jobs.LeaderOnlyJobs;
import dev.regente.support.KubeApiServer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.availability.ApplicationAvailabilityBean;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/** {@code regente.kubernetes=true}, against a real API server. */
class KubernetesJobsIT {
    @TempDir
    Path directory;

    @EnableScheduling
    static class Job {
        private final BlockingQueue<Boolean> runs = new LinkedBlockingQueue<>();

        @Scheduled(fixedRate = 500)
        @LeaderOnly(name = "report")
        public void run() {
            runs.add(true);
        }

        public BlockingQueue<Boolean> runs() {
            return runs;
        }
    }

    static class TwoGroups {
        @Scheduled(fixedRate = 1000)
        @LeaderOnly(group = "mail")
        public void mail() {}

        @Scheduled(fixedRate = 1000)
        @LeaderOnly(group = "reports")
        public void report() {}
    }

    @Import({ElectionAutoConfiguration.class, ApplicationAvailabilityBean.class, Job.class})
    static class Application {}

    private AnnotationConfigApplicationContext start(String name, String value) {
        AnnotationConfigApplicationContext context = TestContext.start(
                null,
                Application.class,
                "regente.kubernetes",
                "true",
                "spring.application.name",
                "orders",
                "KUBECONFIG",
                directory.resolve("kubeconfig").toString(),
                name,
                value);
        AvailabilityChangeEvent.publish(context, ReadinessState.ACCEPTING_TRAFFIC);
        return context;
    }

    @Test
    @Timeout(600)
    void jobMovesWithTheLeadershipAndKeepsItsSlotsInLeases() throws Exception {
        try (KubeApiServer server = KubeApiServer.start(directory)) {
            AnnotationConfigApplicationContext second;
            try (AnnotationConfigApplicationContext first = start("regente.safety", "tokens")) {
                first.getBean(Job.class).runs().take();
                assertThat(first.getBean(Election.class).config().lease()).hasSeconds(15);
                second = start("regente.safety", "tokens");
            }
            try (second) {
                second.getBean(Job.class).runs().take();
                assertThat(server.runKubectl("get", "leases"))
                        .contains("orders ", "orders.slots1.report", "orders.slots2.report");
            }
        }
    }

    @Test
    @Timeout(600)
    void groupsStartDuringAnOutageAndAreSpreadWithoutConnections() throws Exception {
        try (KubeApiServer server = KubeApiServer.start(directory);
                Instances instances = new Instances()) {
            List<Map<String, Election>> groups = new ArrayList<>();
            server.kill();
            for (int count : new int[] {2, 1}) {
                groups.add(instances
                        .start(
                                "instance" + count,
                                List.of(JobGroupsIT.Scheduling.class, TwoGroups.class),
                                "regente.database=false",
                                "regente.kubernetes=true",
                                "regente.lease=1s",
                                "KUBECONFIG=" + directory.resolve("kubeconfig"))
                        .getBean(LeaderOnlyJobs.class)
                        .groupElections());
                if (count == 2) {
                    await(() -> groups.get(0).get("mail").explain().toString().contains("failed at the start"));
                    server.startApiServer();
                }
                await(() -> groups.stream()
                        .allMatch(each -> each.values().stream()
                                        .filter(Election::isLeader)
                                        .count()
                                == count));
            }
            assertThat(server.runKubectl("get", "leases")).contains("orders-job-groups.mail ");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "regente.peers, 1=127.0.0.1:0, regente.kubernetes=true and regente.peers are both set",
        "regente.database, true, regente.kubernetes=true and regente.database are both set",
        "spring.application.name, '', needs a name that distinguishes this application from others in the same namespace",
        "any, '', kubeconfig does not exist"
    })
    void wrongSettingIsNamed(String name, String value, String message) {
        assertThatThrownBy(() -> start(name, value)).hasStackTraceContaining(message);
    }
}
