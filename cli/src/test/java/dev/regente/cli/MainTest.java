package dev.regente.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

class MainTest {
    @TempDir
    Path folder;

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    @Command
    static class Failing implements Runnable {
        @Option(names = "--count")
        int count;

        @Option(names = "--mark")
        java.util.UUID mark;

        @Override
        public void run() {
            if (count < 0) {
                throw new IllegalArgumentException("--count is " + count + ":\n  give 0 or more");
            }
            throw new IllegalStateException("the disk is full");
        }
    }

    @Test
    void missingCommandIsRejectedWithUsage() {
        assertThat(run()).isEqualTo(2);
        assertThat(text(err)).startsWith("usage: regente COMMAND");
    }

    @Test
    void helpIsPrintedToStandardOutput() {
        assertThat(run("--help")).isZero();
        assertThat(text(out)).startsWith("usage: regente COMMAND");
        assertThat(text(err)).isEmpty();
    }

    @Test
    void versionOfBuildIsPrinted() {
        assertThat(run("--version")).isZero();
        assertThat(text(out)).matches("regente \\d+\\.\\d+\\.\\d+\\S*, Java \\d+.*\\R");
    }

    @Test
    void unknownCommandIsRejectedInOneLine() {
        assertThat(run("frobnicate", "--loud")).isEqualTo(2);
        assertThat(text(err).lines())
                .containsExactly("regente: no command is named frobnicate; regente --help lists them");
    }

    @Test
    void usageSaysWhatRegenteIsAndListsEveryCommand() {
        assertThat(Main.formatUsage()).contains("Bully and Ring", "Try first:", "Example servers:");
        assertThat(Main.COMMANDS)
                .allSatisfy(command -> assertThat(Main.formatUsage()).contains("\n  " + command.name() + " "));
    }

    @ParameterizedTest
    @CsvSource({
        "dmeo, demo",
        "Sim, sim",
        "servr, server",
        "serve, server",
        "import, sales import",
        "playground, sim playground",
        "playgroud, sim playground",
        "explore, sim explore",
        "version, --version",
        "sim rnu, sim run",
        "sales improt x.csv, sales import"
    })
    void mistypedCommandGetsASuggestion(String typed, String meant) {
        PrintStream console = System.err;
        System.setErr(stream(err));
        try {
            assertThat(run(typed.split(" "))).isEqualTo(2);
        } finally {
            System.setErr(console);
        }
        assertThat(text(err).lines()).singleElement().asString().endsWith("; did you mean \"regente " + meant + "\"?");
    }

    @TestFactory
    Stream<DynamicTest> everyCommandExistsAndHasHelp() {
        return Main.COMMANDS.stream()
                .map(command -> DynamicTest.dynamicTest(
                        command.name(),
                        () -> assertThat(run(command.name(), "--help")).isZero()));
    }

    @Test
    void helpListsEachCommandInOneLineAndBreaksNoExample() {
        Main.COMMANDS.forEach(command -> assertReadableHelp(
                Main.createCommandLine(Main.instantiateCommand(command), "regente " + command.name())));
    }

    @Test
    void helpOfTheSimulatorListsEachCommandOnceUnderAHeading() {
        CommandLine sim = Main.createCommandLine(new SimulatorCommand(), "regente sim");
        String help = sim.getUsageMessage(CommandLine.Help.Ansi.OFF);

        assertThat(help).containsSubsequence("Run and watch:", "  run ", "Experiments:", "  sweep ");
        assertThat(help.lines()
                        .filter(line -> line.matches("  [a-z].*"))
                        .map(line -> line.strip().split(" ", 2)[0]))
                .containsExactlyInAnyOrderElementsOf(sim.getSubcommands().keySet());
        assertThat(help.lines()).allMatch(line -> line.length() <= 80);
    }

    private static void assertReadableHelp(CommandLine command) {
        String name = command.getCommandSpec().qualifiedName();
        CommandLine.Help help = new CommandLine.Help(
                command.getCommandSpec(), CommandLine.Help.defaultColorScheme(CommandLine.Help.Ansi.OFF));
        assertThat(help.commandList().lines()).as(name).allMatch(line -> line.matches("  \\S.*\\."));
        String text = command.getUsageMessage(CommandLine.Help.Ansi.OFF);
        for (String line : command.getCommandSpec().usageMessage().footer()) {
            assertThat(text)
                    .as(name)
                    .contains(line.replace("%n", " ").replace("%%", "%").split(" "));
            if (line.matches(".*regente .* --.*")) {
                assertThat(text).as(name).contains(line);
            }
        }
        command.getSubcommands().values().forEach(MainTest::assertReadableHelp);
    }

    @Test
    void helpExplainsSubcommands() {
        PrintStream console = System.out;
        System.setOut(stream(out));
        try {
            assertThat(run("help", "sim", "run")).isZero();
        } finally {
            System.setOut(console);
        }
        assertThat(text(out)).startsWith("Usage: regente sim run ");
    }

    /** Only the subcommand that is called is created. It must be the one that the whole command line has. */
    @TestFactory
    Stream<DynamicTest> simulatorCommandsHaveAllOptions() {
        return new CommandLine(new SimulatorCommand())
                .getSubcommands().entrySet().stream()
                        .map(command -> DynamicTest.dynamicTest(command.getKey(), () -> {
                            CommandLine alone =
                                    Main.createSimulatorCommandLine(new SimulatorCommand(), command.getKey());
                            assertThat(alone.getSubcommands()).hasSize(1);
                            assertThat(options(alone.getSubcommands().get(command.getKey())))
                                    .isEqualTo(options(command.getValue()));
                        }));
    }

    private static Set<String> options(CommandLine command) {
        return command.getCommandSpec().optionsMap().keySet();
    }

    @Test
    void completionScriptIsCompleteAndNamesEveryCommand() {
        CommandLine line = new CommandLine(new CompletionCommand());
        assertThat(line.setOut(new PrintWriter(out, false, StandardCharsets.UTF_8))
                        .execute())
                .isZero();
        assertThat(text(out)).endsWith("regente.bash\n");
        assertThat(text(out))
                .contains("commands=\""
                        + String.join(
                                " ",
                                Main.COMMANDS.stream().map(Main.Command::name).toList()) + "\"")
                .contains("--drift-ppm");
    }

    @Test
    void failureIsReportedInOneLineWithoutStackTrace() {
        assertThat(execute()).isEqualTo(1);
        assertThat(text(err).lines()).containsExactly("regente fail: the disk is full");
    }

    /** An incomplete installation must not exit with the status of a command that found something. */
    @Test
    void missingCommandClassIsReportedAsBrokenBuild() throws Exception {
        Path output = folder.resolve("said.txt");
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-cp",
                        classPathOf(Main.class) + File.pathSeparator + classPathOf(CommandLine.class),
                        Main.class.getName(),
                        "sim",
                        "list")
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        assertThat(process.waitFor(5, TimeUnit.MINUTES)).isTrue();
        assertThat(Files.readAllLines(output)).containsExactly("regente: the command sim is broken in this build");
        assertThat(process.exitValue()).isEqualTo(70);
    }

    /** On Windows, the console's encoding differs from the default charset. */
    @ParameterizedTest
    @CsvSource({"stdout.encoding", "stderr.encoding"})
    void encodingOfOutputHasBothNames(String property) {
        String today = System.getProperty(property);
        String oldOut = System.getProperty("sun.stdout.encoding");
        String oldErr = System.getProperty("sun.stderr.encoding");
        try {
            System.setProperty(property, "IBM850");
            Main.setOutputEncodingProperties();
            assertThat(System.getProperty("sun." + property)).isEqualTo("IBM850");
        } finally {
            restore(property, today);
            restore("sun.stdout.encoding", oldOut);
            restore("sun.stderr.encoding", oldErr);
        }
    }

    private static void restore(String property, String value) {
        if (value == null) {
            System.clearProperty(property);
        } else {
            System.setProperty(property, value);
        }
    }

    private static Path classPathOf(Class<?> type) throws URISyntaxException {
        return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
    }

    @Test
    void invalidValueIsRejectedInOneLine() {
        assertThat(execute("--count", "-1")).isEqualTo(2);
        assertThat(text(err).lines()).containsExactly("regente fail: --count is -1; give 0 or more");
    }

    @Test
    void parserErrorsDoNotNameExceptions() {
        assertThat(execute("--mark", "x")).isEqualTo(2);
        assertThat(text(err).lines()).hasSize(1).allMatch(line -> line.contains("'x'") && !line.contains("Exception"));
    }

    @Test
    void unknownOptionIsRejectedInOneLine() {
        assertThat(execute("--nonsense")).isEqualTo(2);
        assertThat(text(err).lines())
                .containsExactly("regente fail: Unknown option: '--nonsense'; regente fail --help explains");
    }

    @Test
    void adviceFollowsASentenceWithoutItsFullStop() {
        StringWriter errors = new StringWriter();
        CommandLine lab =
                Main.createCommandLine(Commands.byName().get("regente lab").getCommand(), "regente lab");
        assertThat(lab.setErr(new PrintWriter(errors)).execute("test", "--lang", "en"))
                .isEqualTo(2);
        assertThat(errors.toString()).contains("of the project; regente lab test --help explains");
    }

    private int run(String... args) {
        return Main.runCommand(args, stream(out), stream(err));
    }

    private int execute(String... args) {
        CommandLine line = Main.createCommandLine(new Failing(), "regente fail");
        line.setErr(new java.io.PrintWriter(err, true, StandardCharsets.UTF_8));
        return line.execute(args);
    }

    private static PrintStream stream(ByteArrayOutputStream bytes) {
        return new PrintStream(bytes, true, StandardCharsets.UTF_8);
    }

    private static String text(ByteArrayOutputStream bytes) {
        return bytes.toString(StandardCharsets.UTF_8);
    }
}
