package dev.regente.cli;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.confirmation.TermRecord;
import dev.regente.election.net.LoopbackPorts;
import dev.regente.election.runtime.StoppedNode;
import dev.regente.sales.database.DatabaseCopier;
import dev.regente.sales.server.ServerCommand;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** Runs the commands that read a server's data on a directory in each state that real servers leave it in. */
class DirectoryStatesIT {
    private static final HttpClient HTTP = HttpClient.newHttpClient();
    private static final Map<Integer, Thread> SERVERS = new TreeMap<>();
    private static final int SAMPLE_SALES = 9;
    /** The only node of a second shop, which runs to the end. */
    private static final int RUNNING = 5;

    @TempDir
    static Path root;

    private static List<String> addresses;
    private static String peers;

    /** What a command has made of the sales in a directory. */
    enum Outcome {
        ALL,
        NAMES_THE_REST,
        REFUSES,
        LOSES_SALES
    }

    private record Result(int status, String output) {
        long findNumber(String pattern) {
            Matcher number = Pattern.compile(pattern).matcher(output);
            return number.find() ? Long.parseLong(number.group(1)) : 0;
        }

        Outcome judge(long found, long held) {
            if (found == held) {
                return Outcome.ALL;
            }
            long named = findNumber("(?:lacks|only in the log:) (\\d+)");
            return found < held && found + named >= held ? Outcome.NAMES_THE_REST : Outcome.LOSES_SALES;
        }
    }

    // --- the states

    @BeforeAll
    static void createStates() throws Exception {
        addresses = List.of(LoopbackPorts.peers(12).split(","));
        peers = String.join(",", addresses.subList(0, 4));
        start(RUNNING, addresses.get(RUNNING - 1), root.resolve("running"), "--demo-data");
        for (int id = 1; id <= 4; id++) {
            start(id, peers, data(id), "--demo-data");
        }
        for (int id = 1; id <= 5; id++) {
            awaitHealth(id, "");
        }
        awaitSales(root.resolve("running"), SAMPLE_SALES);
        awaitSales(data(1), SAMPLE_SALES);
        Path earlier = copy(data(1), root.resolve("earlier"), "sales.*");
        sell(3);
        awaitSales(data(1), SAMPLE_SALES + 3);
        awaitSales(data(4), SAMPLE_SALES + 3);
        copy(earlier, copy(data(1), root.resolve("crashed"), ".*"), ".*");
        assertSucceeds("server", "backup", "--data", data(1), "--to", root.resolve("backup.db"));
        assertSucceeds(
                "server", "restore", "--from", root.resolve("backup.db"), "--data", root.resolve("restored"), "--id=1");

        assertSucceeds("server", "remove", 4, "--peers", peers, "--timeout=3s");
        awaitHealth(4, "member");
        stop(4);
        Files.move(data(4), root.resolve("removed"));
        loseAndReplaceNode1();
    }

    private static void loseAndReplaceNode1() throws Exception {
        stop(1);
        Files.move(data(1), root.resolve("stopped"));
        start(1, peers, data(1));
        awaitHealth(1, "wiped");
        stop(1);
        Files.move(data(1), root.resolve("wiped"));
        assertSucceeds(
                "node", "replace", "--cluster=sales", "--safety=tokens", "--id=1", "--peers", peers, "--data", data(1));
        copy(data(1), root.resolve("replaced"), ".*");
        stop(2);
        stop(3);
        start(1, peers, data(1));
        awaitHealth(1, "no coordinator is known");
        awaitHealth(1, "A forced replacement");
        stop(1);
        Files.move(data(1), root.resolve("copying"));
    }

    @AfterAll
    static void stopAll() throws InterruptedException {
        for (int id : List.copyOf(SERVERS.keySet())) {
            stop(id);
        }
    }

    // --- the table

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            # state  | sales | backup         | with log | verify         | restore        | force-alone
            running  |  9    | ALL            | ALL      | ALL            | ALL            | REFUSES
            stopped  | 12    | ALL            | ALL      | ALL            | ALL            | ALL
            crashed  | 12    | NAMES_THE_REST | ALL      | NAMES_THE_REST | NAMES_THE_REST | NAMES_THE_REST
            wiped    |  0    | REFUSES        | REFUSES  | ALL            | ALL            | REFUSES
            replaced |  0    | REFUSES        | REFUSES  | REFUSES        | REFUSES        | REFUSES
            copying  |  0    | REFUSES        | REFUSES  | ALL            | ALL            | REFUSES
            restored | 12    | ALL            | ALL      | ALL            | ALL            | REFUSES
            removed  | 12    | ALL            | ALL      | ALL            | ALL            | REFUSES
            """)
    void commandHasAllSalesOrNamesTheRestOrRefuses(
            String state, int held, Outcome backup, Outcome withLog, Outcome verify, Outcome restore, Outcome force)
            throws Exception {
        assertThat(List.of(
                        backUp(prepare(state), held, false),
                        backUp(prepare(state), held, true),
                        judgeCount(runServer("verify", "--file", prepare(state).resolve("sales.db")), held),
                        restore(prepare(state), held),
                        judgeCount(force("server", prepare(state)), held)))
                .containsExactly(backup, withLog, verify, restore, force);
    }

    /** Returns a directory in this state that no earlier command has changed. */
    private static Path prepare(String state) throws IOException {
        return state.equals("running") ? root.resolve(state) : copy(root.resolve(state), newPath(), ".*");
    }

    private static Outcome backUp(Path data, int held, boolean includesLog) throws IOException {
        Path file = newPath();
        return judgeFile(runServer("backup", "--data", data, "--to", file, "--include-log=" + includesLog), file, held);
    }

    private static Outcome restore(Path data, int held) throws IOException {
        Path volume = newPath();
        Files.createDirectories(volume.resolve("lost+found"));
        Result result = runServer("restore", "--from", data.resolve("sales.db"), "--data", volume, "--id=1");
        return judgeFile(result, volume.resolve("sales.db"), held);
    }

    private static Outcome judgeFile(Result result, Path file, int held) {
        if (result.status() != 0) {
            assertThat(file).as(result.output()).doesNotExist();
            return Outcome.REFUSES;
        }
        return result.judge(DatabaseCopier.countSales(file), held);
    }

    private static Outcome judgeCount(Result result, int held) {
        return result.status() != 0 ? Outcome.REFUSES : result.judge(result.findNumber("Sales: (\\d+)"), held);
    }

    // --- beside the table

    @ParameterizedTest
    @CsvSource({"server, replaced", "server, copying", "node, copying"})
    void refusalOfAnUnusedReplacementNamesTheCause(String command, String state) throws Exception {
        assertThat(force(command, prepare(state)).output()).contains("holds no log entry");
    }

    @Test
    void serverThatHasVotedIsForcedWithoutADatabaseButNotWithAnEmptyOne() throws Exception {
        String votes = "meta|marks.*|election.*|voters.*";
        Path empty =
                copy(root.resolve("copying"), copy(root.resolve("stopped"), newPath(), votes), "sales.*|replica.*");
        Result refused = force("server", empty);
        assertThat(refused.status()).as(refused.output()).isEqualTo(1);
        assertThat(refused.output()).contains("holds no log entry");

        Files.delete(empty.resolve("sales.db"));
        assertThat(force("server", empty).status()).as("as with --store").isZero();
    }

    @Test
    void serverWithAStoreIsToldHowToForceAnUnusedReplacement() throws Exception {
        Path data = prepare("replaced");
        assertThat(force("server", data).output()).contains("--store, run 'regente node force-alone'");
        assertThat(force("node", data).status()).isZero();
        assertThat(force("server", prepare("copying")).output()).doesNotContain("--store");
    }

    /** Whether {@code node replace} gets a heartbeat before it ends is chance, so this one has surely followed. */
    @Test
    void leaderThatOnlyTheReplacingProcessHasFollowedDoesNotCount() throws Exception {
        Path data = copy(root.resolve("stopped"), newPath(), "meta|marks.*|election.*|voters.*|replica.*");
        TermRecord before;
        try (StoppedNode node = new StoppedNode(data)) {
            assertThat(node.votes().isUnusedReplacement()).isFalse();
            before = node.votes().elections().get(0);
            node.markUnusedReplacement();
        }
        try (StoppedNode node = new StoppedNode(data)) {
            assertThat(node.votes().isUnusedReplacement()).isTrue();
            assertThat(node.votes().elections().get(0).toValue())
                    .as("the promised term, the acknowledgement and the barrier stay")
                    .isEqualTo(new TermRecord(
                                    before.promisedTerm(),
                                    null,
                                    before.ackedTerm(),
                                    before.ackedLeader(),
                                    before.leaseNanos(),
                                    before.disk(),
                                    before.memberList(),
                                    before.conflicts())
                            .toValue());
        }
        assertThat(force("server", data).status()).as("its log has entries").isZero();
    }

    @ParameterizedTest
    @CsvSource({"false, there is no", "true, the sales cannot be counted"})
    void missingOrUnreadableDatabaseIsForcedWithAWarning(boolean exists, String warning) throws Exception {
        Path data = prepare("stopped");
        Files.delete(data.resolve("sales.db"));
        if (exists) {
            Files.writeString(data.resolve("sales.db"), "no database ".repeat(100));
        }
        Result result = force("server", data);
        assertThat(result.status()).as(result.output()).isZero();
        assertThat(result.output()).contains("Warning: " + warning);
        assertThat(result.findNumber("only in the log: (\\d+)")).isGreaterThan(3);
        assertThat(Files.exists(data.resolve("sales.db"))).isEqualTo(exists);
    }

    @Test
    void entriesOfTheLogAloneMakeABackup() throws Exception {
        Path data = copy(root.resolve("wiped"), prepare("stopped"), "sales.*");
        Result refused = runServer("backup", "--data", data, "--to", newPath());
        assertThat(refused.status()).isEqualTo(1);
        assertThat(refused.output()).contains("has no log entry", "--include-log");
        assertThat(backUp(data, SAMPLE_SALES + 3, true)).isEqualTo(Outcome.ALL);
    }

    @Test
    void newShopThatHasHadACoordinatorIsBackedUp() throws Exception {
        start(6, addresses.get(5), data(6));
        awaitHealth(6, "");
        await(() -> backUp(data(6), 0, false) == Outcome.ALL);
    }

    // --- commands and servers

    private static Result run(Object command, Object... words) {
        StringWriter output = new StringWriter();
        PrintWriter writer = new PrintWriter(output);
        int status = new CommandLine(command).setOut(writer).setErr(writer).execute(toStrings(words));
        return new Result(status, output.toString());
    }

    private static Result runServer(Object... words) {
        return run(new ServerCommand(), words);
    }

    private static Result force(String command, Path data) {
        return run(new ForceAloneCommand(command), "--data", data, "--yes", "--timeout=60s");
    }

    private static void assertSucceeds(Object... words) {
        assertThat(Main.runCommand(toStrings(words), System.out, System.err)).isZero();
    }

    private static String[] toStrings(Object... words) {
        return Stream.of(words).map(Object::toString).toArray(String[]::new);
    }

    private static Path data(int id) {
        return root.resolve("n" + id);
    }

    private static Path newPath() throws IOException {
        return Files.createTempDirectory(root, "cell").resolve("new");
    }

    /** Copies the files whose names match, except those that only a running process needs. */
    private static Path copy(Path from, Path to, String names) throws IOException {
        Files.createDirectories(to);
        try (Stream<Path> files = Files.list(from)) {
            for (Path file : files.toList()) {
                String name = file.getFileName().toString();
                if (name.matches(names) && !name.matches("lock|.*-shm")) {
                    Files.copy(file, to.resolve(name), StandardCopyOption.REPLACE_EXISTING);
                }
            }
        }
        return to;
    }

    private static String httpAddress(int id) {
        return addresses.get(5 + id).split("=", -1)[1];
    }

    private static void start(int id, String itsPeers, Path data, String... options) {
        List<Object> words = new ArrayList<>(List.of("--id", id, "--peers", itsPeers, "--data", data));
        words.addAll(List.of("--http", httpAddress(id), "--no-rehearsal", "--timeout=3s"));
        words.addAll(List.of(options));
        Thread server = new Thread(() -> runServer(words.toArray()), "server-" + id);
        SERVERS.put(id, server);
        server.start();
    }

    private static void stop(int id) throws InterruptedException {
        Thread server = SERVERS.remove(id);
        server.interrupt();
        server.join();
    }

    private static HttpRequest.Builder request(int id, String path) {
        return HttpRequest.newBuilder(URI.create("http://" + httpAddress(id) + path));
    }

    /** Returns the status and the body, or the error if the server does not listen yet. */
    private static Result send(HttpRequest.Builder request) throws InterruptedException {
        try {
            HttpResponse<String> answer = HTTP.send(request.build(), HttpResponse.BodyHandlers.ofString());
            return new Result(answer.statusCode(), answer.body());
        } catch (IOException e) {
            return new Result(0, e.toString());
        }
    }

    /** Waits until a node names this problem, or is ready if the text is empty. */
    private static void awaitHealth(int id, String problem) {
        await("node " + id + " reports '" + problem + "'", () -> {
            Result health = send(request(id, "/health/ready"));
            return health.status() == (problem.isEmpty() ? 200 : 503)
                    && health.output().contains(problem);
        });
    }

    private static void awaitSales(Path data, int count) {
        await(() -> DatabaseCopier.countSales(data.resolve("sales.db")) == count);
    }

    private static void sell(int count) {
        String session = post("/api/session", "", "{\"cpf\":\"12345678901\",\"password\":\"demo\"}");
        String token = session.replaceAll("(?s).*\"token\":\"([^\"]+).*", "$1");
        for (int sale = 1; sale <= count; sale++) {
            post("/api/sales", token, "{\"id\":\"s-" + sale + "\",\"store\":\"martins-1\",\"amount\":\"10.00\"}");
        }
    }

    /** Repeats a request while the coordinator changes, and returns the answer. */
    private static String post(String path, String token, String body) {
        HttpRequest.Builder request =
                request(1, path + "?forward=true").POST(HttpRequest.BodyPublishers.ofString(body));
        if (!token.isEmpty()) {
            request.header("Authorization", "Bearer " + token);
        }
        AtomicReference<Result> answer = new AtomicReference<>();
        await(
                () -> {
                    answer.set(send(request));
                    return answer.get().status() / 100 == 2;
                },
                answer::get);
        return answer.get().output();
    }
}
