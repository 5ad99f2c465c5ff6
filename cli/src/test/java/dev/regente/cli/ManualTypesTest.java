package dev.regente.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Users copy the manual's examples, so the simulator's types in them are released API. */
class ManualTypesTest {

    private static final Pattern BLOCK = Pattern.compile("(?ms)^ *```java\\R(.*?)^ *```");

    /** A name that no dot precedes, as one does a nested type. */
    private static final Pattern NAME = Pattern.compile("(?<![.\\w])[A-Z]\\w+");

    @Test
    void nextReleaseKeepsTheSimulatorTypesOfTheManual() throws IOException {
        Set<String> used = new TreeSet<>();
        for (Path page : Checkout.files(".md")) {
            BLOCK.matcher(Files.readString(page))
                    .results()
                    .flatMap(block -> NAME.matcher(block.group(1).replaceAll("//.*|/\\*.*|\".*\"", ""))
                            .results())
                    .forEach(name -> used.add(name.group() + ".java"));
        }
        List<String> kept = Files.readAllLines(Checkout.ROOT.resolve("release/baseline/simulator-types.txt")).stream()
                .map(pattern -> pattern.replace("$", "\\$").replace("*", ".*"))
                .toList();

        List<String> types = Checkout.files(".java").stream()
                .filter(file -> used.contains(file.getFileName().toString()))
                .map(file -> Checkout.ROOT.relativize(file).toString().replace('\\', '/'))
                .filter(file -> file.matches("simulator/(core|tools)/src/main/.*"))
                .map(file -> file.replaceAll(".*/dev/regente/sim/(.*)\\.java", "$1.class"))
                .toList();

        assertThat(types).contains("core/Checker.class").allMatch(type -> kept.stream()
                .anyMatch(type::matches));
    }
}
