package dev.regente.support;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProgramsTest {
    private final String before = System.getProperty(Programs.REQUIRED, "false");

    @AfterEach
    void restore() {
        System.setProperty(Programs.REQUIRED, before);
    }

    @ParameterizedTest
    @CsvSource({"false, org.opentest4j.TestAbortedException", "true, org.opentest4j.AssertionFailedError"})
    void missingProgramSkipsOrFailsAndSaysWhatToInstall(String required, Class<?> outcome) {
        System.setProperty(Programs.REQUIRED, required);
        assertThatThrownBy(() -> Programs.require("example-of-a-missing-program", "install it"))
                .isInstanceOf(outcome)
                .hasMessage("example-of-a-missing-program is not on the PATH. To run this test: install it");
    }
}
