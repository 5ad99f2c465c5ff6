package dev.regente.examples.mail;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.examples.kit.demo.CommandRunner;
import org.junit.jupiter.api.Test;

/** The demonstration with real processes: no mail is lost when the coordinator is killed. */
class MailDemoIT {
    @Test
    void demonstrationSucceeds() {
        assertThat(CommandRunner.run(
                        new MailServerCommand(), "--demo", "--protocol", "--lang", "en", "--password-cost", "4"))
                .isZero();
    }
}
