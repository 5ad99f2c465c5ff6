package dev.regente.cli;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.server.handler.ResourceHandler;
import org.eclipse.jetty.util.resource.ResourceFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * {@code regente manual}: serves the manual over HTTP, because a browser does not run the manual's scripts when it is
 * opened from local files.
 */
@Command(
        name = "manual",
        mixinStandardHelpOptions = true,
        description = "Serves the manual, with search, Javadoc and the playground, to browsers on this machine.")
public final class ManualCommand implements Callable<Integer> {
    @Spec
    CommandSpec spec;

    @Option(names = "--port", paramLabel = "PORT", description = "Port on 127.0.0.1. Default: any free one.")
    int port;

    @Override
    public Integer call() throws Exception {
        Path launcher = Path.of(System.getProperty("regente.launcher", "regente"));
        Server server = startServer(findSite(launcher.toAbsolutePath().getParent()), port);
        PrintWriter out = spec.commandLine().getOut();
        out.println("The manual is at " + server.getURI() + " until you press Ctrl-C.");
        out.flush();
        server.join();
        return ExitCode.OK;
    }

    /**
     * Finds the manual's website, given the directory of the launcher script. That is {@code bin} in a release archive,
     * or the root of a Git clone.
     */
    static Path findSite(Path launchers) {
        return Stream.of(launchers.resolveSibling("manual"), launchers.resolve("release/site/target/site"))
                .filter(site -> Files.exists(site.resolve("hashmap.json")))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(formatMissingSiteMessage(launchers)));
    }

    /**
     * Returns the error message for a missing site, which points to the Markdown pages. Those pages are next to the
     * launcher script in a Git clone, one directory higher in a release archive, and in the documentation directory of
     * a Debian package.
     */
    private static String formatMissingSiteMessage(Path launchers) {
        Path first = Stream.of("docs", "../docs", "../../doc/regente/docs")
                .map(docs -> launchers.resolve(docs + "/README.md").normalize())
                .filter(Files::exists)
                .findFirst()
                .orElse(Path.of("docs/README.md"));
        return "the manual's website has not been built. You can read the same pages in Markdown, starting at " + first
                + "; in a Git clone, run release/site/build to build the website";
    }

    static Server startServer(Path site, int port) throws Exception {
        if (port < 0 || port > 65_535) {
            throw new IllegalArgumentException("--port must be between 0 and 65535, not " + port);
        }
        System.setProperty("org.slf4j.simpleLogger.log.org.eclipse.jetty", "warn");
        Server server = new Server();
        ServerConnector connector = new ServerConnector(server);
        connector.setHost("127.0.0.1");
        connector.setPort(port);
        server.addConnector(connector);
        ResourceHandler files = new ResourceHandler();
        files.setBaseResource(ResourceFactory.of(server).newResource(site.toRealPath()));
        files.setWelcomeFiles("index.html");
        files.setDirAllowed(false);
        server.setHandler(files);
        try {
            server.start();
        } catch (IOException e) {
            server.stop();
            throw new IllegalArgumentException("cannot listen on port " + port + "; choose another --port", e);
        }
        return server;
    }
}
