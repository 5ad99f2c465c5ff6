package dev.regente.sim.replay;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

class ShellCommandFormatterTest {
    @Test
    void commandHasTheUserClassPathOnEverySystem() {
        assertThat(ShellCommandFormatter.format(false, "./regente", "", "sim", "replay", "a.run"))
                .isEqualTo("./regente sim replay a.run");
        assertThat(ShellCommandFormatter.format(
                        false, "./regente", "target/classes:lib/a.jar", "sim", "replay", "a.run"))
                .isEqualTo("REGENTE_CLASSPATH=target/classes:lib/a.jar ./regente sim replay a.run");
        assertThat(ShellCommandFormatter.format(true, ".\\regente", "", "sim", "replay", "C:\\my lab\\a.run"))
                .isEqualTo(".\\regente sim replay \"C:\\my lab\\a.run\"");
        assertThat(ShellCommandFormatter.format(
                        true, "C:\\Meus Arquivos\\eu & ela\\regente.cmd", "", "sim", "replay", "a b.run"))
                .isEqualTo("C:\\\"Meus Arquivos\"\\\"eu & ela\"\\regente.cmd sim replay \"a b.run\"");
        assertThat(ShellCommandFormatter.format(
                        true, ".\\regente", "target\\classes;lib\\a.jar", "sim", "replay", "a.run"))
                .isEqualTo("cmd /c \"set REGENTE_CLASSPATH=target\\classes;lib\\a.jar&& .\\regente sim replay a.run\"");
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "asks a POSIX shell")
    void shellReceivesEveryArgumentUnchanged() throws IOException {
        String command = ShellCommandFormatter.format(
                false, "sh", "my lab/it's", "-c", "printf '%s|' \"$REGENTE_CLASSPATH\" \"$0\"", "a $b \"c\".run");
        Process shell = new ProcessBuilder("sh", "-c", command)
                .redirectErrorStream(true)
                .start();
        assertThat(new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                .isEqualTo("my lab/it's|a $b \"c\".run|");
    }
}
