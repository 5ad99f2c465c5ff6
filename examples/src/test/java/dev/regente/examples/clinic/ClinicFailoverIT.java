package dev.regente.examples.clinic;

import static dev.regente.examples.kit.Replies.OK;
import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.examples.kit.Line;
import dev.regente.examples.kit.client.ClusterClient;
import dev.regente.examples.kit.server.PasswordChecker;
import dev.regente.examples.kit.server.TestCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Coordinators stop while patients book: each acknowledged booking exists once, and no day has more than five. */
class ClinicFailoverIT {
    private static final int THREADS = 3;
    private static final int EACH = 25;

    @TempDir
    Path dir;

    private final AtomicInteger requests = new AtomicInteger();

    @Test
    void bookingsAreNeitherLostNorDuplicated() throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(THREADS);
        try (TestCluster cluster =
                new TestCluster("clinic", dir, TestCluster.Setup.withShortTimes(dir.resolve("clinic.db")), 3, node -> {
                    PasswordChecker passwords = new PasswordChecker(4, System::nanoTime);
                    BookingRules rules =
                            new BookingRules(Clock.systemUTC(), Specialty.DEFAULTS, 5, false, false, false);
                    return new ClinicService(node, rules, passwords, Optional.of("equipe1"));
                })) {
            List<Future<List<Line>>> patients = new ArrayList<>();
            for (int i = 0; i < THREADS; i++) {
                int number = i;
                patients.add(threads.submit(() -> book(cluster, number)));
            }
            for (int stop = 1; stop <= 2; stop++) {
                int due = stop * THREADS * EACH / 3;
                await(() -> requests.get() >= due || patients.stream().allMatch(Future::isDone));
                int coordinator = cluster.awaitActive();
                cluster.stop(coordinator);
                cluster.start(coordinator);
            }
            List<Line> booked = new ArrayList<>();
            for (Future<List<Line>> each : patients) {
                booked.addAll(each.get());
            }
            try (ClusterClient staff = cluster.createClient()) {
                assertThat(staff.login("LOGIN", "equipe", "equipe1")).is(OK);
                List<Line> agenda = staff.call("AGENDA").getNestedLinesFrom(1);
                assertThat(agenda).containsExactlyInAnyOrderElementsOf(booked);
                assertThat(agenda.stream().map(each -> each.slice(3, 7)))
                        .as("specialist, day and time")
                        .doesNotHaveDuplicates();
                assertThat(booked)
                        .as("75 wanted a place, and 10 days have 5 each")
                        .hasSize(50);
            }
        } finally {
            threads.shutdownNow();
        }
    }

    /** Each patient requests one of ten days, once. */
    private List<Line> book(TestCluster cluster, int number) throws IOException {
        List<Line> booked = new ArrayList<>();
        Specialty general = Specialty.DEFAULTS.get(0);
        LocalDate first =
                general.findNextWorkingDay(LocalDate.now(ZoneId.of("UTC")).plusDays(1));
        try (ClusterClient client = cluster.createClient()) {
            for (int i = 0; i < EACH; i++) {
                int patient = number * EACH + i;
                Line reply = client.call(
                        "AGEND",
                        String.format("888%08d", patient),
                        "Ana de Teste",
                        general.name(),
                        Specialty.formatDate(first.plusWeeks(patient % 10)),
                        general.dayName(),
                        "id-" + patient);
                requests.incrementAndGet();
                if (reply.isOk()) {
                    booked.add(reply.sliceFrom(1));
                } else {
                    assertThat(reply).isEqualTo(Line.of("ERRO-110"));
                }
            }
        }
        return booked;
    }
}
