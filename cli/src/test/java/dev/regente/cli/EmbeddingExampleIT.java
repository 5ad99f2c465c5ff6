package dev.regente.cli;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.regente.examples.kit.demo.LocalCluster;
import dev.regente.kit.FreePorts;
import dev.regente.support.Postgres;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The first programs of the manual and the project {@code examples/worker} work, in real processes. */
class EmbeddingExampleIT {
    private static final Path EXAMPLE = Checkout.ROOT.resolve("examples/worker");
    private static final Path SOURCE = EXAMPLE.resolve("src/main/java/Worker.java");
    private static final Path TICKETS = EXAMPLE.resolve("src/main/java/TicketServer.java");
    private static final long TIMEOUT_SECONDS = 300;

    @TempDir
    Path directory;

    private final Map<Integer, Process> processes = new TreeMap<>();

    @AfterEach
    void killAll() throws InterruptedException {
        for (Process process : processes.values()) {
            process.destroyForcibly().waitFor();
        }
    }

    @Test
    void workerFitsOneScreen() throws IOException {
        assertThat(Files.readAllLines(SOURCE)).hasSizeLessThanOrEqualTo(40);
    }

    @Test
    void projectUsesCurrentLibraryVersion() throws IOException {
        String parent = Files.readString(Checkout.ROOT.resolve("election-lib/pom.xml"));
        String version = parent.replaceAll("(?s).*?<parent>.*?<version>(.*?)</version>.*", "$1");
        assertThat(Files.readString(EXAMPLE.resolve("pom.xml")).replaceAll("\\s+", ""))
                .contains("<groupId>dev.regente</groupId><artifactId>election-lib</artifactId><version>" + version
                        + "</version>");
    }

    /**
     * Starts three processes and kills the leader. Another one continues with a larger token, and the tokens in the
     * file never decrease.
     */
    @Test
    void projectFailsOverWithPackagedLibrary() throws Exception {
        String classPath = compileWithPackagedLibrary();
        String peers = FreePorts.peers(3);
        Path shared = Files.createDirectory(directory.resolve("shared"));
        for (int id = 1; id <= 3; id++) {
            start(id, classPath, "Worker", Integer.toString(id), peers, shared.toString());
        }
        Votes.awaitThree(shared, "node");
        Path work = shared.resolve("work.txt");
        int first = awaitWriterOtherThan(0, work);
        processes.remove(first).destroyForcibly().waitFor();
        int second = awaitWriterOtherThan(first, work);
        Process successor = processes.get(second);
        successor.destroy();
        assertThat(successor.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)).isTrue();

        TreeSet<Long> tokens = new TreeSet<>();
        List<String> lines = Files.readAllLines(work);
        for (String line : lines) {
            long token = Long.parseLong(line.substring(0, line.indexOf(' ')));
            assertThat(tokens.isEmpty() || token >= tokens.last()).as(line).isTrue();
            tokens.add(token);
        }
        assertThat(tokens).hasSizeGreaterThanOrEqualTo(2);
        // on a busy machine, the third node may have taken over from the second
        String lastWriter = lines.get(lines.size() - 1).replaceAll(".* ", "");
        assertThat(lastWriter).isNotEqualTo("" + first);
        assertThat(Files.readString(directory.resolve("out" + lastWriter))).contains("elected, token " + tokens.last());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            README.md                       | I lead, with token
            README.pt-BR.md                 | I lead, with token
            docs/library/embedding-guide.md | Callers go to: https://orders-1.example.org
            """)
    void firstProgramOfAPageLeads(String page, String line) throws Exception {
        String peers = FreePorts.peers(1);
        String program = firstBlock(page, "java").replaceFirst("1=127[^\"]*", peers);
        Files.writeString(directory.resolve("Program.java"), program);
        String classPath = System.getProperty("java.class.path");
        if (program.contains("cluster.key")) {
            start(1, classPath, Main.class.getName(), "key", "cluster.key");
            assertThat(processes.get(1).waitFor()).isZero();
        }
        start(1, classPath, "Program.java", "1", peers);
        Path output = directory.resolve("out1");
        await(() -> Files.readString(output).contains(line) || !processes.get(1).isAlive());
        assertThat(output).content().contains(line);
    }

    /** Runs the worker of the page twice, and kills the one that writes. */
    @Test
    @DisabledOnOs(OS.WINDOWS)
    void workerOnADatabaseFailsOver() throws Exception {
        String page = "docs/library/database.md";
        String onLoopback = firstBlock(page, "java").replace(".build()", ".bind(\"127.0.0.1:0\").build()");
        Files.writeString(directory.resolve("Ticker.java"), onLoopback);
        try (Postgres postgres = Postgres.start();
                Connection connection = DriverManager.getConnection(postgres.url());
                Statement sql = connection.createStatement()) {
            sql.execute(firstBlock(page, "sql"));
            for (int id = 1; id <= 2; id++) {
                start(id, System.getProperty("java.class.path"), "Ticker.java", postgres.url());
            }
            await(() -> hasWritten(1) || hasWritten(2));
            int first = hasWritten(1) ? 1 : 2;
            processes.remove(first).destroyForcibly().waitFor();
            await(() -> hasWritten(3 - first));

            List<Long> tokens = new ArrayList<>();
            try (ResultSet rows = sql.executeQuery("SELECT token FROM tick ORDER BY id")) {
                while (rows.next()) {
                    tokens.add(rows.getLong(1));
                }
            }
            assertThat(tokens).isSorted();
            assertThat(tokens.getLast()).isGreaterThan(tokens.getFirst());
        }
    }

    private boolean hasWritten(int id) throws IOException {
        String output = Files.readString(directory.resolve("out" + id));
        boolean hasWritten = output.contains("wrote with token");
        assertThat(hasWritten || processes.get(id).isAlive()).as(output).isTrue();
        return hasWritten;
    }

    private static String firstBlock(String page, String language) throws IOException {
        return Files.readString(Checkout.ROOT.resolve(page))
                .split("```" + language + "\n", 2)[1]
                .split("```", 2)[0];
    }

    /** Asks all nodes for numbers while the leader is killed. */
    @Test
    void ticketServerGivesEachNumberOnce() throws Exception {
        String classPath = compileWithPackagedLibrary();
        int basePort = LocalCluster.findFreeBasePort(3) - 1;
        String peers = FreePorts.peers(3);
        for (int id = 1; id <= 3; id++) {
            start(id, classPath, "TicketServer", "" + id, peers, directory.toString(), "" + basePort);
        }
        Votes.awaitThree(directory, "tickets");
        List<Integer> numbers = new ArrayList<>();
        int first = awaitNumbers(20, basePort, numbers);
        processes.remove(first).destroyForcibly().waitFor();
        assertThat(awaitNumbers(40, basePort, numbers)).isNotEqualTo(first);
        assertThat(numbers).isSorted().doesNotHaveDuplicates();
    }

    /** Gets numbers until there are so many, and returns the node that gave the last one. */
    private int awaitNumbers(int count, int basePort, List<Integer> numbers) {
        long start = System.nanoTime();
        for (int i = 0; System.nanoTime() - start < TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS); i++) {
            int node = 1 + i % 3;
            try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), basePort + node);
                    BufferedReader in = new BufferedReader(
                            new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8))) {
                socket.getOutputStream().write('\n');
                String reply = in.readLine();
                if (reply != null && reply.startsWith("your number is ")) {
                    numbers.add(Integer.parseInt(reply.substring("your number is ".length())));
                    if (numbers.size() >= count) {
                        return node;
                    }
                }
            } catch (IOException e) {
                // this node does not run: the next one is asked
            }
        }
        return fail("only " + numbers);
    }

    private String compileWithPackagedLibrary() throws IOException {
        List<String> jars = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(path -> path.matches(".*[/\\\\](election-lib|slf4j-api)-[^/\\\\]*\\.jar"))
                .toList();
        assumeThat(jars)
                .as("the packaged library, which is there in mvn verify and not in mvn test")
                .hasSize(2);
        String classPath = String.join(File.pathSeparator, jars);
        return classPath + File.pathSeparator + compile(classPath);
    }

    private Path compile(String classPath) throws IOException {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        assumeThat(compiler).as("a compiler in the Java that runs the tests").isNotNull();
        Path classes = Files.createDirectory(directory.resolve("classes"));
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        int status = compiler.run(
                null,
                errors,
                errors,
                "--release",
                "25",
                "-Xlint:all",
                "-proc:none",
                "-d",
                classes.toString(),
                "-cp",
                classPath,
                SOURCE.toString(),
                TICKETS.toString());
        assertThat(status).as(errors.toString(StandardCharsets.UTF_8)).isZero();
        return classes;
    }

    private void start(int id, String classPath, String program, String... arguments) throws IOException {
        List<String> words = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Xmx64m",
                "-cp",
                classPath,
                program));
        words.addAll(List.of(arguments));
        ProcessBuilder node = new ProcessBuilder(words).directory(directory.toFile());
        processes.put(
                id,
                node.redirectErrorStream(true)
                        .redirectOutput(directory.resolve("out" + id).toFile())
                        .start());
    }

    /** Waits until another node than this one writes, and returns its number. */
    private int awaitWriterOtherThan(int id, Path work) throws Exception {
        long start = System.nanoTime();
        while (System.nanoTime() - start < TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS)) {
            if (Files.exists(work)) {
                String text = Files.readString(work);
                String last = text.substring(text.lastIndexOf(' ') + 1).strip();
                if (text.endsWith("\n") && !last.equals(Integer.toString(id))) {
                    return Integer.parseInt(last);
                }
            }
            Thread.sleep(10);
        }
        return fail("nobody but n" + id + " writes; n2 said: " + Files.readString(directory.resolve("out2")));
    }
}
