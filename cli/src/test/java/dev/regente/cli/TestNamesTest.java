package dev.regente.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The builds select test classes by their names, so a class with another name would run in none. */
class TestNamesTest {
    private static final Pattern TEST =
            Pattern.compile("(?m)^    @(Test|ParameterizedTest|RepeatedTest|TestFactory|Property|Example|FuzzTest)\\b");
    private static final Pattern INHERITED = Pattern.compile("(?m)^(public )?(abstract class|interface) ");

    @Test
    void eachClassWithTestsRunsInSomeBuild() throws IOException {
        List<Path> sources = Checkout.files(".java").stream()
                .filter(file -> file.toString().replace('\\', '/').contains("/src/test/java/"))
                .toList();
        List<String> withTests = new ArrayList<>();
        for (Path source : sources) {
            String text = Files.readString(source);
            if (TEST.matcher(text).find() && !INHERITED.matcher(text).find()) {
                withTests.add(source.getFileName().toString());
            }
        }
        assertThat(withTests).isNotEmpty().allMatch(name -> name.matches(".*(Test|Properties|IT|Fuzz)\\.java"));
    }
}
