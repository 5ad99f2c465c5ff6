package dev.regente.examples.clinic;

import static dev.regente.examples.kit.Replies.OK;
import static dev.regente.examples.kit.Replies.refused;
import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.Election;
import dev.regente.examples.kit.HostPort;
import dev.regente.examples.kit.Line;
import dev.regente.examples.kit.client.ClusterClient;
import dev.regente.examples.kit.client.LineConnection;
import dev.regente.examples.kit.demo.Script;
import dev.regente.examples.kit.server.ClusterNode;
import dev.regente.examples.kit.server.LineServer;
import dev.regente.examples.kit.server.OperationLog;
import dev.regente.examples.kit.server.PasswordChecker;
import dev.regente.examples.kit.server.Service;
import dev.regente.examples.kit.server.SharedStore;
import dev.regente.examples.kit.server.TestCluster;
import dev.regente.kit.FreePorts;
import dev.regente.support.ClusterTimes;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Tests the clinic with three nodes, real sockets and the lines that clients send. */
class ClinicServerIT {
    private static final String PASSWORD = "secret1";
    private static final String GENERAL = "CLINICO GERAL";
    private static final String SKIN = "DERMATOLOGISTA";
    private static final String FOOD = "NUTRICIONISTA";
    private static final String MONDAY = "SEGUNDA-FEIRA";
    private static final String WEDNESDAY = "QUARTA-FEIRA";
    private static final String FRIDAY = "SEXTA-FEIRA";
    private static final int DAYS_AHEAD = 180;

    /** A Sunday, 17/12/2023. */
    private static final Clock CLOCK = Clock.fixed(Instant.parse("2023-12-17T12:00:00Z"), ZoneOffset.UTC);

    @TempDir
    static Path dir;

    private static TestCluster cluster;
    private static int patients;
    private static int weeks;

    private static BookingRules defaultRules(Clock clock) {
        return new BookingRules(clock, Specialty.DEFAULTS, 5, false, false, false);
    }

    private static TestCluster start(Path directory, int nodes, BookingRules rules) throws IOException {
        PasswordChecker passwords = new PasswordChecker(4, System::nanoTime);
        return new TestCluster(
                "clinic",
                Files.createDirectories(directory),
                nodes,
                node -> new ClinicService(node, rules, passwords, Optional.of("equipe1")));
    }

    /** All tests use a database that release 0.1 created. */
    @BeforeAll
    static void start() throws IOException {
        try (InputStream older = ClinicServerIT.class.getResourceAsStream("/released/0.1/clinic.db")) {
            Files.copy(older, dir.resolve("clinic.db"));
        }
        cluster = start(dir, 3, defaultRules(CLOCK));
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private static LineConnection connect() throws IOException {
        return cluster.connect();
    }

    /** A new CPF at each call, so that tests are independent. */
    private static String cpf() {
        return String.format("999000%05d", ++patients);
    }

    /** A Monday that no other test has used. */
    private static LocalDate week() {
        return LocalDate.of(2023, 12, 18).plusWeeks(weeks++);
    }

    private static Line book(LineConnection clinic, String cpf, String specialty, LocalDate monday) throws IOException {
        int days = specialty.equals(GENERAL) ? 0 : specialty.equals(SKIN) ? 2 : 4;
        String day = specialty.equals(GENERAL) ? MONDAY : specialty.equals(SKIN) ? WEDNESDAY : FRIDAY;
        return clinic.call("AGEND", cpf, "Ana de Teste", specialty, Specialty.formatDate(monday.plusDays(days)), day);
    }

    private static String verbAndTime(Line reply) {
        return reply.verb() + (reply.size() > 7 ? " " + reply.getText(7) : "");
    }

    @Test
    void dataOfFirstReleaseIsKept() throws IOException {
        Line zelia = Line.of("AGEND", "11122233344", "ZÉLIA PRADO", GENERAL, "12/01/2026", MONDAY, "08:00");
        Line otto = Line.of("AGEND", "22233344455", "OTTO PRADO", GENERAL, "12/01/2026", MONDAY, "08:30");
        try (LineConnection clinic = connect()) {
            assertThat(clinic.call("LOGIN", "11122233344", "zelia-secret")).is(OK);
            assertThat(clinic.call("BUSCA", "11122233344").sliceFrom(1)).isEqualTo(zelia);
            assertThat(clinic.call("LOGIN", "equipe", "equipe1")).is(OK);
            assertThat(clinic.call("BUSCA", "22233344455").sliceFrom(1)).isEqualTo(otto);
        }
    }

    @Test
    void repliesAreAsDocumented() throws IOException {
        String cpf = cpf();
        try (LineConnection clinic = connect()) {
            assertThat(clinic.call("LISTA").getNestedLinesFrom(1).stream().map(each -> each.slice(0, 2)))
                    .containsExactly(Line.of(GENERAL, MONDAY), Line.of(SKIN, WEDNESDAY), Line.of(FOOD, FRIDAY));
            LocalDate monday = week();
            String date = Specialty.formatDate(monday.plusDays(2));
            Line record = Line.of("AGEND", cpf, "ANA DE TESTE", SKIN, date, WEDNESDAY, "08:00");
            Line booked = clinic.call("AGEND", cpf, "Ana de Teste", "dermatologista", date, "quarta-feira");
            assertThat(booked.verb()).isEqualTo("OK-300");
            assertThat(booked.sliceFrom(1)).isEqualTo(record);
            assertThat(clinic.call("AGEND", cpf, "Ana de Teste", SKIN, date, WEDNESDAY))
                    .isEqualTo(Line.of("ERRO-111"));
            assertThat(clinic.call("SENHA", cpf, PASSWORD)).isEqualTo(Line.ok("Senha guardada"));
            assertThat(clinic.call("LOGIN", cpf, PASSWORD)).is(OK);
            Line found = clinic.call("BUSCA", cpf);
            assertThat(found.verb()).isEqualTo("OK-302");
            assertThat(found.sliceFrom(1)).isEqualTo(record);
            Line cancelled = clinic.call("CANCEL", cpf);
            assertThat(cancelled.verb()).isEqualTo("OK-301");
            assertThat(cancelled.sliceFrom(1)).isEqualTo(record);
            assertThat(clinic.call("BUSCA", cpf)).isEqualTo(Line.of("ERRO-112"));
            assertThat(clinic.call("CANCEL", cpf)).isEqualTo(Line.of("ERRO-113"));
        }
    }

    @Test
    void dayHasFivePlaces() throws IOException {
        LocalDate monday = week();
        List<String> replies = new ArrayList<>();
        try (LineConnection clinic = connect()) {
            for (int i = 0; i < 7; i++) {
                replies.add(verbAndTime(book(clinic, cpf(), GENERAL, monday)));
            }
        }
        assertThat(replies)
                .containsExactly(
                        "OK-300 08:00",
                        "OK-300 08:30",
                        "OK-300 09:00",
                        "OK-300 09:30",
                        "OK-300 10:00",
                        "ERRO-110",
                        "ERRO-110");
    }

    @Test
    void rulesOfOriginalCanBeConfigured() throws IOException {
        try (TestCluster original = start(
                        dir.resolve("original"), 1, new BookingRules(CLOCK, Specialty.DEFAULTS, 6, true, true, true));
                LineConnection clinic = original.connect()) {
            LocalDate monday = LocalDate.of(2023, 12, 18);
            List<String> patients = new ArrayList<>();
            List<String> replies = new ArrayList<>();
            for (int i = 0; i < 7; i++) {
                patients.add(cpf());
                replies.add(verbAndTime(book(clinic, patients.get(i), GENERAL, monday)));
            }
            assertThat(replies)
                    .containsExactly(
                            "OK-300 08:00",
                            "OK-300 08:30",
                            "OK-300 09:00",
                            "OK-300 09:30",
                            "OK-300 10:00",
                            "OK-300 10:30",
                            "ERRO-110");
            assertThat(book(clinic, patients.get(0), GENERAL, monday).verb())
                    .as("vacancy before duplicate")
                    .isEqualTo("ERRO-110");
            assertThat(verbAndTime(clinic.call("CANCEL", patients.get(0))))
                    .as("without a login")
                    .isEqualTo("OK-301 08:00");
            assertThat(verbAndTime(clinic.call("BUSCA", patients.get(5)))).isEqualTo("OK-302 10:00");
            assertThat(verbAndTime(book(clinic, patients.get(6), GENERAL, monday)))
                    .isEqualTo("OK-300 10:30");
            assertThat(clinic.call("SENHA", patients.get(6), PASSWORD)).is(OK);
            assertThat(clinic.call("CANCEL", patients.get(1))).is(OK);
            assertThat(clinic.call("LOGIN", patients.get(6), PASSWORD).getText(1))
                    .isEqualTo("seu horário mudou de 10:30 para: CLINICO GERAL 18/12/2023 10:00");
        }
    }

    @Test
    void duplicateBookingIsReportedBeforeFullDay() throws IOException {
        LocalDate monday = week();
        String first = cpf();
        try (LineConnection clinic = connect()) {
            book(clinic, first, SKIN, monday);
            for (int i = 0; i < 4; i++) {
                assertThat(book(clinic, cpf(), SKIN, monday)).is(OK);
            }
            assertThat(book(clinic, first, SKIN, monday)).isEqualTo(Line.of("ERRO-111"));
            assertThat(book(clinic, cpf(), SKIN, monday)).isEqualTo(Line.of("ERRO-110"));
        }
    }

    @Test
    void serializedObjectsAreRejected() throws IOException {
        try (LineConnection clinic = connect()) {
            clinic.send(new byte[] {(byte) 0x80, 4, (byte) 0x95, 0x0b, 0, 0, 0, '\n'});
            assertThat(clinic.receive()).isEqualTo(Line.of("ERRO", "400", "a linha não está em UTF-8"));
            clinic.send("cos\nsystem\n(S'true'\n".getBytes(StandardCharsets.UTF_8));
            for (int i = 0; i < 3; i++) {
                assertThat(clinic.receive()).is(refused("400"));
            }
            assertThat(clinic.call("LISTA")).is(OK);
        }
    }

    @Test
    void serverValidatesAllArguments() throws IOException {
        String cpf = cpf();
        String monday = Specialty.formatDate(week());
        try (LineConnection clinic = connect()) {
            for (Line wrong : List.of(
                    Line.of("AGEND", "abc", "Ana", GENERAL, monday, MONDAY),
                    Line.of("AGEND", cpf, "", GENERAL, monday, MONDAY),
                    Line.of("AGEND", cpf, "Ana\u001b[31m", GENERAL, monday, MONDAY),
                    Line.of("AGEND", cpf, "Ana", "ASTROLOGO", monday, MONDAY),
                    Line.of("AGEND", cpf, "Ana", SKIN, monday, WEDNESDAY),
                    Line.of("AGEND", cpf, "Ana", GENERAL, monday, WEDNESDAY),
                    Line.of("AGEND", cpf, "Ana", GENERAL, monday, "DIA-DE-FEIRA"),
                    Line.of("AGEND", cpf, "Ana", GENERAL, "31/02/2024", MONDAY),
                    Line.of("AGEND", cpf, "Ana", GENERAL, "11/12/2023", MONDAY),
                    Line.of("AGEND", cpf, "Ana", GENERAL, "18/12/2034", MONDAY),
                    Line.of("AGEND", cpf, "Ana", GENERAL, monday))) {
                Line reply = clinic.call(wrong);
                assertThat(reply).as("%s", wrong).is(refused("400"));
            }
            assertThat(clinic.call("AGEND", cpf, "Ana Teste 2", GENERAL, monday, MONDAY))
                    .is(OK);
            assertThat(clinic.call("FOO")).is(refused("400"));
        }
    }

    @Test
    void patientsChooseBookingAndStaffSeeAll() throws IOException {
        LocalDate monday = week();
        String cpf = cpf();
        try (LineConnection clinic = connect()) {
            book(clinic, cpf, FOOD, monday);
            book(clinic, cpf, SKIN, monday);
            book(clinic, cpf, GENERAL, monday);
            clinic.call("SENHA", cpf, PASSWORD);
            assertThat(clinic.call("BUSCA", cpf).size()).as("all three").isEqualTo(1 + 3 * 7);
            assertThat(clinic.call("BUSCA", cpf, SKIN).getText(4)).isEqualTo(SKIN);
            assertThat(clinic.call("CANCEL", cpf, FOOD).getText(4)).isEqualTo(FOOD);
            assertThat(clinic.call("CANCEL", cpf).getText(4))
                    .as("else the next one")
                    .isEqualTo(GENERAL);
            assertThat(clinic.call("BUSCA", cpf).getText(4)).isEqualTo(SKIN);
            assertThat(clinic.call("AGENDA")).is(refused("401"));
            assertThat(clinic.call("AUDITORIA")).is(refused("401"));
            assertThat(clinic.call("LOGIN", "equipe", "wrong!!")).is(refused("401"));
            assertThat(clinic.call("LOGIN", "equipe", "equipe1")).is(OK);
            assertThat(clinic.call("AGENDA", Specialty.formatDate(monday.plusDays(2)))
                            .getNestedLinesFrom(1))
                    .containsExactly(Line.of(
                            "AGEND",
                            cpf,
                            "ANA DE TESTE",
                            SKIN,
                            Specialty.formatDate(monday.plusDays(2)),
                            WEDNESDAY,
                            "08:00"));
        }
    }

    @Test
    void cpfAloneGivesNoAccess() throws IOException {
        String cpf = cpf();
        String other = cpf();
        try (LineConnection clinic = connect();
                LineConnection thief = connect()) {
            assertThat(thief.call("SENHA", cpf, "thief12")).is(refused("401"));
            book(clinic, cpf, GENERAL, week());
            assertThat(thief.call("SENHA", cpf, "thief12"))
                    .as("only who booked sets the first password")
                    .is(refused("401"));
            assertThat(clinic.call("SENHA", cpf, "short")).is(refused("400"));
            assertThat(clinic.call("SENHA", cpf, PASSWORD)).is(OK);
            book(thief, other, GENERAL, week());
            assertThat(thief.call("SENHA", other, "thief12")).is(OK);
            for (String verb : List.of("BUSCA", "CANCEL", "REMARCAR")) {
                assertThat(thief.call(verb, cpf, GENERAL, "x")).as(verb).is(refused("401"));
            }
            assertThat(thief.call("SENHA", cpf, "thief12")).is(refused("401"));
            assertThat(thief.call("LOGIN", cpf, "thief12")).is(refused("401"));
            assertThat(thief.call("BUSCA", other))
                    .as("a failed login ends the old one")
                    .is(refused("401"));
            assertThat(clinic.call("BUSCA", cpf)).is(OK);
            assertThat(clinic.call("SENHA", cpf, "another1"))
                    .as("one's own may be changed")
                    .is(OK);
        }
    }

    @Test
    void passwordsCanBeDisabled() throws IOException {
        String cpf = cpf();
        try (TestCluster open =
                start(dir.resolve("open"), 1, new BookingRules(CLOCK, Specialty.DEFAULTS, 5, false, false, true))) {
            assertThat(runClient(open, "1", "1", cpf, "Ana", "", "", "2", cpf, "3", cpf, "1", "4"))
                    .containsSubsequence(
                            "Consulta marcada:",
                            "Código desta consulta: ",
                            "Consultas encontradas:",
                            "Consulta desmarcada:")
                    .doesNotContain("Senha, ou código", "(end)");
        }
    }

    @Test
    void cancellationDoesNotMoveOtherBookings() throws IOException {
        LocalDate monday = week();
        String first = cpf();
        String second = cpf();
        try (LineConnection clinic = connect()) {
            book(clinic, first, GENERAL, monday);
            clinic.call("SENHA", first, PASSWORD);
            assertThat(clinic.call("CANCEL", first)).is(OK);
            book(clinic, first, GENERAL, monday);
            assertThat(verbAndTime(book(clinic, second, GENERAL, monday))).isEqualTo("OK-300 08:30");
            assertThat(clinic.call("CANCEL", first)).is(OK);
            assertThat(clinic.call("SENHA", second, PASSWORD)).is(OK);
            assertThat(verbAndTime(clinic.call("BUSCA", second))).isEqualTo("OK-302 08:30");
            assertThat(verbAndTime(book(clinic, cpf(), GENERAL, monday)))
                    .as("the gap is used")
                    .isEqualTo("OK-300 08:00");
        }
    }

    @Test
    void everyWeekHasItsOwnPlaces() throws IOException {
        LocalDate one = week();
        LocalDate two = week();
        try (LineConnection clinic = connect()) {
            for (int i = 0; i < 5; i++) {
                assertThat(book(clinic, cpf(), FOOD, one)).is(OK);
            }
            assertThat(book(clinic, cpf(), FOOD, one)).isEqualTo(Line.of("ERRO-110"));
            assertThat(verbAndTime(book(clinic, cpf(), FOOD, two))).isEqualTo("OK-300 08:00");
            assertThat(book(clinic, cpf(), FOOD, LocalDate.now(CLOCK).plusDays(DAYS_AHEAD)))
                    .isNot(OK);
        }
    }

    @Test
    void specialtiesOnSameDayHaveSeparatePlaces() throws IOException {
        List<Specialty> both =
                List.of(new Specialty(GENERAL, DayOfWeek.MONDAY), Specialty.parse("pediatra=segunda-feira"));
        try (TestCluster clinics = start(dir.resolve("both"), 1, new BookingRules(CLOCK, both, 1, false, false, true));
                LineConnection clinic = clinics.connect()) {
            String cpf = cpf();
            for (String specialty : List.of(GENERAL, "PEDIATRA")) {
                assertThat(verbAndTime(clinic.call("AGEND", cpf, "Ana", specialty, "18/12/2023", MONDAY)))
                        .isEqualTo("OK-300 08:00");
                assertThat(clinic.call("AGEND", cpf(), "Ana", specialty, "18/12/2023", MONDAY))
                        .isEqualTo(Line.of("ERRO-110"));
            }
            assertThat(clinic.call("BUSCA", cpf).size()).isEqualTo(1 + 2 * 7);
        }
    }

    @Test
    void invalidInputIsAskedAgain() throws IOException {
        String cpf = cpf();
        String shown = runClient(
                cluster,
                new Script()
                        .type("x", "9")
                        .type("1", "7", "2", "123", cpf, "1", "Ana de Teste", "", PASSWORD)
                        .type("2", cpf, "wrong!!", PASSWORD)
                        .type("3", cpf, PASSWORD, "") // Enter cancels nothing
                        .type("3", cpf, PASSWORD, "2", "1")
                        .type("3", cpf, PASSWORD)
                        .type("4"));
        assertThat(shown)
                .contains(
                        "BEM-VINDO(A)", "1 - Marcar consulta", "2 - Ver consulta", "3 - Desmarcar consulta", "4 - Sair")
                .containsSubsequence(
                        "Opção inválida.",
                        "Opção inválida.",
                        "Opção inválida.",
                        "O CPF deve ter 11 dígitos.",
                        "Consulta marcada:",
                        "ANA DE TESTE: DERMATOLOGISTA",
                        "Senha guardada.",
                        "CPF ou senha incorretos",
                        "Consultas encontradas:",
                        "Consulta desmarcada:",
                        "Não há consulta marcada para este CPF.")
                .doesNotContain("(end)");
    }

    @Test
    void onlyInvalidFieldIsAskedAgain() throws IOException {
        String cpf = cpf();
        String date = Specialty.formatDate(week());
        String later = Specialty.formatDate(week());
        assertThat(runClient(
                        cluster,
                        new Script()
                                .type("1", "1", cpf, "9", "1", "Ana de Teste")
                                .type("31/02/2024", "19/12/2023", date, PASSWORD)
                                .type("5", cpf, PASSWORD, "1", "someday", later)
                                .type("5", cpf, PASSWORD, "1", "")
                                .type("4")))
                .containsSubsequence(
                        "o nome deve começar com uma letra",
                        "o nome deve começar com uma letra",
                        "não é uma data",
                        "é outro dia da semana",
                        "Consulta marcada:",
                        "não é uma data",
                        "Consulta marcada:",
                        later)
                .doesNotContain("(end)");
    }

    private static String runClient(TestCluster to, String... lines) throws IOException {
        return runClient(to, new Script().type(lines));
    }

    private static String runClient(TestCluster to, Script script) throws IOException {
        ClinicClientCommand command = new ClinicClientCommand();
        new CommandLine(command).parseArgs();
        return script.play(ClinicClientCommand.class, "pt", dialog -> {
            try (ClusterClient client = to.createClient(dialog)) {
                command.runMenusWith(dialog, client);
            }
        });
    }

    @Test
    void bookingIsAlwaysFoundWhileOthersCancel() throws Exception {
        LocalDate monday = week();
        String watched = cpf();
        ExecutorService busy = Executors.newSingleThreadExecutor();
        try (LineConnection clinic = connect()) {
            book(clinic, watched, SKIN, monday);
            clinic.call("SENHA", watched, PASSWORD);
            Future<Integer> others = busy.submit(() -> {
                int cancelled = 0;
                try (LineConnection other = connect()) {
                    String cpf = cpf();
                    book(other, cpf, SKIN, monday);
                    other.call("SENHA", cpf, PASSWORD);
                    for (int i = 0; i < 20; i++) {
                        cancelled += other.call("CANCEL", cpf).isOk() ? 1 : 0;
                        book(other, cpf, SKIN, monday);
                    }
                }
                return cancelled;
            });
            int looked = 0;
            while (!others.isDone() || looked == 0) {
                assertThat(verbAndTime(clinic.call("BUSCA", watched))).isEqualTo("OK-302 08:00");
                looked++;
            }
            assertThat(others.get()).isEqualTo(20);
        } finally {
            busy.shutdownNow();
        }
    }

    @Test
    void waitingListMovesAndAuditWorkAcrossFailOver() throws Exception {
        LocalDate monday = week();
        String first = cpf();
        String waiting = cpf();
        try (LineConnection clinic = connect()) {
            book(clinic, first, GENERAL, monday);
            clinic.call("SENHA", first, PASSWORD);
            for (int i = 0; i < 4; i++) {
                book(clinic, cpf(), GENERAL, monday);
            }
            Line wish = Line.of("ESPERA", waiting, "Bia de Teste", GENERAL, Specialty.formatDate(monday));
            assertThat(clinic.call(wish)).isEqualTo(Line.ok("lista de espera", "1"));
            assertThat(clinic.call(wish)).as("once").isEqualTo(Line.ok("lista de espera", "1"));
            clinic.call("SENHA", waiting, PASSWORD);
            clinic.call("LOGIN", first, PASSWORD);
            LocalDate later = week();
            Line moved = clinic.call("REMARCAR", first, GENERAL, Specialty.formatDate(later));
            assertThat(moved.slice(5, 8)).isEqualTo(Line.of(Specialty.formatDate(later), MONDAY, "08:00"));
            assertThat(clinic.call("REMARCAR", first, GENERAL, Specialty.formatDate(monday)))
                    .isEqualTo(Line.of("ERRO-110"));
            assertThat(clinic.call("REMARCAR", first, SKIN, Specialty.formatDate(monday.plusDays(2))))
                    .isEqualTo(Line.of("ERRO-113"));
            assertThat(clinic.call("LOGIN", waiting, PASSWORD).getText(1))
                    .startsWith("saiu da lista de espera: CLINICO GERAL");
            clinic.call("LOGIN", "equipe", "equipe1");
            assertThat(clinic.call("AUDITORIA").toString())
                    .contains(first, "desmarcou CLINICO GERAL", "marcou CLINICO GERAL");
        }
        int active = cluster.awaitActive();
        cluster.stop(active);
        try (ClusterClient clinic = cluster.createClient()) {
            assertThat(clinic.login("LOGIN", waiting, PASSWORD)).is(OK);
            assertThat(verbAndTime(clinic.call("BUSCA", waiting))).isEqualTo("OK-302 08:00");
        } finally {
            cluster.start(active);
        }
    }

    @Test
    void waitingListNeverCreatesSecondBooking() throws IOException {
        LocalDate full = week();
        LocalDate alsoFull = week();
        LocalDate free = week();
        String cpf = cpf();
        try (LineConnection clinic = connect();
                LineConnection staff = connect()) {
            List<String> booked = new ArrayList<>();
            for (LocalDate monday : List.of(full, alsoFull)) {
                for (int i = 0; i < 5; i++) {
                    booked.add(cpf());
                    assertThat(book(clinic, booked.get(booked.size() - 1), GENERAL, monday))
                            .is(OK);
                }
                assertThat(clinic.call("ESPERA", cpf, "Bia de Teste", GENERAL, Specialty.formatDate(monday)))
                        .isEqualTo(Line.ok("lista de espera", "1"));
            }
            assertThat(staff.call("LOGIN", "equipe", "equipe1")).is(OK);
            assertThat(staff.call("CANCEL", booked.get(0))).is(OK);
            assertThat(verbAndTime(book(clinic, cpf(), GENERAL, full)))
                    .as("the place is free: she waits on the other day now")
                    .isEqualTo("OK-300 08:00");
            assertThat(verbAndTime(book(clinic, cpf, GENERAL, free))).isEqualTo("OK-300 08:00");
            assertThat(staff.call("CANCEL", booked.get(5))).is(OK);
            assertThat(staff.call("BUSCA", cpf).size()).as("one booking").isEqualTo(1 + 7);
            assertThat(clinic.call("ESPERA", cpf, "Bia de Teste", GENERAL, Specialty.formatDate(full)))
                    .isEqualTo(Line.of("ERRO-111"));
            assertThat(verbAndTime(
                            clinic.call("ESPERA", cpf(), "Caio de Teste", GENERAL, Specialty.formatDate(alsoFull))))
                    .as("who need not wait is booked")
                    .isEqualTo("OK-300 08:00");
        }
    }

    @Test
    void waitingPatientSeesEntryAndCanLeaveList() throws IOException {
        LocalDate monday = week();
        String date = Specialty.formatDate(monday);
        String first = cpf();
        String leaving = cpf();
        String next = cpf();
        try (LineConnection clinic = connect();
                LineConnection staff = connect()) {
            book(clinic, first, GENERAL, monday);
            for (int i = 0; i < 4; i++) {
                book(clinic, cpf(), GENERAL, monday);
            }
            clinic.call("ESPERA", leaving, "Bia de Teste", GENERAL, date);
            clinic.call("ESPERA", next, "Caio de Teste", GENERAL, date);
            clinic.call("SENHA", leaving, PASSWORD);
            Line waits = Line.of("ESPERA", leaving, "BIA DE TESTE", GENERAL, date, MONDAY, "1");
            Line found = clinic.call("BUSCA", leaving);
            assertThat(found.verb()).isEqualTo("OK-302");
            assertThat(found.sliceFrom(1)).isEqualTo(waits);
            assertThat(clinic.call("LOGIN", leaving, PASSWORD))
                    .as("no reminder")
                    .isEqualTo(Line.ok());
            Line left = clinic.call("CANCEL", leaving, GENERAL);
            assertThat(left.verb()).isEqualTo("OK-301");
            assertThat(left.sliceFrom(1)).isEqualTo(waits);
            assertThat(clinic.call("BUSCA", leaving)).isEqualTo(Line.of("ERRO-112"));
            staff.call("LOGIN", "equipe", "equipe1");
            assertThat(staff.call("BUSCA", next).getText(7)).as("moves up").isEqualTo("1");
            assertThat(staff.call("CANCEL", first)).is(OK);
            assertThat(verbAndTime(staff.call("BUSCA", next))).isEqualTo("OK-302 08:00");
            assertThat(staff.call("BUSCA", leaving)).isEqualTo(Line.of("ERRO-112"));
        }
    }

    /**
     * A client that retries does not know whether the first request was done. Without the id, the retry would also
     * cancel a later booking.
     */
    @Test
    void repeatedCancellationCancelsOnceAndGetsSameReply() throws Exception {
        String cpf = cpf();
        LocalDate monday = week();
        try (ClusterClient clinic = cluster.createClient()) {
            String date = Specialty.formatDate(monday);
            Line wish = Line.of("AGEND", cpf, "Ana", GENERAL, date, MONDAY, "id-1");
            assertThat(clinic.call(wish)).is(OK);
            assertThat(clinic.call("SENHA", cpf, PASSWORD)).is(OK);
            clinic.login("LOGIN", cpf, PASSWORD);
            Line cancelled = clinic.call("CANCEL", cpf, GENERAL, "id-2");
            assertThat(verbAndTime(cancelled)).isEqualTo("OK-301 08:00");
            int active = cluster.awaitActive();
            cluster.stop(active);
            try {
                assertThat(clinic.call("CANCEL", cpf, GENERAL, "id-2"))
                        .as("by the next coordinator")
                        .isEqualTo(cancelled);
                assertThat(clinic.call("AGEND", cpf, "Ana", GENERAL, date, MONDAY, "id-3"))
                        .is(OK);
                assertThat(clinic.call("CANCEL", cpf, GENERAL, "id-2")).isEqualTo(cancelled);
                assertThat(verbAndTime(clinic.call("BUSCA", cpf))).isEqualTo("OK-302 08:00");
            } finally {
                cluster.start(active);
            }
        }
    }

    @Test
    void bookingIsKeptIfPatientAsksToWaitForOtherDay() throws IOException {
        String cpf = cpf();
        try (TestCluster own = start(
                        dir.resolve("vacancy"), 1, new BookingRules(CLOCK, Specialty.DEFAULTS, 1, true, false, true));
                LineConnection clinic = own.connect()) {
            assertThat(book(clinic, cpf, GENERAL, LocalDate.of(2023, 12, 18))).is(OK);
            LocalDate full = LocalDate.of(2023, 12, 25);
            assertThat(book(clinic, cpf(), GENERAL, full)).is(OK);
            assertThat(book(clinic, cpf, GENERAL, full)).isEqualTo(Line.of("ERRO-110"));
            assertThat(clinic.call("ESPERA", cpf, "Ana", GENERAL, Specialty.formatDate(full)))
                    .isEqualTo(Line.of("ERRO-111"));
            assertThat(verbAndTime(clinic.call("BUSCA", cpf))).isEqualTo("OK-302 08:00");
        }
    }

    @Test
    void menuShowsWaitingListEntryAndRemovesIt() throws IOException {
        String cpf = cpf();
        LocalDate monday = week();
        try (LineConnection clinic = connect()) {
            for (int i = 0; i < 5; i++) {
                book(clinic, cpf(), GENERAL, monday);
            }
        }
        String date = Specialty.formatDate(monday);
        String shown = runClient(
                cluster,
                new Script()
                        .type("1", "1", cpf, "Bia de Teste", date, "s", PASSWORD)
                        .type("2", cpf, PASSWORD)
                        .type("3", cpf, PASSWORD, "1")
                        .type("2", cpf, PASSWORD)
                        .type("4"));
        assertThat(shown)
                .containsSubsequence(
                        "Não há vaga",
                        "Você está na lista de espera, lugar 1.",
                        "BIA DE TESTE: CLÍNICO GERAL, " + date + ", SEGUNDA-FEIRA, lista de espera, lugar 1",
                        "Você saiu da lista de espera: CLÍNICO GERAL, " + date + ".",
                        "Não há consulta marcada para este CPF.")
                .doesNotContain("(end)");
    }

    @Test
    void reminderIsShownAtLogin() throws IOException {
        String cpf = cpf();
        try (TestCluster own = start(dir.resolve("reminder"), 1, defaultRules(CLOCK));
                LineConnection clinic = own.connect()) {
            assertThat(book(clinic, cpf, GENERAL, LocalDate.of(2023, 12, 18))).is(OK);
            clinic.call("SENHA", cpf, PASSWORD);
            assertThat(clinic.call("LOGIN", cpf, PASSWORD))
                    .isEqualTo(Line.ok("lembrete: CLINICO GERAL 18/12/2023 08:00"));
        }
    }

    /** The node that receives the password did not record the booking, so it does not know who booked. */
    @Test
    void firstPasswordIsSavedAfterFailOver() throws IOException {
        String cpf = cpf();
        try (TestCluster own = start(dir.resolve("password"), 3, defaultRules(CLOCK))) {
            Script script = new Script()
                    .type("1", "1", cpf, "Ana de Teste", "")
                    .then(() -> own.stop(own.awaitActive()))
                    .type(PASSWORD, "2", cpf, PASSWORD, "4");
            assertThat(runClient(own, script))
                    .containsSubsequence("Consulta marcada:", "Senha guardada.", "Consultas encontradas:")
                    .doesNotContain("(end)");
        }
    }

    @Test
    void expiredSessionAsksForPasswordButNextPatientNeedsNone() throws IOException {
        String cpf = cpf();
        try (TestCluster own = start(dir.resolve("silent"), 1, defaultRules(CLOCK))) {
            Script script = new Script()
                    .type("1", "1", cpf, "Ana de Teste", "", PASSWORD, "5", cpf, PASSWORD, "1")
                    .then(own::timeOutConnections)
                    .type("25/12/2023", PASSWORD)
                    .then(own::timeOutConnections)
                    .type("1", "1", cpf(), "Bia de Teste", "25/12/2023", "", "4");
            assertThat(runClient(own, script))
                    .containsSubsequence(
                            "Para continuar como " + cpf,
                            "ANA DE TESTE: CLÍNICO GERAL, 25/12/2023, SEGUNDA-FEIRA, 08:00",
                            "BIA DE TESTE: CLÍNICO GERAL, 25/12/2023, SEGUNDA-FEIRA, 08:30")
                    .doesNotContain("(end)");
        }
    }

    @Test
    void firstPasswordCanBeSetAgainAfterLostReply() throws IOException {
        String cpf = cpf();
        try (LineConnection lost = connect();
                LineConnection again = connect()) {
            book(lost, cpf, GENERAL, week());
            assertThat(lost.call("SENHA", cpf, PASSWORD)).is(OK);
            assertThat(again.call("SENHA", cpf, PASSWORD)).isEqualTo(Line.ok("Senha guardada"));
            assertThat(again.call("BUSCA", cpf)).is(OK);
            assertThat(again.call("SENHA", cpf, "another1")).is(OK);
            assertThat(lost.call("LOGIN", cpf, "another1")).is(OK);
        }
    }

    /** Both connections see that there is no password yet, before either of them writes one. */
    @Test
    void onlyOneOfTwoConcurrentFirstPasswordsIsSaved() throws IOException {
        String cpf = cpf();
        try (TestCluster own = start(dir.resolve("first-password"), 1, defaultRules(CLOCK));
                LineConnection one = own.connect();
                LineConnection other = own.connect();
                LineConnection control = own.connect()) {
            assertThat(book(one, cpf, GENERAL, LocalDate.of(2023, 12, 18))).is(OK);
            assertThat(book(other, cpf, SKIN, LocalDate.of(2023, 12, 18))).is(OK);
            String code = one.call("CODIGO", cpf, GENERAL).getText(1);
            one.call("LOGIN", cpf, other.call("CODIGO", cpf, SKIN).getText(1));
            other.call("LOGIN", cpf, code);
            control.call("CONGELAR", "60000");
            one.send(Line.of("SENHA", cpf, "secret1").toBytes());
            other.send(Line.of("SENHA", cpf, "secret2").toBytes());
            awaitTwoWrites(dir.resolve("first-password/n" + own.awaitActive() + "/clinic.log"));
            control.call("CONGELAR", "0");
            boolean ofOne = one.receive().isOk();
            boolean ofOther = other.receive().isOk();
            assertThat(ofOne).as("one is kept").isNotEqualTo(ofOther);
            assertThat(control.call("LOGIN", cpf, ofOne ? "secret1" : "secret2").isOk())
                    .isTrue();
        }
    }

    /** Waits until both writes are blocked. */
    private static void awaitTwoWrites(Path log) throws IOException {
        await("all of them wait", () -> Files.readString(log).split("uma escrita está parada", -1).length > 2);
    }

    /** On Monday at 09:10, three of the five places are in the past. */
    @Test
    void pastTimesCannotBeBooked() throws IOException {
        Clock monday = Clock.fixed(Instant.parse("2023-12-18T09:10:00Z"), ZoneOffset.UTC);
        LocalDate today = LocalDate.of(2023, 12, 18);
        try (TestCluster own = start(dir.resolve("today"), 1, defaultRules(monday));
                LineConnection clinic = own.connect()) {
            assertThat(clinic.call("LISTA").getNestedLinesFrom(1).get(0))
                    .isEqualTo(Line.of(GENERAL, MONDAY, Specialty.formatDate(today), 2));
            assertThat(verbAndTime(book(clinic, cpf(), GENERAL, today))).isEqualTo("OK-300 09:30");
            assertThat(verbAndTime(book(clinic, cpf(), GENERAL, today))).isEqualTo("OK-300 10:00");
            assertThat(book(clinic, cpf(), GENERAL, today)).isEqualTo(Line.of("ERRO-110"));
            assertThat(clinic.call("LISTA").getNestedLinesFrom(1).get(0))
                    .isEqualTo(Line.of(GENERAL, MONDAY, Specialty.formatDate(today.plusWeeks(1)), 5));
        }
    }

    @Test
    void logContainsNoPersonalData() throws IOException {
        String cpf = cpf();
        try (LineConnection clinic = connect()) {
            book(clinic, cpf, GENERAL, week());
            clinic.call("SENHA", cpf, PASSWORD);
            clinic.call("BUSCA", cpf);
        }
        for (int id = 1; id <= 3; id++) {
            assertThat(Files.readString(dir.resolve("n" + id + "/clinic.log")))
                    .doesNotContain(cpf, "ANA DE TESTE", GENERAL, PASSWORD);
        }
    }

    @Test
    void repeatedRequestWithSameIdIsOneBooking() throws IOException {
        String cpf = cpf();
        String date = Specialty.formatDate(week());
        Line request = Line.of("AGEND", cpf, "Ana", GENERAL, date, MONDAY, "id-1");
        try (LineConnection clinic = connect();
                LineConnection again = connect()) {
            Line first = clinic.call(request);
            assertThat(first).is(OK);
            assertThat(again.call(request)).isEqualTo(first);
            assertThat(again.call("SENHA", cpf, PASSWORD))
                    .as("after a repeat too")
                    .is(OK);
        }
    }

    @Test
    void otherNodesRedirectToCoordinator() throws IOException {
        int active = cluster.awaitActive();
        Line there = Line.of("ERRO", "307", cluster.address(active).toString());
        try (LineConnection clinic = new LineConnection(cluster.address(active % 3 + 1))) {
            await(
                    "the node knows the coordinator",
                    () -> !clinic.call("LISTA").toString().contains("sem coordenador"));
            for (String verb : List.of("LISTA", "LOGIN", "BUSCA", "CANCEL", "AGENDA", "AUDITORIA")) {
                assertThat(clinic.call(verb, cpf())).as(verb).isEqualTo(there);
            }
        }
    }

    /** With one of three nodes left there is no coordinator, but bookings can still be read. */
    @Test
    void bookingsAreReadableWithoutCoordinatorAndShowAgeOfData() throws Exception {
        String cpf = cpf();
        Path own = Files.createDirectories(dir.resolve("degraded"));
        TestCluster.Setup setup = new TestCluster.Setup(
                own.resolve("clinic.db").toString(), LineServer.Limits.DEFAULT, ClusterTimes.SHORT);
        PasswordChecker passwords = new PasswordChecker(4, System::nanoTime);
        try (TestCluster cluster = new TestCluster(
                "clinic",
                own,
                setup,
                3,
                node -> new ClinicService(node, defaultRules(CLOCK), passwords, Optional.empty()))) {
            try (LineConnection clinic = cluster.connect()) {
                book(clinic, cpf, GENERAL, LocalDate.of(2023, 12, 18));
                clinic.call("SENHA", cpf, PASSWORD);
            }
            cluster.stop(3);
            cluster.stop(2);
            HostPort last = cluster.address(1);
            try (LineConnection clinic = new LineConnection(last)) {
                await(
                        "it has noticed",
                        () -> clinic.call("LOGIN", cpf, PASSWORD).toString().contains("sem coordenador"));
                Line found = clinic.call("BUSCA", cpf);
                assertThat(found.slice(0, 8).getText(7)).isEqualTo("08:00");
                assertThat(found.getText(8)).matches("somente leitura, sem coordenador: dados de \\d+ s atrás");
                await("it grows old", () -> clinic.call("BUSCA", cpf).getText(8).matches(".* de [1-9]\\d* s atrás"));
                assertThat(clinic.call("LISTA").toString()).contains("sem coordenador");
                assertThat(clinic.call("CANCEL", cpf)).is(refused("503"));
                assertThat(clinic.call("AGEND", cpf, "Ana", SKIN, "20/12/2023", WEDNESDAY))
                        .is(refused("503"));
                assertThat(runClient(cluster, "2", cpf, PASSWORD, "4"))
                        .contains("08:00", "(somente leitura, sem coordenador");
            }
            cluster.start(2);
            try (ClusterClient clinic = cluster.createClient()) {
                cluster.awaitActive();
                assertThat(clinic.login("LOGIN", cpf, PASSWORD)).is(OK);
                assertThat(clinic.call("CANCEL", cpf)).is(OK);
            }
        }
    }

    /**
     * One node of three, with a store that no coordinator has opened yet: the node says so, and logs no failure of the
     * store.
     */
    @Test
    void requestsBeforeFirstCoordinatorAreRefusedWithoutLoggedFailure() throws Exception {
        Path own = Files.createDirectories(dir.resolve("unopened"));
        Path file = own.resolve("clinic.log");
        HostPort address = new HostPort("127.0.0.1", FreePorts.find(4).get(3));
        PrintStream silent = new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);
        try (OperationLog log = new OperationLog("n1", silent, file);
                SharedStore store = new SharedStore(own.resolve("clinic.db").toString(), "clinic");
                ClusterNode node = new ClusterNode(
                        Election.builder("clinic").peers(FreePorts.peers(3)).data(own),
                        Duration.ofSeconds(1),
                        1,
                        Map.of(1, address),
                        store,
                        log);
                LineServer clients = new LineServer(address, Optional.empty(), LineServer.Limits.DEFAULT, log)) {
            Service served = new ClinicService(
                    node, defaultRules(CLOCK), new PasswordChecker(4, System::nanoTime), Optional.of("equipe1"));
            node.start(served);
            clients.start(served::newSession, node::answer);
            try (LineConnection clinic = new LineConnection(address)) {
                Line none = Line.of("ERRO", "503", "ainda não houve coordenador; tente de novo em instantes");
                assertThat(clinic.call("LISTA")).isEqualTo(none);
                assertThat(clinic.call("LOGIN", cpf(), PASSWORD)).isEqualTo(none);
                assertThat(clinic.call("AGEND", cpf(), "Ana", SKIN, "20/12/2023", WEDNESDAY))
                        .is(refused("503"));
            }
        }
        assertThat(file).content().contains("aguardando clientes").doesNotContain("falhou");
    }
}
