package dev.regente.sales.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.support.Programs;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Runs the client's table of faulty nodes against the requests of the pages, in Node.js. */
class PageRetriesIT {
    private static final String TABLE = "../sales-client/src/test/resources/retries.txt";

    @Test
    void requestsEndAsTheTableSays() throws Exception {
        Process node = new ProcessBuilder(
                        String.valueOf(Programs.require("node", "apt install nodejs")),
                        "src/test/resources/page-retries.mjs",
                        "src/main/resources/dev/regente/sales/web/nodes.js",
                        TABLE)
                .redirectErrorStream(true)
                .start();
        List<String> expected = Files.readAllLines(Path.of(TABLE)).stream()
                .filter(line -> !line.startsWith("#"))
                .map(line -> line.replaceFirst(" +\\|.*\\|", ":"))
                .toList();

        assertThat(new String(node.getInputStream().readAllBytes(), StandardCharsets.UTF_8).lines())
                .isNotEmpty()
                .containsExactlyElementsOf(expected);
    }
}
