package dev.regente.examples.clinic;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.examples.kit.client.ClusterClient;
import dev.regente.examples.kit.demo.EnglishScreen;
import dev.regente.examples.kit.demo.Script;
import dev.regente.examples.kit.server.PasswordChecker;
import dev.regente.examples.kit.server.TestCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The protocol and the stored history are in Portuguese, and the English client shows none of it. */
class EnglishClinicIT {
    private static final Clock SUNDAY = Clock.fixed(Instant.parse("2023-12-17T12:00:00Z"), ZoneOffset.UTC);
    private static final String ANA = "11111111111";
    private static final String RUI = "22222222222";
    private static final String EVA = "33333333333";

    @Test
    void bookingsNoticesAndTheAuditLogAreInEnglish(@TempDir Path dir) throws IOException {
        BookingRules twoPlaces = new BookingRules(SUNDAY, Specialty.DEFAULTS, 2, false, true, false);
        PasswordChecker passwords = new PasswordChecker(4, System::nanoTime);
        Script script = new Script()
                .type("1", "1", ANA, "Ana", "19/12/2023", "", "secret1")
                .type("1", "1", RUI, "Rui", "", "secret1")
                .type("1", "1", EVA, "Eva", "18/12/2023", "y", "secret1")
                .type("3", EVA, "secret1", "1")
                .type("1", "1", EVA, "Eva", "18/12/2023", "y", "secret1")
                .type("6", "equipe1", "1", "*", "3", ANA, "1", "7", "18/12/2023", "9", "0")
                .type("2", ANA, "secret1")
                .type("2", RUI, "secret1")
                .type("2", EVA, "secret1")
                .type("4");
        try (TestCluster cluster = new TestCluster(
                "clinic", dir, 1, node -> new ClinicService(node, twoPlaces, passwords, Optional.of("equipe1")))) {
            String shown = script.play(ClinicClientCommand.class, "en", dialog -> {
                try (ClusterClient client = cluster.createClient(dialog)) {
                    new ClinicClientCommand().runMenusWith(dialog, client);
                }
            });

            assertThat(shown)
                    .contains("GENERAL PRACTITIONER sees patients only on Monday", "took off the waiting list")
                    .contains("the reception cancelled", "your time has changed", "a place has become free")
                    .contains("is closed on that day", "reminder:", "(staff)", "(system)")
                    .doesNotContain("(end)");
            EnglishScreen.check(shown, ClinicClientCommand.class, "Ana Rui Eva");
        }
    }
}
