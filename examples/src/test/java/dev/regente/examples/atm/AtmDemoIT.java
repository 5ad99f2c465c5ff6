package dev.regente.examples.atm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.examples.kit.demo.CommandRunner;
import org.junit.jupiter.api.Test;

/** The demonstration with real processes: a paused coordinator continues, and its write is refused. */
class AtmDemoIT {
    @Test
    void demonstrationSucceeds() {
        assertThat(CommandRunner.run(new AtmServerCommand(), "--demo", "--lang", "en", "--password-cost", "4"))
                .isZero();
    }
}
