package dev.regente.cli;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.Algorithm;
import dev.regente.election.Election;
import dev.regente.election.ElectionBuilder;
import dev.regente.election.Lead;
import dev.regente.election.Safety;
import dev.regente.election.Security;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Roster;
import dev.regente.election.net.LoopbackPorts;
import dev.regente.election.observe.Health;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * A seeded property over real sockets and disks: an operator starts, stops and restarts nodes with edited settings. No
 * second leader appears, and the commands that the nodes log make all of them ready.
 */
class EditedSettingsIT {
    private static final int RUNS = Boolean.getBoolean("regente.long") ? 60 : 4;
    private static final int STEPS = 8;
    private static final Pattern COMMAND = Pattern.compile("'regente (node (?:add|remove) [0-9][^']*)'");
    private static final Pattern ARGUMENT = Pattern.compile("\"([^\"]*)\"|\\S+");

    private final PrintStream standardError = System.err;
    private final ByteArrayOutputStream log = new ByteArrayOutputStream();
    private final Map<String, Integer> drawn = new TreeMap<>();

    @TempDir
    Path directory;

    @BeforeEach
    void captureLog() {
        System.setErr(new PrintStream(log, true, StandardCharsets.UTF_8));
    }

    @AfterEach
    void restoreLog() {
        System.setErr(standardError);
    }

    @ParameterizedTest
    @EnumSource(names = {"BULLY", "RING"})
    void noEditGivesASecondLeader(Algorithm algorithm) throws Exception {
        for (int run = 0; run < RUNS; run++) {
            try (Operator operator = new Operator(algorithm, run)) {
                operator.foundCluster(run % 4);
                for (int step = 0; step < STEPS; step++) {
                    operator.takeStep();
                }
                operator.finishDeployment();
            }
        }
        standardError.println(algorithm + ", steps drawn in " + RUNS + " runs: " + drawn);
        assertThat(drawn)
                .containsKeys("start", "stop", "restart", "full stop", "more peers", "fewer peers", "reordered peers")
                .containsKeys("another lease", "join", "founded apart", "printed command");
    }

    private final class Operator implements AutoCloseable {
        private final Algorithm algorithm;
        private final SplittableRandom seeds;
        private final Random random = new Random(0);
        private final Path root;
        private final Path key;
        private final String[] places = LoopbackPorts.peers(5).split(",");
        private final Map<Integer, Election> running = new ConcurrentSkipListMap<>();
        private final List<Lead> leads = new CopyOnWriteArrayList<>();
        private final List<String> faults = new CopyOnWriteArrayList<>();
        private final List<String> steps = new ArrayList<>();

        Operator(Algorithm algorithm, int run) throws Exception {
            this.algorithm = algorithm;
            seeds = new SplittableRandom(2L * run + (algorithm == Algorithm.RING ? 1 : 0));
            root = Files.createDirectory(directory.resolve("run " + run));
            key = root.resolve("cluster.key");
            execute(List.of("key", key.toString()));
            steps.add(algorithm + " run " + run);
            log.reset();
        }

        void foundCluster(int opening) throws Exception {
            List<Integer> first = IntStream.rangeClosed(1, new int[] {3, 1, 5, 3}[opening])
                    .boxed()
                    .toList();
            if (opening == 3) {
                // If the others were running, they could reach node 3 before it has founded a cluster of its own.
                try (Election alone = configure(3, List.of(3), 1000).build().start()) {
                    await(alone::isLeader, this::describe);
                }
            }
            for (int id : opening == 3 ? List.of(1, 2) : first) {
                start(id, first, 1000, false);
            }
            if (opening == 3) {
                // With another safety level, a process answers for node 3 that it is new, but gets no connection.
                try (Election empty = configure(3, first, 1000)
                        .data(root.resolve("unconnected"))
                        .safety(Safety.TOKENS)
                        .build()
                        .start()) {
                    await(() -> running.values().stream().anyMatch(Election::isLeader), empty::explain);
                }
            }
            awaitVoters();
            if (opening == 3) {
                foundApartAndReturn(first);
            }
            awaitReady(first);
            if (opening == 1) {
                start(2, List.of(1, 2, 3), 1000, false);
                start(3, List.of(1, 2, 3), 1000, false);
                followCommands(List.of(1, 2, 3));
            }
        }

        /** Node 3 has run with itself as its only peer, and now meets the others. */
        private void foundApartAndReturn(List<Integer> voters) throws Exception {
            count("founded apart");
            try (Election alone = configure(3, List.of(3), 1000).build().start()) {
                await(() -> alone.whyMute().orElse("").contains("founded apart"), this::describe);
                assertThat(alone.isLeader()).isFalse();
                assertThat(Health.whyNotReady(alone).orElseThrow()).contains("move its data directory away");
                await(
                        () -> running.get(1).control().foreignNodes().contains(NodeId.of(3))
                                && !alone.control().foreignNodes().isEmpty()
                                && readLog().matches("(?s).*ERROR[^\n]*Node 1: split brain.*")
                                && readLog().matches("(?s).*ERROR[^\n]*Node 3 neither leads nor votes.*"),
                        this::describe);
                awaitReady(List.of(1, 2));
            }
            Files.move(root.resolve("n3"), root.resolve("apart"));
            start(3, voters, 1000, false);
            await(() -> running.get(1).control().foreignNodes().isEmpty(), this::describe);
        }

        void takeStep() throws Exception {
            Set<Integer> voters = awaitVoters();
            // A node may or may not have joined by now. A seed for each step keeps that from changing all later steps.
            random.setSeed(seeds.nextLong());
            int kind = random.nextInt(10);
            boolean stops = kind > 0 && kind < 4;
            int id = stops ? List.copyOf(voters).get(random.nextInt(voters.size())) : 1 + random.nextInt(5);
            long others = voters.stream()
                    .filter(each -> each != id && running.containsKey(each))
                    .count();
            if (kind == 0) {
                count("full stop");
                List<Integer> peers = drawPeers(voters, id);
                List<Election> stopped = List.copyOf(running.values());
                List.copyOf(running.keySet()).forEach(this::stop);
                // Only a majority can apply the edit. A change of members may have been under way until now.
                keepMajority(voters, peers);
                stopped.forEach(node -> keepMajority(listVoters(node), peers));
                for (int each : peers) {
                    start(each, peers, 1000, false);
                }
                followCommands(peers);
            } else if (stops && running.containsKey(id) && others > voters.size() / 2) {
                count("stop");
                stop(id);
            } else {
                count(running.containsKey(id) ? "restart" : "start");
                List<Integer> peers = drawPeers(voters, id);
                int lease = 500 * (1 + random.nextInt(3));
                countIf(lease != 1000, "another lease");
                boolean joins = !voters.contains(id) && random.nextBoolean();
                countIf(joins, "join");
                stop(id);
                start(id, peers, lease, joins);
            }
        }

        private void keepMajority(Set<Integer> voters, List<Integer> peers) {
            voters.stream()
                    .filter(each -> !peers.contains(each))
                    .takeWhile(each -> peers.stream().filter(voters::contains).count() <= voters.size() / 2)
                    .forEach(peers::add);
        }

        private Set<Integer> listVoters(Election node) {
            return node.control().members().keySet().stream()
                    .filter(member -> member.role() == Roster.Role.VOTER)
                    .map(member -> member.id().number())
                    .collect(Collectors.toCollection(TreeSet::new));
        }

        /** Draws peers that have this node, and a running voter through which it can reach the cluster. */
        private List<Integer> drawPeers(Set<Integer> voters, int self) {
            Set<Integer> ids = new TreeSet<>(voters);
            for (int flips = random.nextInt(4); flips > 0; flips--) {
                int id = 1 + random.nextInt(5);
                if (!ids.remove(id)) {
                    ids.add(id);
                }
            }
            ids.add(self);
            ids.add(voters.stream().filter(running::containsKey).findFirst().orElseThrow());
            List<Integer> peers = new ArrayList<>(ids);
            countIf(!voters.containsAll(ids), "more peers");
            countIf(!ids.containsAll(voters), "fewer peers");
            if (random.nextInt(3) == 0) {
                Collections.shuffle(peers, random);
            }
            countIf(!peers.equals(List.copyOf(ids)), "reordered peers");
            return peers;
        }

        /** Gives all nodes the same peers, one node after the other. */
        void finishDeployment() throws Exception {
            random.setSeed(seeds.nextLong());
            List<Integer> peers = drawPeers(awaitVoters(), 1 + random.nextInt(5));
            log.reset();
            for (int id : peers) {
                stop(id);
                start(id, peers, 1000, false);
                awaitVoters();
            }
            followCommands(peers);
        }

        /** Runs the commands that the nodes have logged since the last start, until these nodes are ready voters. */
        private void followCommands(List<Integer> peers) {
            Set<String> done = new TreeSet<>();
            await(
                    () -> {
                        if (areReady(peers) && awaitVoters().containsAll(peers)) {
                            return true;
                        }
                        for (var found : COMMAND.matcher(readLog()).results().toList()) {
                            int id = Integer.parseInt(found.group(1).split("[ =]")[2]);
                            // Nodes that the deployment has not reached, or that it leaves behind, want other voters.
                            if (peers.contains(id) == found.group(1).startsWith("node add")
                                    && done.add(found.group(1))) {
                                count("printed command");
                                steps.add(found.group(1));
                                execute(splitArguments(found.group(1)));
                            }
                        }
                        return false;
                    },
                    this::describe);
            assertThat(faults).as(this::describe).isEmpty();
        }

        private void execute(List<String> arguments) {
            assertThat(Main.runCommand(arguments.toArray(String[]::new), System.err, System.err))
                    .as(this::describe)
                    .isZero();
        }

        private ElectionBuilder configure(int id, List<Integer> peers, int leaseMillis) {
            return Election.builder("my orders")
                    .node(id)
                    .peers(peers.stream().map(each -> places[each - 1]).collect(Collectors.joining(",")))
                    .algorithm(algorithm)
                    .security(Security.key(key))
                    .timeout(Duration.ofSeconds(1))
                    .lease(Duration.ofMillis(leaseMillis))
                    .withoutWarmUp()
                    .data(root.resolve("n" + id));
        }

        private void start(int id, List<Integer> peers, int leaseMillis, boolean joins) throws Exception {
            steps.add("start " + id + " with " + peers + ", lease " + leaseMillis + (joins ? ", join" : ""));
            ElectionBuilder node = configure(id, peers, leaseMillis).onElected(this::checkLeader);
            running.put(id, (joins ? node.joinIfRunning() : node).build().start());
        }

        private void stop(int id) {
            if (running.containsKey(id)) {
                steps.add("stop " + id);
                running.remove(id).close();
            }
        }

        private synchronized void checkLeader(Lead lead) {
            for (Lead earlier : leads) {
                // A leadership never begins again, so one that is valid after the other was has overlapped with it.
                if (earlier.token() == lead.token() || (lead.isValid() && earlier.isValid())) {
                    faults.add(earlier + " and " + lead);
                }
            }
            leads.add(lead);
        }

        /** Waits until there is a leader and the running voters are ready, and returns all voters. */
        private Set<Integer> awaitVoters() {
            Set<Integer> voters = new TreeSet<>();
            await(
                    () -> {
                        assertThat(faults).as(this::describe).isEmpty();
                        voters.clear();
                        running.values().stream()
                                .filter(Election::isLeader)
                                .forEach(leader -> voters.addAll(listVoters(leader)));
                        return !voters.isEmpty()
                                && areReady(voters.stream()
                                        .filter(running::containsKey)
                                        .toList());
                    },
                    this::describe);
            return voters;
        }

        private void awaitReady(List<Integer> ids) {
            await(() -> areReady(ids), this::describe);
        }

        private boolean areReady(List<Integer> ids) {
            return ids.stream()
                    .allMatch(id -> Health.whyNotReady(running.get(id)).isEmpty());
        }

        private String describe() {
            List<String> lines = new ArrayList<>(steps);
            running.forEach((id, node) -> lines.add(id + ": " + node.explain().toSentence()));
            return String.join("\n", lines) + "\n" + readLog();
        }

        @Override
        public void close() {
            running.values().forEach(Election::close);
        }
    }

    static List<String> splitArguments(String command) {
        return ARGUMENT.matcher(command)
                .results()
                .map(word -> word.group(1) == null ? word.group() : word.group(1))
                .toList();
    }

    private String readLog() {
        return log.toString(StandardCharsets.UTF_8);
    }

    private void count(String step) {
        drawn.merge(step, 1, Integer::sum);
    }

    private void countIf(boolean holds, String step) {
        if (holds) {
            count(step);
        }
    }
}
