package dev.regente.sim.cli;

import dev.regente.sim.view.PlaygroundPage;
import dev.regente.sim.view.PlaygroundSite;
import dev.regente.sim.view.RunOutputWriter;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code sim playground}: writes the browser version of the simulator, as one offline page or as a static site. */
@Command(
        name = "playground",
        header = "Writes the simulator as one web page that works offline.",
        description =
                "Writes one HTML file that contains the whole simulator. A browser can open it without a network.")
final class PlaygroundCommand extends SimSubcommand {
    private static final Path DEFAULT_FILE = Path.of("playground.html");

    @Option(names = "--out", paramLabel = "FILE", description = "The HTML file to write (default: playground.html).")
    private Path out;

    @Option(
            names = "--site",
            paramLabel = "DIR",
            description = "Write a folder for a static web server, with the page, the scenarios and link previews.")
    private Path site;

    @Option(
            names = "--address",
            paramLabel = "URL",
            description = "With --site: the URL at which the site will be published, for previews and shared links.")
    private URI address;

    @Override
    int runCommand() throws IOException {
        if (site == null && address != null) {
            throw new IllegalArgumentException("--address needs --site DIR");
        }
        if (site != null) {
            PlaygroundSite.write(site, address);
            out().println("publish " + site.toAbsolutePath());
        }
        if (site == null || out != null) {
            Path page = out == null ? DEFAULT_FILE : out;
            RunOutputWriter.checkWritable("--out", page);
            Files.writeString(page, PlaygroundPage.renderOffline(""));
            out().println("open " + page.toAbsolutePath().toUri());
        }
        return SUCCESS;
    }
}
