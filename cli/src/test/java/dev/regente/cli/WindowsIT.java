package dev.regente.cli;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.cli.Windows.Command;
import dev.regente.kit.FreePorts;
import dev.regente.kit.ProcessCluster;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The built program on a Windows JDK under Wine, in a clone whose path has a space and an accent. Java starts slowly
 * there, so the sales server, the labs, the benchmark and the renewal of the archives run only with {@code -Dregente.long=true}.
 */
@EnabledOnOs(value = OS.LINUX, architectures = "amd64")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class WindowsIT {
    private static final String RUN = ".\\regente run --id 1 --peers 1=127.0.0.1:0 --data alone -- ";

    /** The second compiler does not pay in a program that runs for seconds. */
    private static final String ONE_COMPILER = "set JDK_JAVA_OPTIONS=-XX:TieredStopAtLevel=1";

    /** Users do not have these jars, and each start would open them. */
    private static final String TEST_LIBRARY = ".*/(io/(kubernetes|opentelemetry)|com/(google|tngtech)"
            + "|net/(bytebuddy|jqwik)|org/(assertj|junit|mockito|seleniumhq))/.*";

    @TempDir
    static Path prefix;

    private static Windows windows;
    private static Path clone;
    /** The release of the Windows JDK. It is 24 where no build of 25 can be fetched; the classes are then marked for 24. */
    private static int feature;

    @BeforeAll
    static void install() throws Exception {
        windows = new Windows(prefix);
        clone = windows.drive().resolve("João Silva/regente");
        String release = Files.readString(windows.drive().resolve("jdk/release"));
        feature = Integer.parseInt(find("JAVA_VERSION=\"(\\d+)", release));
        copyClassPath(Files.createDirectories(clone.resolve("cli/target/lib")));
        Files.createFile(clone.resolve("cli/target/built"));
        // Making these archives of classes takes longer than they save here. The JDK's own stands in for them.
        Path state = Files.createDirectory(clone.resolve(".regente"));
        for (String kind : List.of("full", "sim")) {
            Files.copy(
                    windows.drive().resolve("jdk/bin/server/classes.jsa"),
                    state.resolve(kind + "-" + find("JAVA_VERSION=\"(.*?)\"", release) + ".jsa"));
        }
        Files.writeString(
                clone.resolve("regente.cmd"),
                Files.readString(Checkout.ROOT.resolve("regente.cmd")).replace("GEQ 25", "GEQ " + feature));
        Files.writeString(
                clone.resolve("args.py"), "import os, sys\nprint(sys.argv[1:], os.getenv('REGENTE_TYPED'))\n");
        Files.createFile(clone.resolve("matches.yaml"));
        Path tools = Files.createDirectory(windows.drive().resolve("tools"));
        Files.writeString(tools.resolve("job"), "#!/bin/sh\n");
        Files.writeString(tools.resolve("job.cmd"), "@python args.py %*\r\n");
        Files.copy(tools.resolve("job.cmd"), clone.resolve("tarefa.cmd"));
        Files.writeString(tools.resolve("mvn.cmd"), "@exit /b 0\r\n");
    }

    @AfterAll
    static void shutDown() throws Exception {
        if (windows != null) {
            windows.shutDown();
        }
    }

    /** The real {@code cli/target/lib} is filled only after the tests. */
    private static void copyClassPath(Path lib) throws IOException {
        int number = 0;
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
            if (entry.endsWith(".jar") && !entry.matches(TEST_LIBRARY)) {
                Path jar = Path.of(entry);
                Files.copy(jar, lib.resolve(jar.getFileName()), StandardCopyOption.REPLACE_EXISTING);
            } else if (entry.endsWith("/classes")) {
                String jar = lib.resolve("module" + number++ + ".jar").toString();
                ToolProvider tool = ToolProvider.findFirst("jar").orElseThrow();
                assertThat(tool.run(System.out, System.err, "c0f", jar, "-C", entry, "."))
                        .isZero();
            }
        }
        try (Stream<Path> jars = Files.list(lib)) {
            for (Path jar : jars.toList()) {
                try (FileSystem zip = FileSystems.newFileSystem(jar)) {
                    markForWindowsJdk(zip.getPath("dev/regente"));
                }
            }
        }
    }

    private static void markForWindowsJdk(Path classes) throws IOException {
        if (Files.exists(classes)) {
            try (Stream<Path> files = Files.walk(classes)) {
                for (Path file :
                        files.filter(each -> each.toString().endsWith(".class")).toList()) {
                    byte[] bytes = Files.readAllBytes(file);
                    bytes[7] = (byte) Math.min(bytes[7], 44 + feature); // the major version
                    Files.write(file, bytes);
                }
            }
        }
    }

    private static String run(int status, String... lines) throws Exception {
        return windows.start(clone, lines).expect(status);
    }

    private static String find(String pattern, CharSequence text) {
        Matcher found = Pattern.compile(pattern).matcher(text);
        return found.find() ? found.group(1) : "";
    }

    @Test
    void workerOfTheReadmeFailsOver() throws Exception {
        String readme = Files.readString(Checkout.ROOT.resolve("README.md"));
        String source = find("(?s)```java\n(.*?)```", readme);
        // A test cannot press Ctrl-C, so the end of the input stops the program.
        source = source.replace("Thread.sleep(Long.MAX_VALUE); // stands for the rest", "System.in.readAllBytes(); //");
        List<Integer> ports = FreePorts.find(3);
        for (int i = 0; i < 3; i++) {
            source = source.replace(":710" + (i + 1), ":" + ports.get(i));
        }
        Files.writeString(clone.resolve("Worker.java"), source);
        List<Command> workers = new ArrayList<>();
        for (int id = 1; id <= 3; id++) {
            workers.add(windows.start(clone, ONE_COMPILER, find("(?m)^(java -cp .* Worker.java )1$", readme) + id));
        }
        await(
                () -> Stream.of("n1", "n2", "n3").allMatch(node -> Files.isDirectory(clone.resolve("data/" + node))),
                workers::toString);
        Votes.awaitThree(clone.resolve("data"), "n");
        await(() -> workers.stream().anyMatch(worker -> findLastToken(worker) > 0), workers::toString);
        Command leader = workers.stream()
                .max(Comparator.comparingLong(WindowsIT::findLastToken))
                .orElseThrow();
        long token = findLastToken(leader);

        assertThat(leader.expect(0)).contains("I no longer lead");
        workers.remove(leader);
        await(() -> workers.stream().anyMatch(worker -> findLastToken(worker) > token), workers::toString);
        for (Command worker : workers) {
            worker.expect(0);
        }
    }

    private static long findLastToken(Command worker) {
        return Long.parseLong("0" + find("(?s).*I lead, with token (\\d+)\\s", worker.output()));
    }

    @Test
    void scenarioHasTheFingerprintOfLinux() throws Exception {
        List<String> words = List.of("sim", "fingerprints", "minority-leader");
        Process linux = new ProcessBuilder(ProcessCluster.java(List.of(), Main.class.getName(), words)).start();
        String expected = new String(linux.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(expected).containsPattern("[0-9a-f]{8}");
        assertThat(run(0, ONE_COMPILER, ".\\regente " + String.join(" ", words)))
                .endsWith(expected)
                .doesNotContain("too long");
    }

    @Test
    void javaOptionsOfTheUserWin() throws Exception {
        String options = "set \"JAVA_TOOL_OPTIONS=-Xms300m -XX:+UseParallelGC -XX:+PrintCommandLineFlags -Dhosts=a|b\"";
        assertThat(run(0, options, ".\\regente --version")).contains("-XX:InitialHeapSize=314572800");
    }

    @ParameterizedTest
    @CsvSource({"java, Ring.java", "python, ring.py"})
    @EnabledIfSystemProperty(named = "regente.long", matches = "true")
    void solutionOfLabGetsAllPoints(String language, String file) throws Exception {
        run(0, ".\\regente lab new ring " + language + "-lab --lang en --language " + language);
        try (Stream<Path> files = Files.walk(clone.resolve(language + "-lab"))) {
            Files.copy(
                    Checkout.ROOT.resolve("simulator/labs/src/test/resources/ring/" + file),
                    files.filter(each -> each.endsWith(file)).findFirst().orElseThrow(),
                    StandardCopyOption.REPLACE_EXISTING);
        }
        assertThat(run(0, ".\\regente lab test --lang en " + language + "-lab"))
                .containsPattern("\\b([1-9]\\d*) of \\1 points");
    }

    @Test
    @EnabledIfSystemProperty(named = "regente.long", matches = "true")
    void backupOfRunningServerIsRestored() throws Exception {
        List<Integer> ports = FreePorts.find(2);
        String http = "127.0.0.1:" + ports.get(1);
        String server =
                ".\\regente server --id 1 --no-rehearsal --http " + http + " --peers 1=127.0.0.1:" + ports.get(0);
        String client = " --servers http://" + http + " --deadline 300s --session-file session";
        String login = ".\\regente sales login --cpf 45678901234 --password-stdin" + client + " <password";
        Files.writeString(clone.resolve("password"), "demo\r\n");
        Command first = windows.start(clone, ONE_COMPILER, server + " --demo-data --data sales");
        first.awaitOutput("Sample data loaded");
        run(0, login);
        run(0, ".\\regente sales sell --store martins-1 --amount 123.45" + client);
        // The database follows the log within a moment.
        await(() -> {
            Files.deleteIfExists(clone.resolve("backup.db"));
            run(0, ONE_COMPILER, ".\\regente server backup --data sales --to backup.db");
            return holdsTheSale(clone.resolve("backup.db"));
        });
        run(0, "taskkill /f /im java.exe");
        first.finish();

        run(0, ONE_COMPILER, ".\\regente server restore --from backup.db --data restored --id 1");
        Command second = windows.start(clone, ONE_COMPILER, server + " --data restored");
        second.awaitOutput("is ready");
        run(0, login);
        assertThat(run(0, ".\\regente sales list --json" + client)).contains("123.45");
        run(0, "taskkill /f /im java.exe");
    }

    private static boolean holdsTheSale(Path backup) throws SQLException {
        try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + backup);
                Statement statement = connection.createStatement();
                ResultSet sales = statement.executeQuery("SELECT 1 FROM sales WHERE cents = 12345")) {
            return sales.next();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            python args.py "{\\"a\\": \\"b c\\"}" *.yaml "" a\\b\\ "c d\\\\" "x&y" @z ! | ['{"a": "b c"}', '*.yaml', '', 'a\\\\b\\\\', 'c d\\\\', 'x&y', '@z', '!']
            python args.py "5\\" disk"                  | ['5" disk']
            job "a b" "x&y" *.yaml k=v,w "" (1)         | ['a b', 'x&y', '*.yaml', 'k=v,w', '', '(1)']
            tarefa.cmd "a b"                            | ['a b']
            """)
    void programGetsItsArgumentsUnchanged(String typed, String arguments) throws Exception {
        assertThat(run(0, RUN + typed).lines()).contains(arguments + " None");
    }

    @Test
    void argumentThatScriptCannotReceiveIsRefused() throws Exception {
        assertThat(run(2, RUN + "job \"a\\\"b\\\"\"")).contains("cannot receive the argument a\"b\"");
    }

    @ParameterizedTest
    @CsvSource({"node", "run", "sim"})
    void classesOfTheUserFollowTheJars(String command) throws Exception {
        assertThat(run(0, "set REGENTE_CLASSPATH=driver.jar", "set REGENTE_PRINT=1", ".\\regente " + command))
                .contains(";driver.jar\ndev.regente.cli.Main\n");
    }

    @Test
    @EnabledIfSystemProperty(named = "regente.long", matches = "true")
    void benchmarkStartsItsNodes() throws Exception {
        // A busy machine may fail the trial itself.
        Command bench = windows.start(
                clone, ".\\regente bench failover --trials 1 --safety tokens --mode kill --algorithm bully");
        assertThat(bench.finish()).contains("| bully ").doesNotContain("ClassNotFoundException", "cannot delete");
    }

    /** Runs a node whose child outlives it with its output, as the console host of a node that is killed at its start may. */
    static final class NodeWithOrphan {
        private NodeWithOrphan() {}

        public static void main(String[] args) throws IOException {
            List<String> node = List.of("python", "orphan.py");
            try (ProcessCluster cluster = new ProcessCluster(Path.of("orphaned"), 1, id -> node)) {
                cluster.start(1);
                cluster.awaitEnd(1);
                System.out.println(cluster.lastLines(1));
                cluster.deleteFiles();
            }
        }
    }

    @Test
    void filesOfClusterAreDeletedThoughItsOutputIsStillOpen() throws Exception {
        Files.writeString(clone.resolve("orphan.py"), """
                import subprocess, sys
                subprocess.Popen([sys.executable, '-c', 'import time; time.sleep(600)'], stdout=sys.stdout)
                open('orphan-runs', 'w').close()
                """);
        String name = NodeWithOrphan.class.getName();
        String file = name.replace('.', '/') + ".class";
        Files.createDirectories(clone.resolve(file).getParent());
        Files.copy(Path.of(getClass().getResource("/" + file).toURI()), clone.resolve(file));
        markForWindowsJdk(clone.resolve(file));
        String output = run(0, "java -cp \".;cli/target/lib/*\" " + name);
        assertThat(clone.resolve("orphan-runs")).as(output).exists();
        assertThat(clone.resolve("orphaned")).doesNotExist();
    }

    /** It comes last, because the other tests would have to make their archives again. */
    @Test
    @Order(Integer.MAX_VALUE)
    @EnabledIfSystemProperty(named = "regente.long", matches = "true")
    void newCommitDeletesTheArchivesOfClasses() throws Exception {
        run(0, ".\\regente node --help");
        Path old = Files.createFile(clone.resolve(".regente/old.jsa"));
        assertThat(old.toFile().setReadOnly()).isTrue();
        Files.writeString(Files.createDirectory(clone.resolve(".git")).resolve("HEAD"), "0123abcd\n");
        assertThat(run(0, ".\\regente node --help")).contains("building Regente", "caching classes");
        assertThat(old).doesNotExist();
    }
}
