package dev.regente.examples.clinic;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.examples.kit.demo.CommandRunner;
import org.junit.jupiter.api.Test;

/** The demonstration with real processes: two of three are killed, and bookings can still be read. */
class ClinicDemoIT {
    @Test
    void demonstrationSucceeds() {
        assertThat(CommandRunner.run(new ClinicServerCommand(), "--demo", "--lang", "pt", "--password-cost", "4"))
                .isZero();
    }
}
