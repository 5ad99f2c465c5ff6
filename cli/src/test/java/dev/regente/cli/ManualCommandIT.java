package dev.regente.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import org.eclipse.jetty.server.Server;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ManualCommandIT {
    @TempDir
    Path archive;

    @Test
    void servesOnlyTheSiteOfAnArchive() throws Exception {
        Path site = Files.createDirectory(archive.resolve("manual"));
        Files.writeString(site.resolve("hashmap.json"), "{}");
        Files.writeString(site.resolve("index.html"), "first page");
        Files.writeString(site.resolve("app.js"), "");
        Files.writeString(archive.resolve("cluster.key"), "secret");

        Server server = ManualCommand.startServer(ManualCommand.findSite(archive.resolve("bin")), 0);
        try {
            assertThat(server.getURI()).hasHost("127.0.0.1");
            assertThat(get(server, "").body()).isEqualTo("first page");
            assertThat(get(server, "app.js").headers().firstValue("Content-Type"))
                    .hasValue("text/javascript");
            assertThat(get(server, "../cluster.key").statusCode()).isEqualTo(400);
            assertThatIllegalArgumentException()
                    .isThrownBy(() ->
                            ManualCommand.startServer(site, server.getURI().getPort()))
                    .withMessageContaining("choose another --port");
        } finally {
            server.stop();
        }
    }

    @ParameterizedTest
    @CsvSource({"clone, clone/docs", "archive/bin, archive/docs", "share/regente/bin, share/doc/regente/docs"})
    void namesTheMarkdownIfThereIsNoSite(String launchers, String docs) throws Exception {
        Path first =
                Files.createFile(Files.createDirectories(archive.resolve(docs)).resolve("README.md"));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> ManualCommand.findSite(archive.resolve(launchers)))
                .withMessageContaining(first.toString());
    }

    private static HttpResponse<String> get(Server server, String path) throws Exception {
        return HttpClient.newHttpClient()
                .send(
                        HttpRequest.newBuilder(URI.create(server.getURI() + path))
                                .build(),
                        HttpResponse.BodyHandlers.ofString());
    }
}
