package dev.regente.sales.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.sales.http.node.DemoControls;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the security page's table of who may call each route. {@code -Dregente.docs.rewrite=true} regenerates it. */
class AccessIT {
    @TempDir
    Path dir;

    @Test
    void pageSaysWhoMayCallEachRoute() throws Exception {
        DemoControls demo = new DemoControls(
                new PrintStream(OutputStream.nullOutputStream(), true, StandardCharsets.UTF_8),
                Optional.empty(),
                List.of());
        try (HttpFixture server = new HttpFixture(dir, demo)) {
            server.http.markStarted();
            Map<String, List<String>> access = new Access(server.client, server.uri("/"), "").find(false);
            assertThat(access.keySet())
                    .as("each route needs an example in Access")
                    .containsExactlyInAnyOrderElementsOf(Access.routes());
            if (Boolean.getBoolean("regente.docs.rewrite")) {
                String text = Files.readString(Access.page());
                Files.writeString(Access.page(), text.replace(Access.documentedTable(), Access.table(access)));
            }
            assertThat(Access.documentedTable())
                    .as("%s is out of date; write it with -Dregente.docs.rewrite=true", Access.page())
                    .isEqualTo(Access.table(access));
        }
    }
}
