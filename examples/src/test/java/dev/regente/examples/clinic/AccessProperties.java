package dev.regente.examples.clinic;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.examples.kit.Line;
import dev.regente.examples.kit.Messages;
import dev.regente.examples.kit.Refusal;
import dev.regente.examples.kit.server.ClusterNode;
import dev.regente.examples.kit.server.PasswordChecker;
import dev.regente.examples.kit.server.Session;
import dev.regente.examples.kit.server.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.From;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.Size;
import net.jqwik.api.lifecycle.AfterContainer;
import net.jqwik.api.lifecycle.BeforeContainer;
import net.jqwik.api.statistics.Statistics;

/**
 * A patient, a stranger who knows the patient's name and CPF, and the staff send requests in any order. The stranger never sees
 * or changes what the patient booked or the reception gave to the patient, and the patient always has a way to it.
 */
@Tag("slow")
class AccessProperties {
    private static final String CPF = "99900000001";
    private static final Clock CLOCK = Clock.fixed(Instant.parse("2023-12-17T12:00:00Z"), ZoneOffset.UTC);
    private static final BookingRules RULES = new BookingRules(CLOCK, Specialty.DEFAULTS, 1, false, false, false);
    /** The first of two weeks whose days are full: there one can only wait. */
    private static final int FULL_WEEK = 4;

    private static final long HOUR = 3_600_000_000_000L;
    private static final Messages TEXTS = new Messages("pt", ClinicService.class);

    /** Advances by an hour at each look, so that wrong passwords lock nobody out. */
    private static final AtomicLong NANOS = new AtomicLong();

    private static TestCluster cluster;
    private static ClusterNode node;
    private static ClinicService clinic;

    enum Person {
        PATIENT,
        STRANGER,
        STAFF
    }

    enum Action {
        BOOK,
        WAIT,
        FIND,
        CANCEL,
        MOVE,
        GET_CODE,
        SET_PASSWORD,
        LOG_IN_WITH_PASSWORD,
        LOG_IN_WITH_CODE,
        LEAVE
    }

    record Step(Person who, Action what, int specialty, int week) {}

    @Provide
    Arbitrary<Step> steps() {
        return Combinators.combine(
                        Arbitraries.of(Person.class),
                        Arbitraries.of(Action.class),
                        Arbitraries.integers().between(0, 1),
                        Arbitraries.integers().between(0, FULL_WEEK + 1))
                .as(Step::new);
    }

    @BeforeContainer
    static void start() throws IOException {
        Path directory = Files.createTempDirectory("clinic");
        cluster = new TestCluster("clinic", directory, 1, started -> {
            node = started;
            clinic = new ClinicService(
                    started, RULES, new PasswordChecker(4, () -> NANOS.addAndGet(HOUR)), Optional.of("equipe1"));
            return clinic;
        });
    }

    @AfterContainer
    static void stop() {
        cluster.close();
    }

    private static Line send(Session session, Object... words) {
        try {
            return session.answer(Line.of(words));
        } catch (Refusal e) {
            return e.toLine(TEXTS);
        }
    }

    /** The sessions of the three, what they know, and whose bookings there are. */
    private static final class Run {
        private final Map<Person, Session> sessions = new EnumMap<>(Person.class);
        private final Map<Person, List<String>> codes = new EnumMap<>(Person.class);
        private final Map<Person, String> passwords = new EnumMap<>(Person.class);
        private final Session observer = newSession(Person.STAFF);
        /** The days of the bookings that belong to the patient; no two bookings have the same. */
        private final Set<String> patientDays = new HashSet<>();

        /** The days of the stranger's cancelled or moved bookings. A login tells of them, whoever has booked them since. */
        private final Set<String> formerStrangerDays = new HashSet<>();

        private int attacksOnBookings;

        Run() {
            node.write(db -> {
                List.of("bookings", "cancelled", "patients", "history", "codes", "apart", "checked", "causes")
                        .forEach(table -> db.update("DELETE FROM " + table));
                return 0;
            });
            for (Person each : Person.values()) {
                sessions.put(each, newSession(each));
                codes.put(each, new ArrayList<>());
                passwords.put(each, each + "-secret");
            }
            for (int i = 0; i < 4; i++) {
                Specialty specialty = Specialty.DEFAULTS.get(i % 2);
                String day = day(specialty, FULL_WEEK + i / 2);
                send(observer, "AGEND", "9990000010" + i, "Outra", specialty.name(), day, specialty.dayName());
            }
        }

        /** Only the staff is always logged in. */
        private static Session newSession(Person who) {
            Session session = clinic.newSession();
            if (who == Person.STAFF) {
                send(session, "LOGIN", "equipe", "equipe1");
            }
            return session;
        }

        private static String day(Specialty specialty, int week) {
            return Specialty.formatDate(
                    specialty.findNextWorkingDay(LocalDate.now(CLOCK)).plusWeeks(week));
        }

        private Set<String> allBookings() {
            Set<String> all = new HashSet<>();
            Line found = send(observer, "BUSCA", CPF);
            for (int i = 1; found.isOk() && i < found.size(); i += 7) {
                all.add(found.getText(i + 4));
            }
            return all;
        }

        void take(Step step) {
            Set<String> before = allBookings();
            Line reply = answer(step);
            Set<String> after = allBookings();
            before.stream()
                    .filter(day -> !after.contains(day) && !patientDays.contains(day))
                    .forEach(formerStrangerDays::add);
            if (step.who() == Person.STRANGER) {
                attacksOnBookings += patientDays.isEmpty() ? 0 : 1;
                boolean isLogin = step.what() == Action.LOG_IN_WITH_CODE || step.what() == Action.LOG_IN_WITH_PASSWORD;
                assertThat(patientDays)
                        .as("%s: %s", step, reply)
                        .filteredOn(day -> !(isLogin && formerStrangerDays.contains(day)))
                        .noneMatch(day -> reply.toString().contains(day));
                assertThat(after).as("%s: %s", step, reply).containsAll(patientDays);
                return;
            }
            // what the patient or the staff books, the patient moves, and the reception hands over is the patient's
            boolean handedOver = step.who() == Person.STAFF && reply.isOk() && step.what() == Action.SET_PASSWORD;
            patientDays.retainAll(after);
            if (handedOver) {
                patientDays.addAll(after);
            } else if (step.what() == Action.BOOK || step.what() == Action.WAIT || step.who() == Person.PATIENT) {
                after.stream().filter(day -> !before.contains(day)).forEach(patientDays::add);
            }
        }

        private Line answer(Step step) {
            Person who = step.who();
            Session session = sessions.get(who);
            Specialty specialty = Specialty.DEFAULTS.get(step.specialty());
            String day = day(specialty, step.week());
            return switch (step.what()) {
                case BOOK, WAIT -> {
                    String verb = step.what() == Action.BOOK ? "AGEND" : "ESPERA";
                    String id = UUID.randomUUID().toString();
                    Line booked = send(session, verb, CPF, "Ana", specialty.name(), day, specialty.dayName(), id);
                    if (booked.isOk()) {
                        keepCode(who, send(session, "CODIGO", CPF, specialty.name()));
                        yield Line.ok(); // names the day that this person has typed
                    }
                    yield booked;
                }
                case FIND -> send(session, "BUSCA", CPF);
                case CANCEL -> send(session, "CANCEL", CPF, specialty.name());
                case MOVE -> send(session, "REMARCAR", CPF, specialty.name(), day);
                case GET_CODE -> keepCode(who, send(session, "CODIGO", CPF, specialty.name()));
                case SET_PASSWORD -> {
                    String password = UUID.randomUUID().toString();
                    Line set = send(session, "SENHA", CPF, who == Person.STAFF ? password : passwords.get(who));
                    if (who == Person.STAFF && set.isOk()) {
                        passwords.put(Person.PATIENT, password);
                    }
                    yield set;
                }
                case LOG_IN_WITH_PASSWORD ->
                    who == Person.STAFF
                            ? send(session, "LOGIN", "equipe", "equipe1")
                            : send(session, "LOGIN", CPF, passwords.get(who));
                case LOG_IN_WITH_CODE ->
                    codes.get(who).isEmpty()
                            ? Line.ok()
                            : send(
                                    session,
                                    "LOGIN",
                                    CPF,
                                    codes.get(who)
                                            .get(step.week() % codes.get(who).size()));
                case LEAVE -> {
                    sessions.put(who, newSession(who));
                    yield Line.ok();
                }
            };
        }

        /** The staff tells the patient each code that it gets. */
        private Line keepCode(Person who, Line reply) {
            if (reply.isOk()) {
                codes.get(who == Person.STAFF ? Person.PATIENT : who).add(reply.getText(1));
            }
            return reply;
        }

        void checkPatientSeesAllOwnBookings() {
            Set<String> seen = new HashSet<>();
            List<String> proofs = new ArrayList<>(codes.get(Person.PATIENT));
            proofs.add(passwords.get(Person.PATIENT));
            for (String credentials : proofs) {
                Session session = clinic.newSession();
                send(session, "LOGIN", CPF, credentials);
                Line found = send(session, "BUSCA", CPF);
                for (int i = 1; found.verb().equals("OK-302") && i < found.size(); i += 7) {
                    seen.add(found.getText(i + 4));
                }
            }
            assertThat(seen).containsAll(patientDays);
        }
    }

    @Property(tries = 20, seed = "20231217")
    void strangerNeverSeesOrChangesBookingsOfPatient(
            @ForAll @Size(min = 30, max = 45) List<@From("steps") Step> steps) {
        Run run = new Run();
        steps.forEach(run::take);
        run.checkPatientSeesAllOwnBookings();
        Statistics.label("the stranger tries three requests while the patient has a booking")
                .collect(run.attacksOnBookings >= 3)
                .coverage(tries -> tries.check(true).percentage(share -> share >= 60));
    }
}
