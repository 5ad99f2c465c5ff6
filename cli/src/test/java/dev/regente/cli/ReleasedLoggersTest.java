package dev.regente.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Operators configure loggers by name, so a class that is renamed or moved keeps the name of its logger.
 * {@code -Dregente.released.rewrite=true} writes the list again, for a release only.
 */
@Tag("slow")
class ReleasedLoggersTest {
    private static final Pattern LOGGER =
            Pattern.compile("(?:Log\\.of|getLogger)\\(\\s*(?:(\\w+)\\.class|\"([\\w.]+)\")");

    @Test
    void everyReleasedLoggerKeepsItsName() throws IOException {
        Set<String> names = new TreeSet<>();
        for (Path file : Checkout.files(".java")) {
            if (file.toString().replace('\\', '/').contains("/src/main/")) {
                String source = Files.readString(file);
                for (Matcher logger = LOGGER.matcher(source); logger.find(); ) {
                    names.add(logger.group(2) != null ? logger.group(2) : qualify(logger.group(1), source));
                }
            }
        }

        Path released = Checkout.ROOT.resolve("release/baseline/loggers.txt");
        assertThat(names).containsAll(Files.readAllLines(released));
        if (Boolean.getBoolean("regente.released.rewrite")) {
            Files.write(released, names);
        }
    }

    private static String qualify(String type, String source) {
        Matcher imported = Pattern.compile("import ([\\w.]+\\." + type + ");").matcher(source);
        return imported.find() ? imported.group(1) : source.replaceFirst("(?s).*?package ([\\w.]+);.*", "$1." + type);
    }
}
