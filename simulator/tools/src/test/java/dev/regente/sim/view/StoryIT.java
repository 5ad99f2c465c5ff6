package dev.regente.sim.view;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.regente.page.Browser;
import dev.regente.sim.cli.SimCommand;
import dev.regente.sim.core.Waiting;
import dev.regente.sim.files.BundledScenarios;
import dev.regente.sim.live.InteractiveRun;
import dev.regente.sim.run.Move;
import dev.regente.sim.yaml.ScenarioYaml;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.openqa.selenium.Keys;
import picocli.CommandLine;

/** The viewer's story of each bundled scenario agrees with the output of {@code sim run}. */
@Tag("browser")
class StoryIT {
    private static final Pattern LED = Pattern.compile("(?m)^ +([0-9.]+) s  node ([0-9]+) leads(,|$)");
    private static final String NOBODY = "at the end  nobody leads";

    @TempDir
    static Path folder;

    private static final Map<String, String> PRINTED = new ConcurrentHashMap<>();
    private Browser browser;
    private static HttpServer server;

    @BeforeAll
    static void run() throws IOException {
        BundledScenarios.names().parallelStream().forEach(name -> {
            StringWriter out = new StringWriter();
            CommandLine sim = SimCommand.createCommandLine();
            sim.setOut(new PrintWriter(out));
            sim.execute(
                    "run",
                    name,
                    "--trace",
                    folder.resolve(name + ".jsonl").toString(),
                    "--failures",
                    folder.resolve("failures").toString());
            PRINTED.put(name, out.toString());
        });
        Path page = folder.resolve("page.html");
        SimCommand.createCommandLine()
                .execute("view", trace("a-partition-makes-two-leaders"), "--html", page.toString());
        // the page itself fetches nothing; this test has it read the other traces
        Files.writeString(
                page,
                Files.readString(page).replaceFirst("default-src 'none'", "default-src 'none'; connect-src 'self'"));
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            Path file = folder.resolve(exchange.getRequestURI().getPath().substring(1));
            exchange.getResponseHeaders()
                    .set("Content-Type", file.toString().endsWith(".html") ? "text/html" : "application/json");
            exchange.sendResponseHeaders(200, Files.size(file));
            try (exchange) {
                Files.copy(file, exchange.getResponseBody());
            }
        });
        server.start();
    }

    /** Most tests only call the page's functions, and share it. One that changes the page calls {@link #spoilPage}. */
    @BeforeEach
    void visit() {
        browser = Browser.resumeSession("en", "window.isUnchanged === true");
        if (!Boolean.TRUE.equals(browser.evaluate("window.isUnchanged"))) {
            browser.open("http://127.0.0.1:" + server.getAddress().getPort() + "/page.html");
            browser.await("window.isUnchanged = !!window.regente && regente.ready");
        }
    }

    private void spoilPage() {
        browser.executeScript("window.isUnchanged = false");
    }

    @AfterAll
    static void stop() {
        server.stop(0);
    }

    private static String trace(String name) {
        return folder.resolve(name + ".jsonl").toString();
    }

    /** Returns the captions, one per line: kind, seconds, text and reason. */
    private String storyOf(String name, String language) {
        return (String) browser.evaluate("fetch('/" + name + ".jsonl').then(answer => answer.text()).then(text => {"
                + " Words.language = '" + language
                + "'; const told = Story.of(new RunTrace(text)); Words.language = 'en';"
                + " return told.map(each => each.kind + ' ' + (each.at / 1e9).toFixed(3) + ' ' + each.text"
                + " + (each.why ? ' | ' + each.why : '')).join('\\n'); })");
    }

    @Test
    void everyBundledScenarioHasAShortStoryThatAgreesWithTheOutput() {
        for (String name : BundledScenarios.names()) {
            String story = storyOf(name, "en");
            // Each further leader may bring the caption that tells who gives way.
            long furtherLeaders =
                    story.lines().filter(line -> line.startsWith("two-leaders")).count();
            assertThat(story.lines().count()).as(name).isBetween(3L, 15L + furtherLeaders);
            boolean beginsLed = BundledScenarios.find(name).orElseThrow().contains("initial-leader");
            assertThat(story)
                    .as(name)
                    .startsWith(beginsLed ? "leads 0.000 " : "start 0.000 ")
                    .doesNotContain("undefined", "null", "NaN", "{", "[");
            if (!name.equals("heartbeats")) {
                assertThat(story.contains("At the end nobody leads"))
                        .as(name)
                        .isEqualTo(PRINTED.get(name).contains(NOBODY));
            }
            Matcher led = LED.matcher(PRINTED.get(name));
            for (int i = 0; i < 2 && led.find(); i++) {
                assertThat(story)
                        .as(name)
                        .containsPattern("(leads|leaders) " + led.group(1) + " Nodes? .*" + led.group(2));
            }
        }
    }

    @Test
    void storiesOfFiveRunsEqualTheirGoldenTexts() {
        assertThat(storyOf("a-partition-makes-two-leaders", "en")).isEqualTo("""
                start 0.000 5 nodes start | None of them leads yet.
                leads 0.251 Node 5 leads | No node has a higher number.
                cut 3.000 The network splits | 1 and 2  |  3, 4 and 5
                silent 3.004 Nodes 1 and 2 hear no leader | Their connections to node 5 are closed.
                two-leaders 3.254 Node 2 leads too: two leaders at once\
                 | Nodes 3, 4 and 5 have higher numbers, but did not answer. Node 1 asked node 2, and gave way.
                healed 8.000 The partition heals
                retires 8.004 Node 2 steps down | There is another leader.
                end 19.952 At the end node 5 leads | All other running nodes follow it.""");
        assertThat(storyOf("a-lost-coordinator-message-costs-another-election", "en"))
                .isEqualTo("""
                start 0.000 4 nodes start | None of them leads yet.
                leads 0.501 Node 4 leads\
                 | Node 5 has a higher number, but did not answer. Nodes 2 and 3 asked node 4, and gave way.
                lost 0.501 COORDINATOR from 4 to 2 is lost | Node 2 does not hear that node 4 leads.
                again 1.002 Node 2 begins another election | It never heard who won.
                end 2.004 At the end node 4 leads | All other running nodes follow it.""");
        assertThat(storyOf("a-suspended-machine-wakes-up-believing-its-lease", "en"))
                .isEqualTo("""
                start 0.000 5 nodes start | None of them leads yet.
                leads 0.014 Node 5 leads\
                 | No node has a higher number. Nodes 1, 2, 3 and 4 asked node 5, and gave way.\
                 5 of 5 nodes vote for node 5.
                down 5.000 Node 5 is paused | Node 5 was the leader.
                leads 5.423 Node 4 leads | Node 5 has a higher number, but did not answer.\
                 4 of 5 nodes vote for node 4.
                two-leaders 8.000 Node 5 resumes, and still believes that it leads | 4 and 5 lead at the same time.
                retires 8.016 Node 5 steps down | There is another leader.
                end 29.925 At the end node 4 leads | All other running nodes follow it.""");
        assertThat(storyOf("a-cut-ring-closes-into-two", "en")).isEqualTo("""
                start 0.000 5 nodes start | None of them leads yet.
                leads 0.005 Node 5 leads | The election message came back round the ring with its number.
                cut 3.000 The network splits | 1 and 2  |  3, 4 and 5
                silent 3.004 Nodes 1 and 2 hear no leader | Their connections to node 5 are closed.
                two-leaders 3.140 Node 2 leads too: two leaders at once\
                 | The election message came back round the ring with its number.
                healed 10.000 The partition heals
                retires 10.004 Node 2 steps down | There is another leader.
                end 29.910 At the end node 5 leads | All other running nodes follow it.""");
        assertThat(storyOf("a-stall-after-the-lease-check-writes-too-late", "pt"))
                .isEqualTo("""
                start 0.000 3 nós são iniciados | Nenhum deles lidera ainda.
                leads 0.013 O nó 3 lidera\
                 | Nenhum nó tem número maior. Os nós 1 e 2 perguntaram ao nó 3 e cederam. 3 dos 3 nós votam no nó 3.
                down 5.000 O nó 3 fica pausado | O nó 3 era o líder.
                lapse 5.414 A concessão do nó 3 acabou | Até renovar a concessão, ele não pode liderar.
                leads 5.422 O nó 2 lidera | O nó 3 tem número maior, mas não respondeu.\
                 O nó 1 perguntou ao nó 2 e cedeu. 2 dos 3 nós votam no nó 2.
                up 8.000 O nó 3 continua
                retires 8.000 O nó 3 deixa de liderar | Há outro líder.
                end 19.924 No fim, o nó 2 lidera | Todos os outros em execução o seguem.""");
    }

    /** Returns the numbers in the part of a text that this pattern finds; none if it finds none. */
    private static List<Integer> nodesIn(String text, String pattern) {
        Matcher part = Pattern.compile(pattern).matcher(text);
        return !part.find()
                ? List.of()
                : Pattern.compile("\\d+")
                        .matcher(part.group())
                        .results()
                        .map(number -> Integer.valueOf(number.group()))
                        .toList();
    }

    /** The trace says who led, how the others noticed a loss, and who answered whom: no caption may say anything else. */
    @Test
    void captionsOfEveryBundledScenarioAreTrueToItsTrace() throws IOException {
        Map<String, Integer> checked = new TreeMap<>();
        for (String name : BundledScenarios.names()) {
            checkCaptions(name, checked);
        }
        assertThat(checked)
                .as("each kind of statement occurs")
                .containsKeys(
                        "leads",
                        "gave way",
                        "did not answer",
                        "handed over",
                        "connection-closed",
                        "silent",
                        "keeps the lead");
    }

    /** Counts the statements in {@code checked} by their kind, and returns the number of captions. */
    private int checkCaptions(String name, Map<String, Integer> checked) throws IOException {
        TraceFacts facts = TraceFacts.of(Path.of(trace(name)));
        @SuppressWarnings("unchecked")
        List<Map<String, Object>> story = (List<Map<String, Object>>) browser.evaluate("fetch('/" + name
                + ".jsonl').then(answer => answer.text()).then(text => Story.of(new RunTrace(text)))");
        for (Map<String, Object> caption : story) {
            String why = (String) caption.get("why");
            String about = name + ": " + caption.get("text") + " | " + why;
            int event = ((Number) caption.get("index")).intValue();
            List<Integer> nodes = ((List<?>) caption.get("nodes"))
                    .stream().map(node -> ((Number) node).intValue()).toList();
            String kind = (String) caption.get("kind");
            if (kind.equals("leads")) {
                checked.merge("leads", 1, Integer::sum);
                assertThat(facts.role(nodes.get(0), event)).as(about).isEqualTo("leader");
                List<Integer> silent = nodesIn(why, "Nodes? [^.]* higher [a-z]+, but did not answer");
                assertThat(silent).as(about).allMatch(node -> facts.outranks(node, nodes.get(0)));
                assertThat(nodesIn(why, "Nodes? [^.]* answered, but did not lead"))
                        .as(about)
                        .allMatch(node -> facts.outranks(node, nodes.get(0)));
                assertThat(nodesIn(why, "Nodes? [^.]* lower priorit"))
                        .as(about)
                        .allMatch(node -> node > nodes.get(0) && facts.outranks(nodes.get(0), node));
                assertThat(nodesIn(why, "Nodes? [^.]* witness")).as(about).allMatch(facts::isWitness);
                List<Integer> gaveWay = nodesIn(why, "Nodes? [^.]*(?= asked node \\d+, and gave way)");
                Set<Integer> answers = facts.answersTo(nodes.get(0), event);
                silent.forEach(node -> assertThat(answers).as(about).doesNotContain(node));
                gaveWay.forEach(node -> {
                    checked.merge("gave way", 1, Integer::sum);
                    assertThat(facts.answeredBy(nodes.get(0), node, event))
                            .as(about)
                            .isTrue();
                });
                checked.merge("did not answer", silent.size(), Integer::sum);
                nodesIn(why, "Node \\d+ transferred leadership to it").forEach(node -> {
                    checked.merge("handed over", 1, Integer::sum);
                    assertThat(facts.handedOver(node, event)).as(about).isTrue();
                });
            } else if (kind.equals("silent")) {
                Set<String> reasons = new TreeSet<>();
                Set<String> leaders = new TreeSet<>();
                nodes.forEach(node -> reasons.add(facts.lossReason(node, event)));
                nodes.forEach(node -> leaders.add("node " + facts.lostLeader(node, event)));
                boolean known = Set.of("connection-closed", "silent").containsAll(reasons) && leaders.size() == 1;
                String expected = !known
                        ? "nothing"
                        : reasons.size() > 1 ? "several" : reasons.iterator().next();
                checked.merge(expected, 1, Integer::sum);
                assertThat(why)
                        .as(about)
                        .matches(Map.of(
                                        "nothing", "",
                                        "several",
                                                "Some see a closed connection to LEADER, others hear nothing from it\\.",
                                        "connection-closed",
                                                "(Its connection|Their connections) to LEADER (is|are) closed\\.",
                                        "silent", "(It has|They have) heard nothing from LEADER for too long\\.")
                                .get(expected)
                                .replace("LEADER", leaders.iterator().next()));
            } else if (kind.equals("up") && why.contains("stays leader")) {
                checked.merge("keeps the lead", 1, Integer::sum);
                assertThat(facts.role(nodesIn(why, "Node \\d+").get(0), event))
                        .as(about)
                        .isEqualTo("leader");
            }
        }
        return story.size();
    }

    private void runWithRoles(String name, String algorithm, String settings, String faults) throws IOException {
        Path scenario = Files.writeString(folder.resolve(name + ".yaml"), """
                until: 7s
                cluster: { algorithm: %s, nodes: 4, settings: { %s } }
                faults: [%s]
                """.formatted(algorithm, settings, faults));
        assertThat(SimCommand.createCommandLine().execute("run", scenario.toString(), "--trace", trace(name)))
                .isZero();
    }

    /** Node 4 has lost its disk, and answers that it cannot lead. */
    @Test
    void nodeThatDeclinesIsNotBlamedForSilence() throws IOException {
        runWithRoles(
                "declines",
                "bully",
                "",
                "{ at: 1s, crash: 1, for: 2s }, { at: 1s, crash: 4, for: 30ms }, { at: 1010ms, wipe: 4 }");

        assertThat(storyOf("declines", "en")).contains("Node 3 leads").doesNotContain("did not answer");
    }

    /** Each row ends with a pattern for a caption, in which # separates the text from the reason. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            bully | roles: [voter, voter, voter, witness]   | ''                   | Node 3 leads # Node 4 is a witness: it votes, but never leads.
            bully | roles: [voter, voter, voter, witness]   | { at: 2s, crash: 3 } | Node 2 leads # Node 3 has a higher number, but did not answer. Node 4 is a witness:
            bully | roles: [voter, voter, voter, witness]   | { at: 0s, crash: 4 } | Node 3 leads # Node 4 is a witness:
            bully | roles: [witness, voter, voter, voter]   | ''                   | Node 4 leads # No node has a higher number.
            bully | roles: [voter, voter, voter, observer]  | ''                   | Node 3 leads # No voter has a higher number.
            bully | roles: [voter, witness, witness, observer] | ''                | start # None of them leads yet. Nodes 2 and 3 are witnesses: they vote, but never lead. Node 4 only observes
            bully | roles: [voter, witness, witness, witness] | { at: 2s, crash: 1 } | nobody leads # Of the nodes that vote, only witnesses are running
            bully | priorities: [9, 0, 0, 0]                | ''                   | Node 1 leads # It has the highest priority.
            bully | priorities: [9, 0, 0, 0]                | { at: 2s, crash: 1 } | Node 4 leads # Node 1 has a higher priority, but did not answer.
            bully | priorities: [9, 5, 0, 0]                | { at: 2s, crash: 1 } | Node 2 leads # Node 1 has a higher priority, but did not answer. Nodes 3 and 4 have higher numbers, but lower priorities.
            bully | priorities: [0, 0, 0, -1]               | { at: 2s, crash: 3 } | Node 2 leads # Node 3 has a higher number, but did not answer. Node 4 has a higher number, but a lower priority.
            bully | priorities: [9, 0, 0, 0]                | { at: 2s, crash: 1, for: 3s } | Node 1 starts again # Node 4 stays leader
            bully | priorities: [9, 0, 0, 0]                | { at: 2s, crash: 4, for: 3s } | Node 4 starts again$
            bully | roles: [voter, voter, voter, witness]   | { at: 2s, crash: 4, for: 3s } | Node 4 starts again$
            bully | roles: [witness, voter, voter, voter], priorities: [9, 0, 5, 0] | '' | Node 3 leads # Node 4 has a higher number, but a lower priority. Node 1 is a witness:
            ring  | roles: [voter, voter, voter, witness]   | { at: 2s, crash: 3 } | Node 2 leads # The message round the ring named it. Node 4 is a witness:
            ring  | priorities: [9, 0, 0, 0]                | ''                   | Node 1 leads # The message round the ring named it. It has the highest priority.
            ring  | priorities: [9, 5, 0, 0]                | { at: 2s, crash: 1 } | Node 2 leads # The message round the ring named it. Nodes 3 and 4 have higher numbers, but lower priorities.
            """)
    void reasonNamesTheRoleOrThePriority(String algorithm, String settings, String faults, String caption)
            throws IOException {
        String name = "roles" + Integer.toHexString((algorithm + settings + faults).hashCode());
        runWithRoles(name, algorithm, settings, faults);
        String story = storyOf(name, "en");

        assertThat(story).containsPattern("(?m)" + caption.replace("#", "\\|"));
        assertThat(storyOf(name, "pt")).doesNotContain("undefined", "Node", "priority", "witness");
        assertThat(checkCaptions(name, new TreeMap<>())).isPositive();
        String text = Files.readString(Path.of(trace(name)));
        Files.writeString(Path.of(trace(name)), text.replace("\"state\":{", "\"omitted\":{"));
        assertThat(storyOf(name, "en"))
                .as("without states, as in the playground")
                .isEqualTo(story);
        Files.writeString(Path.of(trace(name)), text.replaceAll(",\"(witnesses|priorities)\":\\[[^]]*]", ""));
        assertThat(storyOf(name, "en"))
                .as("with the first line of release 0.12")
                .isEqualTo(story);
    }

    @Test
    void storyOfTwoServersAndAWitnessBlamesNeitherForSilence() {
        assertThat(storyOf("two-servers-and-a-witness", "en"))
                .contains("Node 1 leads | It has the highest priority. Node 3 is a witness:")
                .contains("Node 2 leads | Node 1 has a higher priority, but did not answer. Node 3 is a witness:")
                .doesNotContain("did not lead in time", "higher number");
    }

    @Test
    void realNodesLearnTheRolesOfPeersWithoutATrace() {
        assertThat(browser.evaluate("""
                (() => {
                  const learn = (i, peer) => JSON.stringify({event: i, at: i, node: 1, kind: 'asked', what: `Learn[peer=Member[id=${peer}]]`});
                  const ranks = new Ranks(new RunTrace(['{"format":"regente-trace","version":1,"origin":"nodes","nodes":[1,2,3]}',
                    learn(0, 'n3, role=WITNESS, priority=0'), learn(1, 'n2, role=VOTER, priority=-1'), learn(2, 'n2, role=VOTER, priority=0')].join('\\n')));
                  return [ranks.prefers(3, 1, 2), ranks.prefers(2, 1, 0), ranks.prefers(2, 1, 2)].join();
                })()""")).isEqualTo("false,false,true");
    }

    @Test
    void storyOfARandomizedRingSaysHowItsLeaderWon() throws IOException {
        for (String algorithm : List.of("volunteers", "itai-rodeh-synchronous")) {
            Path scenario = folder.resolve(algorithm + ".yaml");
            Files.writeString(
                    scenario,
                    "{ name: drawn, seed: 1, until: 5s, network: { latency: 5ms },"
                            + " cluster: { nodes: 5, heartbeat: off, safety: classic, algorithm: " + algorithm
                            + " } }");
            SimCommand.createCommandLine().execute("run", scenario.toString(), "--trace", trace(algorithm));
        }
        assertThat(storyOf("volunteers", "en"))
                .contains("leads 0.020 Node 1 leads | It was the only node that volunteered in this round.");
        assertThat(storyOf("itai-rodeh-synchronous", "pt"))
                .contains("leads 0.020 O nó 2 lidera | Ele sorteou o maior número que nenhum outro nó sorteou.");
    }

    @Test
    void storyNamesTheLostMessagesThatMadeASecondLeader() {
        assertThat(storyOf("a-lossy-network-makes-two-coordinators", "en"))
                .contains("two-leaders 38.940 Node 2 leads too: two leaders at once"
                        + " | Its question to nodes 4 and 5 and the answer of node 3 were lost:"
                        + " so 2 leads, though 3, 4 and 5 are alive.");
    }

    @Test
    void storySaysWhatTheReaderBroughtAbout() throws IOException {
        InteractiveRun run = new InteractiveRun(ScenarioYaml.read("lost by hand", """
                until: 20s
                cluster: { algorithm: bully, safety: classic, nodes: 5, heartbeat: 200ms, timeout: 1s }
                network: { latency: { uniform: [20ms, 60ms] } }
                """), 3_000_000_000L);
        run.applyMove(Move.Action.CRASH, 5, 0);
        Optional<Waiting> question = Optional.empty();
        while (question.isEmpty()) {
            run.advanceByEvents(1);
            question = run.simulation().waitingList().stream()
                    .filter(each -> each.kind().equals("message") && each.what().equals("ELECTION"))
                    .filter(each -> each.from().number() == 3 && each.node().number() == 4)
                    .findFirst();
        }
        run.applyMove(Move.Action.LOSE, question.get().id(), 0);
        run.advanceByTime(20_000_000_000L);
        Files.writeString(Path.of(trace("lost-by-hand")), run.trace());
        assertThat(storyOf("lost-by-hand", "en"))
                .contains("You lose ELECTION from 3 to 4")
                .contains("Node 3 leads | You lost its question to node 4: so 3 leads, though 4 is alive.");
    }

    @Test
    void nodesThatRanBeforeTheirTraceBeganAreUpFromItsBeginning() {
        assertThat(browser.evaluate("""
                (() => {
                  const film = new Film();
                  film.take(0, ['{"format":"regente-trace","version":1,"origin":"nodes","nodes":[1,2,3]}',
                    '{"event":0,"at":9000000,"node":2,"kind":"timer","role":"leader","term":4,"leader":2}',
                    '{"event":1,"at":9100000,"node":1,"kind":"timer","role":"follower","term":4,"leader":2}',
                    '{"event":2,"at":9200000,"node":1,"kind":"timer"}',
                    '{"event":3,"at":9300000,"node":3,"kind":"started","role":"follower","term":4,"leader":2}',
                    '{"end":9400000}'].join('\\n'));
                  return film.nodes.map(id => film.node(id, 0)).map(each => [each.up, each.leads, each.leader].join()).join(' ');
                })()""")).isEqualTo("true,false,2 true,true,2 false,false,");
    }

    @Test
    void keysOfAPresenterStepThroughTheStory() {
        spoilPage();
        browser.evaluate("regente.view('story')");
        browser.pressKeys(Keys.HOME);
        assertThat(browser.readText("#says")).isEqualTo("5 nodes start");
        browser.pressKeys(Keys.PAGE_DOWN);
        assertThat(browser.readText("#caption")).contains("Node 5 leads", "No node has a higher number.");
        browser.pressKeys(Keys.SPACE);
        browser.pressKeys(Keys.ARROW_RIGHT);
        browser.pressKeys(Keys.SPACE);
        assertThat(browser.readText("#says")).isEqualTo("Node 2 leads too: two leaders at once");
        browser.await("document.querySelectorAll('#scene .crowned').length === 2");
        assertThat(browser.readText("#chapters [aria-current]")).contains("Node 2 leads too");
        browser.saveScreenshot("story");
        browser.pressKeys(Keys.PAGE_UP);
        assertThat(browser.readText("#says")).isEqualTo("Nodes 1 and 2 hear no leader");
        browser.pressKeys("l");
        assertThat(browser.readText("#says")).isEqualTo("Os nós 1 e 2 não ouvem nenhum líder");
        browser.pressKeys("l");
        browser.pressKeys("s");
        assertThat(browser.readText("#event")).contains("n2").contains("lost the connection to n5");
        browser.pressKeys(Keys.PAGE_DOWN);
        assertThat(browser.readText("#event"))
                .as("the clicker moves the events, too")
                .contains("n2 leads");
        browser.pressKeys("s");
        assertThat(browser.drainConsoleErrors()).isEmpty();
    }

    @Test
    void shortenedStoryTellsWhoStepsDownAfterTwoLeaders() {
        spoilPage();
        browser.executeScript("Story.MOST = 4");
        assertThat(storyOf("a-lossy-network-makes-two-coordinators", "en"))
                .doesNotContain("hears no leader")
                .containsPattern("two-leaders 38.940 .*\\nretires .* Node 2 steps down");
    }

    @ParameterizedTest
    @CsvSource({
        "ascending-start, (?s)Node 1 starts(.*Node . starts.*leads too.*That lasts.*steps down){4}",
        "split-brain, Node 3 stops . Until now nodes 3 and 4 led at the same time",
        "leader-stopped-first, 'Node 3 stops . Until now node 3 led, and nodes 1 and 2 followed it'",
        "repeated-exercise, down 34.* Node 1 stops.*it may have run longer"
    })
    void storyOfRecordedLabNodesGivesNoVerdictOnTheOrderOfStopping(String name, String expected) throws Exception {
        Path recorded = Path.of(
                StoryIT.class.getResource("lab-0.8.0/" + name + ".jsonl").toURI());
        SimCommand.createCommandLine().execute("view", recorded.toString(), "--trace", trace(name));
        assertThat(storyOf(name, "en")).containsPattern(expected).doesNotContain("At the end nobody", "All other");
        assertThat(storyOf(name, "pt")).doesNotContain("undefined", "Node");
    }
}
