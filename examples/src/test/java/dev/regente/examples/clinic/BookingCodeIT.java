package dev.regente.examples.clinic;

import static dev.regente.examples.kit.Replies.OK;
import static dev.regente.examples.kit.Replies.refused;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.examples.kit.Line;
import dev.regente.examples.kit.client.LineConnection;
import dev.regente.examples.kit.server.PasswordChecker;
import dev.regente.examples.kit.server.TestCluster;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Locale;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Access to a booking by its code instead of a password, and the accepted forms of input. */
class BookingCodeIT {
    private static final String PASSWORD = "secret1";
    private static final String GENERAL = "CLINICO GERAL";
    private static final String SKIN = "DERMATOLOGISTA";
    private static final String FOOD = "NUTRICIONISTA";
    private static final LocalDate MONDAY = LocalDate.of(2023, 12, 18);
    private static final Clock CLOCK = Clock.fixed(Instant.parse("2023-12-17T12:00:00Z"), ZoneOffset.UTC);

    @TempDir
    static Path dir;

    private static TestCluster cluster;
    private static int patients;

    @BeforeAll
    static void start() throws IOException {
        BookingRules rules = new BookingRules(CLOCK, Specialty.DEFAULTS, 5, false, false, false);
        PasswordChecker passwords = new PasswordChecker(4, System::nanoTime);
        cluster =
                new TestCluster("clinic", dir, 1, node -> new ClinicService(node, rules, passwords, Optional.empty()));
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private static LineConnection connect() throws IOException {
        return cluster.connect();
    }

    private static String cpf() {
        return String.format("999000%05d", ++patients);
    }

    private static void book(LineConnection clinic, String cpf, String specialty, LocalDate monday) throws IOException {
        int days = specialty.equals(GENERAL) ? 0 : specialty.equals(SKIN) ? 2 : 4;
        LocalDate day = monday.plusDays(days);
        Line reply =
                clinic.call("AGEND", cpf, "Ana de Teste", specialty, Specialty.formatDate(day), Specialty.dayName(day));
        assertThat(reply.verb()).isEqualTo("OK-300");
    }

    /** Otherwise anybody could keep a patient away from a specialist until the reception cancels. */
    @Test
    void bookingOfStrangerDoesNotKeepPatientWithPasswordOut() throws IOException {
        String cpf = cpf();
        try (LineConnection patient = connect();
                LineConnection stranger = connect()) {
            book(patient, cpf, SKIN, MONDAY);
            assertThat(patient.call("SENHA", cpf, PASSWORD)).is(OK);
            book(stranger, cpf, GENERAL, MONDAY);
            String[] days = {"18/12/2023", "25/12/2023", "01/01/2024"};
            String[] replies = {"ERRO-111", "OK-300", "ERRO-111"}; // one booking a day, and one for the patient
            for (int i = 0; i < days.length; i++) {
                assertThat(patient.call("AGEND", cpf, "Ana de Teste", GENERAL, days[i], "SEGUNDA")
                                .verb())
                        .as(days[i])
                        .isEqualTo(replies[i]);
            }
            assertThat(stranger.call("AGEND", cpf, "Ana de Teste", GENERAL, "01/01/2024", "SEGUNDA"))
                    .isEqualTo(Line.of("ERRO-111"));
            assertThat(patient.call("BUSCA", cpf, GENERAL).getText(5)).isEqualTo("25/12/2023");
            assertThat(stranger.call("BUSCA", cpf, GENERAL).getText(5)).isEqualTo("18/12/2023");
        }
    }

    /** Another person who knows the CPF also books, and tries to set a password for it. */
    @Test
    void codeGivesAccessToItsBookingOnly() throws IOException {
        String cpf = cpf();
        LocalDate monday = MONDAY;
        String code;
        try (LineConnection patient = connect()) {
            assertThat(patient.call("CODIGO", cpf, GENERAL)).is(refused("401"));
            book(patient, cpf, GENERAL, monday);
            code = patient.call("CODIGO", cpf, GENERAL).getText(1);
        }
        try (LineConnection stranger = connect();
                LineConnection patient = connect()) {
            book(stranger, cpf, SKIN, monday);
            assertThat(stranger.call("CODIGO", cpf, GENERAL)).is(refused("401"));
            assertThat(stranger.call("SENHA", cpf, "thief12")).is(OK);
            assertThat(stranger.call("BUSCA", cpf).sliceFrom(4).slice(0, 1)).isEqualTo(Line.of(SKIN));
            assertThat(stranger.call("BUSCA", cpf).size())
                    .as("the own one only")
                    .isEqualTo(1 + 7);
            assertThat(patient.call("BUSCA", cpf)).is(refused("401"));
            assertThat(patient.call("LOGIN", cpf, code.toLowerCase(Locale.ROOT)))
                    .is(OK);
            assertThat(patient.call("BUSCA", cpf).size()).as("this one only").isEqualTo(1 + 7);
            assertThat(patient.call("CANCEL", cpf, SKIN)).isEqualTo(Line.of("ERRO-113"));
            assertThat(patient.call("REMARCAR", cpf, GENERAL, Specialty.formatDate(MONDAY.plusWeeks(1))))
                    .is(OK);
            assertThat(patient.call("LOGIN", cpf, code))
                    .as("goes with the booking")
                    .is(OK);
            assertThat(patient.call("CANCEL", cpf).getText(4)).isEqualTo(GENERAL);
            book(patient, cpf, FOOD, monday);
            assertThat(stranger.call("BUSCA", cpf).size()).as("nor later ones").isEqualTo(1 + 7);
            String later = patient.call("CODIGO", cpf, FOOD).getText(1);
            assertThat(patient.call("LOGIN", cpf, later)).is(OK);
            assertThat(patient.call("BUSCA", cpf).getText(4)).isEqualTo(FOOD);
        }
    }

    @Test
    void guessingCodesIsLimitedLikeGuessingPasswords() throws IOException {
        String cpf = cpf();
        try (LineConnection clinic = connect()) {
            book(clinic, cpf, GENERAL, MONDAY.plusWeeks(1));
            String code = clinic.call("CODIGO", cpf, GENERAL).getText(1);
            for (int i = 0; i < 5; i++) {
                assertThat(clinic.call("LOGIN", cpf, "AAAAA" + i)).is(refused("401"));
            }
            assertThat(clinic.call("LOGIN", cpf, code)).is(refused("423"));
        }
    }

    @Test
    void linesOfOriginalClientAndTypedFormsAreAccepted() throws IOException {
        String cpf = "111.222.333-" + String.format("%02d", ++patients % 100);
        try (LineConnection clinic = connect()) {
            String monday = Specialty.formatDate(MONDAY.plusWeeks(1)).replace("/20", "/");
            clinic.send(("('AGEND', '" + cpf + "', 'Ana de Teste', 'Clínico Geral', '" + monday + "', 'segunda')\n")
                    .getBytes(StandardCharsets.UTF_8));
            assertThat(clinic.receive().verb()).isEqualTo("OK-300");
            assertThat(clinic.call("SENHA", cpf, PASSWORD)).is(OK);
            clinic.send(("('BUSCA','" + cpf + "')\n").getBytes(StandardCharsets.UTF_8));
            assertThat(clinic.receive().getText(2)).isEqualTo(cpf.replaceAll("[.-]", ""));
        }
    }
}
