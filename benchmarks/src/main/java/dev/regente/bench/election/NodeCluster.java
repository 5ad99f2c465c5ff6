package dev.regente.bench.election;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.regente.bench.tool.ProcessUsage;
import dev.regente.kit.FreePorts;
import dev.regente.kit.ProcessCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Runs election nodes as processes on this machine, and collects the leaders that they report. Closing the cluster
 * deletes the nodes' data.
 */
final class NodeCluster implements AutoCloseable {
    /**
     * A pseudo election number under which {@link #reports} stores probe results; real elections are numbered from 0. A
     * probe result is the first value of {@code isLeader()} that a node reports after it has been paused and resumed.
     */
    static final int FIRST_PROBE = -1;

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int MAX_EVENTS = 1_000;

    /** Returns the command line of a node, given its id, the addresses of all nodes, and its data directory. */
    interface Command {
        List<String> buildCommandLine(int id, String peers, Path data);
    }

    /**
     * A node's report of the leader.
     *
     * @param leader the id of the leader, or 0 if the node knows none
     * @param nanos the time on the monotonic clock, which all processes of a machine share
     */
    record Report(int node, int leader, long nanos) {}

    private final ProcessCluster processes;
    private final Map<Integer, List<Report>> reports = new HashMap<>();
    private final Deque<JsonNode> latestEvents = new ArrayDeque<>();
    private long lastStart;

    /**
     * The node that most recently reported that it leads, or 0. It is used only for programs whose nodes report their
     * own leadership but never another leader.
     */
    private int selfReportedLeader;
    /**
     * The nodes that have joined the election. The set is used only for programs whose nodes report their own
     * leadership but never another leader.
     */
    private final Set<Integer> joined = new TreeSet<>();

    /** Starts all nodes, with their data below {@code directory}. */
    NodeCluster(int size, Path directory, Command command) throws IOException {
        String peers = FreePorts.peers(size);
        processes = new ProcessCluster(
                        directory, size, id -> command.buildCommandLine(id, peers, directory.resolve("data-" + id)))
                .listener(this::recordOutputLine);
        for (int id : processes.ids()) {
            lastStart = System.nanoTime();
            processes.start(id);
        }
    }

    ProcessCluster processes() {
        return processes;
    }

    /** Returns the time, from {@code System.nanoTime()}, just before the constructor started the last node. */
    long lastStartNanos() {
        return lastStart;
    }

    List<Integer> nodesExcept(int node) {
        return processes.ids().stream().filter(id -> id != node).toList();
    }

    private synchronized void recordOutputLine(int node, String line) {
        JsonNode event;
        try {
            event = JSON.readTree(line);
        } catch (JsonProcessingException e) {
            return; // a node may print other things too
        }
        latestEvents.add(event);
        if (latestEvents.size() > MAX_EVENTS) {
            latestEvents.remove();
        }
        int election = event.path("election").asInt();
        int leader = event.path("leader").asInt();
        List<Integer> reporters = List.of(node);
        if (event.path("event").asText().equals("probe")) {
            election = FIRST_PROBE;
            leader = event.path("isLeader").asBoolean() ? node : 0;
        } else if (event.path("event").asText().equals("leads")) {
            // A program that prints "leads" reports nothing on its followers, so the leader's report counts for every
            // running node that has joined.
            selfReportedLeader = node;
            leader = node;
            joined.add(node);
            reporters = joined.stream().filter(processes::runs).toList();
        } else if (event.path("event").asText().equals("joined")) {
            joined.add(node);
            leader = selfReportedLeader;
        } else if (!event.path("event").asText().equals("leader")) {
            return;
        }
        List<Report> all = reports.computeIfAbsent(election, any -> new ArrayList<>());
        for (int reporter : reporters) {
            all.add(new Report(reporter, leader, event.path("nanos").asLong()));
        }
        notifyAll();
    }

    /** Returns the leader that a node reported most recently, or 0 if there is none. */
    synchronized int lastReportedLeader(int election, int node) {
        List<Report> all = reports.getOrDefault(election, List.of());
        for (int i = all.size() - 1; i >= 0; i--) {
            if (all.get(i).node() == node) {
                return all.get(i).leader();
            }
        }
        return 0;
    }

    /** Returns the first matching report of a node at or after the time {@code since}. */
    synchronized Optional<Report> findFirstReport(int election, int node, long since, Predicate<Report> matches) {
        return reports.getOrDefault(election, List.of()).stream()
                .filter(report -> report.node() == node && report.nanos() >= since && matches.test(report))
                .findFirst();
    }

    /** Returns the events since {@code since} as one line, each with its offset in milliseconds. */
    synchronized String formatEventsSince(long since) {
        return latestEvents.stream()
                .filter(event -> event.path("nanos").asLong() >= since)
                .sorted(Comparator.comparingLong(event -> event.path("nanos").asLong()))
                .map(event -> String.format(
                        Locale.ROOT,
                        "; %.1f node %s %s %s",
                        (event.path("nanos").asLong() - since) / 1e6,
                        event.path("node").asText(),
                        event.path("event").asText().equals("leader")
                                ? "follows " + event.path("leader").asText()
                                : event.path("event").asText(),
                        event.path("reason").asText()))
                .collect(Collectors.joining());
    }

    /**
     * Waits until the given nodes agree on the leader of every election, and each leader is one of those nodes.
     *
     * @param elections the number of elections
     * @param except a node that is not accepted as a leader, such as the former leader; 0 accepts any node
     * @return false if the nodes did not agree within {@code atMost}, or if one of them exited first
     */
    boolean awaitLeaders(int elections, List<Integer> nodes, int except, Duration atMost) throws InterruptedException {
        awaitCondition(
                () -> allAgree(elections, nodes, except) || !nodes.stream().allMatch(processes::runs), atMost);
        return allAgree(elections, nodes, except);
    }

    private boolean allAgree(int elections, List<Integer> nodes, int except) {
        for (int election = 0; election < elections; election++) {
            int number = election;
            int leader = lastReportedLeader(election, nodes.get(0));
            if (leader == except
                    || !nodes.contains(leader)
                    || !nodes.stream().allMatch(node -> lastReportedLeader(number, node) == leader)) {
                return false;
            }
        }
        return true;
    }

    /**
     * Waits until the condition holds, checking it whenever a node reports a leader. Returns false if it does not hold
     * within {@code atMost}.
     */
    synchronized boolean awaitCondition(BooleanSupplier condition, Duration atMost) throws InterruptedException {
        long end = System.nanoTime() + atMost.toNanos();
        while (!condition.getAsBoolean()) {
            long left = (end - System.nanoTime()) / 1_000_000;
            if (left <= 0) {
                return false;
            }
            wait(Math.min(left, 200));
        }
        return true;
    }

    /**
     * Returns the time from {@code since} until {@code required} nodes reported the new leader. The new leader is the
     * one that the first of {@code nodes} reported most recently.
     */
    synchronized long computeNanosToAgree(int election, List<Integer> nodes, int required, long since) {
        List<Report> theirs = reports.get(election).stream()
                .filter(report -> nodes.contains(report.node()))
                .toList();
        return findFirstAgreement(theirs, required, lastReportedLeader(election, nodes.get(0)), since)
                        .orElseThrow()
                - since;
    }

    /**
     * Returns the earliest time, not before {@code since}, at which {@code required} nodes agreed that {@code leader}
     * leads. A node agrees as long as its most recent report names that leader.
     */
    static OptionalLong findFirstAgreement(List<Report> reports, int required, int leader, long since) {
        Map<Integer, Integer> latest = new HashMap<>();
        return reports.stream()
                .sorted(Comparator.comparingLong(Report::nanos))
                .filter(report -> {
                    latest.put(report.node(), report.leader());
                    long agree = latest.values().stream()
                            .filter(each -> each == leader)
                            .count();
                    return agree >= required && report.nanos() >= since;
                })
                .mapToLong(Report::nanos)
                .findFirst();
    }

    /** Returns the resources that each node has used so far. */
    List<ProcessUsage> measureResourceUsage() {
        return processes.ids().stream()
                .map(id -> ProcessUsage.of(processes.process(id)))
                .toList();
    }

    /** Returns the likely reason for a failure: the last output line that is neither an event nor a stack frame. */
    String describeLastOutput() {
        return processes.ids().stream()
                .flatMap(id -> processes
                        .lastLines(id)
                        .lines()
                        .filter(line -> line.matches("[^{\\s.].*"))
                        .map(line -> "node " + id + " last printed: " + line))
                .reduce((first, last) -> last)
                .orElseGet(() ->
                        hasReports() ? "the nodes printed no error message" : "the nodes printed no election events");
    }

    private synchronized boolean hasReports() {
        return !reports.isEmpty();
    }

    @Override
    public void close() {
        processes.close();
        try {
            processes.deleteFiles();
        } catch (UncheckedIOException e) {
            // The measurement goes on. If it succeeds, the benchmark deletes what is left, or warns.
            return;
        }
    }
}
