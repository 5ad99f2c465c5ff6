package dev.regente.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.module.ModuleFinder;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Uses each published jar from a program that is a module. */
class ModulePathIT {
    private static final String THIRD_PARTIES =
            "(slf4j-api|jackson-|snakeyaml|picocli|asm|micrometer-(core|commons|observation)|HdrH|LatencyU).*";
    private static final String SIMULATION =
            "dev.regente.kit.SimulatedCluster.of(3).algorithm(\"ring\").server(id -> new Idle()).runs(3);";
    private static final String PROGRAM = """
            package app;
            import dev.regente.election.kernel.*;
            public class Main {
                static class Idle implements Kernel<Long> {
                    public void on(Event<Long> event, Host<Long> host) {}
                    public Value save() { return Value.of(0); }
                    public void restore(Value state) {}
                }
                public static void main(String[] args) throws Exception { %s System.out.println("it ran"); }
            }
            """;

    @TempDir
    Path directory;

    /** A module, what else the program requires, and what it does. */
    static Stream<Arguments> uses() {
        return Stream.of(
                Arguments.of("dev.regente.election", "", """
                        try (var election = dev.regente.election.Election.builder("a").node(1).peers("1=127.0.0.1:0")
                                .data(java.nio.file.Path.of("data")).build().start()) {
                            election.awaitLeader(java.time.Duration.ofMinutes(5));
                        }"""),
                Arguments.of("dev.regente.election.kubernetes", "", """
                        var store = dev.regente.election.kubernetes.KubernetesLeases.fromKubeconfig(java.nio.file.Path.of("kubeconfig"));
                        try {
                            store.reachableAt("127.0.0.1:1").open("a").candidates();
                        } catch (java.io.IOException e) {
                            if (!e.getMessage().contains("no connection")) throw e;
                        }"""),
                Arguments.of("dev.regente.election.micrometer", "requires micrometer.core;", """
                        new dev.regente.election.micrometer.ElectionMeters(new io.micrometer.core.instrument.simple.SimpleMeterRegistry(),
                                io.micrometer.core.instrument.Tags.empty()).elected(1);"""),
                Arguments.of("dev.regente.election.picocli", "requires info.picocli;", """
                        picocli.CommandLine.populateCommand(new dev.regente.election.picocli.TimingOptions(), "--lease", "2s")
                                .describe(dev.regente.election.Election.builder("a"));"""),
                Arguments.of(
                        "dev.regente.election.testing",
                        "",
                        "dev.regente.election.testing.FakeElection.leading().runIfLeader(token -> {});"),
                Arguments.of("dev.regente.election.spring", "", "dev.regente.election.spring.CurrentToken.get();"),
                Arguments.of("dev.regente.kit", "", "dev.regente.kit.FreePorts.peers(3);" + SIMULATION),
                Arguments.of("dev.regente.sim.core", "", """
                        new dev.regente.sim.run.ScenarioRun(dev.regente.sim.yaml.ScenarioYaml.read("a",
                                "{ until: 5s, cluster: { algorithm: database } }")).run();"""),
                Arguments.of("dev.regente.sim", "requires dev.regente.sim.core;", """
                        var checks = new dev.regente.sim.determinism.DeterminismChecks(
                                dev.regente.sim.files.ScenarioSource.find("minority-leader").scenario(java.util.List.of()));
                        if (!checks.compareRepeatedHandlers(10_000).problems().isEmpty()) throw new AssertionError();"""));
    }

    private static List<Path> published() throws Exception {
        try (Stream<Path> files = Files.walk(Site.ARCHIVES.resolve("target/repository"))) {
            return files.filter(file -> file.toString().endsWith(Site.VERSION + ".jar"))
                    .toList();
        }
    }

    private static List<Path> jars() throws Exception {
        try (Stream<Path> libraries = Files.list(Site.HOME.resolve("cli/target/lib"))) {
            return Stream.concat(
                            published().stream(),
                            libraries.filter(jar -> jar.getFileName().toString().matches(THIRD_PARTIES)))
                    .toList();
        }
    }

    private static String path(List<Path> jars) {
        return String.join(File.pathSeparator, jars.stream().map(Path::toString).toList());
    }

    private void compile(Path... sources) throws Exception {
        List<String> arguments = new ArrayList<>(List.of("-p", path(jars()), "-d", directory + "/out"));
        Stream.of(sources).map(Path::toString).forEach(arguments::add);
        StringWriter output = new StringWriter();
        PrintWriter writer = new PrintWriter(output);
        int status =
                ToolProvider.findFirst("javac").orElseThrow().run(writer, writer, arguments.toArray(String[]::new));
        assertThat(status).as("%s", output).isZero();
    }

    private String runJava(String... arguments) throws Exception {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        List<String> command = new ArrayList<>(List.of(java, "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
        command.addAll(List.of(arguments));
        Path output = directory.resolve("output");
        new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start()
                .waitFor();
        return Files.readString(output);
    }

    @Test
    void everyPublishedJarIsTried() throws Exception {
        assertThat(ModuleFinder.of(published().toArray(Path[]::new)).findAll())
                .<Object>map(module -> module.descriptor().name())
                .containsExactlyInAnyOrderElementsOf(
                        uses().map(use -> use.get()[0]).toList());
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("uses")
    void jarWorksAsAModule(String module, String requires, String code) throws Exception {
        String library = module.equals("dev.regente.election") ? "" : "requires dev.regente.election;";
        compile(
                Files.writeString(
                        directory.resolve("module-info.java"),
                        "open module app { requires %s; %s %s }".formatted(module, library, requires)),
                Files.writeString(directory.resolve("Main.java"), PROGRAM.formatted(code)));
        String modules = path(jars()) + File.pathSeparator + "out";
        String roots = module.matches("dev.regente.(kit|sim.*)") ? "ALL-MODULE-PATH" : "app";
        // It does not listen, so it refuses each connection, and no other test can take its port.
        try (Socket apiServer = new Socket()) {
            apiServer.bind(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0));
            Files.writeString(directory.resolve("kubeconfig"), """
                    clusters: [{ name: c, cluster: { server: "https://127.0.0.1:%d" } }]
                    contexts: [{ name: x, context: { cluster: c } }]
                    current-context: x
                    """.formatted(apiServer.getLocalPort()));

            assertThat(runJava("-p", modules, "--add-modules", roots, "-m", "app/app.Main"))
                    .contains("it ran");
        }
    }

    /** Surefire splits the paths like this in a modular project. */
    @Test
    void testKitOnTheClassPathWorksWithTheLibraryAsAModule() throws Exception {
        Files.writeString(
                Files.createDirectories(directory.resolve("app")).resolve("Main.java"),
                PROGRAM.formatted("System.out.println(dev.regente.kit.FreePorts.peers(1));" + SIMULATION));
        List<Path> library = jars().stream()
                .filter(jar -> jar.getFileName().toString().matches("election-lib.*|slf4j.*"))
                .toList();
        assertThat(runJava(
                        "-p", path(library), "--add-modules", "ALL-MODULE-PATH", "-cp", path(jars()), "app/Main.java"))
                .contains("1=127.0.0.1:", "it ran");
    }
}
