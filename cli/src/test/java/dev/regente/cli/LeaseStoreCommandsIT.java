package dev.regente.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.Election;
import dev.regente.election.Lead;
import dev.regente.election.kubernetes.KubernetesLeases;
import dev.regente.support.KubeApiServer;
import dev.regente.support.MariaDb;
import dev.regente.support.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code regente run} and {@code regente node} with {@code --kubernetes} and {@code --database}, against the real servers. */
@DisabledOnOs(OS.WINDOWS) // the programs are shell scripts
@Timeout(600)
class LeaseStoreCommandsIT {
    private static final String PRINTS = "echo \"runs on $REGENTE_NODE with $REGENTE_TOKEN\"; ";
    /** No pause of the machine outlasts it, so each process gets one token. */
    private static final String LONG_LEASE = "--lease=120s";

    @TempDir
    Path directory;

    private final Map<String, String> environment = new HashMap<>();
    private final List<Process> processes = new ArrayList<>();

    @AfterEach
    void stop() {
        processes.forEach(Programs::kill);
    }

    /** The example of {@link KubernetesLeases} and its page. It needs a process, because it reads the environment. */
    static final class Example {
        public static void main(String[] arguments) throws Exception {
            Election.builder("orders")
                    .register(KubernetesLeases.inCluster())
                    .whileLeader(lead -> work(lead))
                    .build()
                    .start();
            Thread.sleep(Long.MAX_VALUE);
        }

        private static void work(Lead lead) {
            System.out.println("works with " + lead.token());
        }
    }

    private Process start(String... arguments) throws IOException {
        return start(Main.class, arguments);
    }

    private Process start(Class<?> program, String... arguments) throws IOException {
        List<String> words = new ArrayList<>(
                List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString()));
        words.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
        words.addAll(SharedClasses.options());
        words.add(program.getName());
        words.addAll(List.of(arguments));
        ProcessBuilder builder = new ProcessBuilder(words)
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("log" + processes.size()).toFile());
        // never the cluster in which this test may run
        builder.environment().keySet().removeIf(name -> name.startsWith("KUBE") || name.startsWith("REGENTE"));
        builder.environment().putAll(environment);
        processes.add(builder.start());
        return processes.get(processes.size() - 1);
    }

    private String output(Process process) throws IOException {
        return Files.readString(directory.resolve("log" + processes.indexOf(process)));
    }

    private void awaitOutput(Process process, String part) throws Exception {
        while (!output(process).contains(part)) {
            assertThat(process.isAlive()).as(output(process)).isTrue();
            Thread.sleep(50);
        }
    }

    @Test
    void programMovesToTheNextPodWithAHigherToken() throws Exception {
        try (KubeApiServer server = KubeApiServer.start(directory.resolve("server"))) {
            environment.put(
                    "KUBECONFIG", server.directory().resolve("kubeconfig").toString());
            environment.put("HOSTNAME", "pod-a");
            Process example = start(Example.class);
            Process first = start(
                    "run",
                    "--kubernetes",
                    "--cluster=regente",
                    "--lease=6s",
                    "--",
                    "sh",
                    "-c",
                    PRINTS + "exec sleep 600");
            awaitOutput(first, "runs on 1 with 1");
            assertThat(server.runKubectl("get", "lease", "regente")).contains("pod-a_n1");

            Process second = start("node", "--kubernetes", "--cluster=regente", "--events=json");
            awaitOutput(second, "{\"event\":\"leader\",\"node\":2,\"leader\":1");
            first.destroy();
            awaitOutput(second, "{\"event\":\"elected\",\"node\":2");
            assertThat(first.waitFor()).isEqualTo(143);
            awaitOutput(example, "works with ");
        }
    }

    @Test
    void passwordComesFromAFileOrTheEnvironment() throws Exception {
        // a process that exits waits only two seconds for the database, which must not wait for a busy disk
        try (MariaDb database = MariaDb.start(directory.resolve("database"), "--innodb-flush-log-at-trx-commit=0")) {
            try (Connection root = DriverManager.getConnection(database.url("test"));
                    Statement statement = root.createStatement()) {
                statement.execute("GRANT ALL ON test.* TO worker@localhost IDENTIFIED BY 's3cret'");
            }
            String url = "--database=" + database.url("test").replace("root", "worker");
            Path file = Files.writeString(directory.resolve("password"), "s3cret\n");
            Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));

            Process refused = start("run", "--cluster=worker", url, "--bind=127.0.0.1:0", "--", "true");
            assertThat(refused.waitFor()).as("may succeed later").isEqualTo(1);
            assertThat(output(refused)).contains("the database of the election cannot be used", "Access denied");

            Process byFile = start(
                    "run",
                    "--cluster=worker",
                    url,
                    "--database-password=" + file,
                    LONG_LEASE,
                    "--bind=127.0.0.1:0",
                    "--",
                    "sh",
                    "-c",
                    PRINTS + "exit 7");
            assertThat(byFile.waitFor()).as(output(byFile)).isEqualTo(7);
            environment.put("REGENTE_DATABASE_PASSWORD", "s3cret");
            Process byVariable = start(
                    "run",
                    "--cluster=worker",
                    url,
                    LONG_LEASE,
                    "--bind=127.0.0.1:0",
                    "--",
                    "sh",
                    "-c",
                    PRINTS + "exit 7");
            assertThat(byVariable.waitFor()).as(output(byVariable)).isEqualTo(7);
            assertThat(output(byFile) + output(byVariable))
                    .containsSubsequence("runs on 1 with 1", "runs on 1 with 2")
                    .doesNotContain("s3cret");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            node | give --id N and --peers
            node --kubernetes --cluster=a | set KUBECONFIG
            node --kubernetes --database=x | not both
            node --kubernetes --id=1 | --id is for fixed nodes
            node --database=jdbc:postgresql://127.0.0.1:1/a?user=a&password=s3cret --cluster=a | contains a password
            node --database=postgres://127.0.0.1:1/a --cluster=a | no driver accepts --database
            run --kubernetes --cluster=a --lease=5s -- true | needs a --lease of 5400ms
            node --kubernetes | give --cluster regente
            run --database=jdbc:postgresql://127.0.0.1:1/a -- true | --database needs --cluster NAME
            """)
    void wrongCommandLineIsRefused(String words, String message) throws Exception {
        Process process = start(words.split(" "));
        assertThat(process.waitFor()).isEqualTo(2);
        assertThat(output(process)).contains(message).doesNotContain("s3cret");
    }
}
