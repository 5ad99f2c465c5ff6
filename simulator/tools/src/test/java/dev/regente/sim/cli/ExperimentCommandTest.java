package dev.regente.sim.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class ExperimentCommandTest extends CommandTest {
    @TempDir
    Path folder;

    @Test
    void allExperimentsAreListedWithoutAName() {
        assertThat(sim("experiment")).isZero();
        assertThat(out.toString()).contains("dice").contains("what a die shows");
    }

    @Test
    void pageContainsTheCommandThatMadeIt() throws IOException {
        Path page = folder.resolve("new/dice.md");
        assertThat(sim("experiment", "dice", "--out", page.toString(), "--seed", "3", "--runs", "4"))
                .isZero();
        String command = "regente sim experiment dice --seed 3 --runs 4 --out "
                + page.toString().replace('\\', '/');
        assertThat(Files.readString(page))
                .matches("(?s)# Dice\n\nMade by `\\Q" + command + "\\E`\\.\n\n(- [1-6]\n){4}");
        assertThat(err.toString()).contains("thrown 4");
    }

    @Test
    void sameSeedGivesTheSamePage() {
        assertThat(sim("experiment", "dice", "--seed", "7")).isZero();
        String first = out.toString();
        out.getBuffer().setLength(0);
        assertThat(sim("experiment", "dice", "--seed", "7")).isZero();
        assertThat(out.toString()).isEqualTo(first).contains("- ");
    }

    @Test
    void invalidArgumentsGiveOneLine() {
        assertThat(sim("experiment", "cards")).isEqualTo(2);
        assertThat(err.toString()).containsPattern("there is no experiment \"cards\"; available experiments: .*dice");
        err.getBuffer().setLength(0);
        assertThat(sim("experiment", "dice", "--runs", "0")).isEqualTo(2);
        assertThat(err.toString().strip()).isEqualTo("--runs must be 1 or more, not 0");
    }
}
