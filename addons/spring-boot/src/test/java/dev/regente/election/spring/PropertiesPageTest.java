package dev.regente.election.spring;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Compares the table of properties in {@code docs/library/spring-boot.md} with the metadata, which the compiler writes for editors. */
class PropertiesPageTest {
    private static final Path PAGE =
            Path.of(System.getProperty("regente.home", "../.."), "docs/library/spring-boot.md");
    private static final String END = "<!-- end of the generated part -->";

    private static String table() throws Exception {
        String json;
        try (InputStream in =
                ElectionProperties.class.getResourceAsStream("/META-INF/spring-configuration-metadata.json")) {
            json = new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
        List<String> lines = new ArrayList<>();
        // the list of groups has no descriptions
        for (String property : json.substring(json.indexOf("\"properties\"")).split("\\{")) {
            if (property.contains("\"description\"")) {
                String value = value(property, "defaultValue");
                lines.add("| `" + value(property, "name") + "` | " + (value.isEmpty() ? "" : "`" + value + "`") + " | "
                        + value(property, "description") + " |\n");
            }
        }
        Collections.sort(lines);
        return "\n| property | default | |\n|---|---|---|\n" + String.join("", lines) + "\n";
    }

    private static String value(String property, String name) {
        Matcher value = Pattern.compile("\"" + name + "\": \"?(.*?)\"?,?\n").matcher(property);
        return value.find() ? value.group(1).replace("\\", "") : "";
    }

    @Test
    void pageHasAllProperties() throws Exception {
        String page = Files.readString(PAGE);
        int start = page.indexOf("-->\n", page.indexOf("<!-- Generated")) + "-->\n".length();
        String right = page.substring(0, start) + table() + page.substring(page.indexOf(END));
        if (Boolean.getBoolean("regente.api.rewrite")) {
            Files.writeString(PAGE, right);
            page = right;
        }
        assertThat(page)
                .as("the comment in docs/library/spring-boot.md has the command that updates it")
                .isEqualTo(right);
    }
}
