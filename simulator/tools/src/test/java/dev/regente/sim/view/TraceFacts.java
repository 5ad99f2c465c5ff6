package dev.regente.sim.view;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** What happened in a run, read from the lines of its trace: who led, how a node lost its leader, who answered whom. */
final class TraceFacts {
    private static final Pattern ROLE = Pattern.compile("\"role\":\"(\\w+)\"");
    private static final Pattern LEADER = Pattern.compile("\"role\":\"\\w+\".*?\"leader\":(\\d+)");
    private static final Pattern NODE = Pattern.compile("\"node\":(\\d+)");
    private static final Pattern LOSS = Pattern.compile("LeaderChanged\\[leader=null,[^\\]]*reason=([\\w-]+)");
    private static final Pattern FROM = Pattern.compile("\"message\":\\{[^}]*?\"from\":(\\d+)");

    private static final Pattern ANSWER = Pattern.compile("\"message\":\\{[^}]*?\"type\":\"(OK|AREYOUTHERE-REPLY)\"");

    private final List<String> events;

    private TraceFacts(List<String> events) {
        this.events = events;
    }

    static TraceFacts of(Path trace) throws IOException {
        try (var lines = Files.lines(trace)) {
            return new TraceFacts(lines.filter(line -> line.startsWith("{\"event\":"))
                    .collect(Collectors.toCollection(ArrayList::new)));
        }
    }

    private static String find(Pattern pattern, String line) {
        Matcher match = pattern.matcher(line);
        return match.find() ? match.group(1) : "";
    }

    private boolean isOf(int event, int node) {
        return find(NODE, events.get(event)).equals(String.valueOf(node));
    }

    /** Returns a field of a member, from the list in the first state that has one; empty if there is none. */
    private String member(int node, String field) {
        Pattern pattern = Pattern.compile("\"roster\\[\\d+]\\.node\":\"" + node + "\".*?\\." + field + "\":\"([^\"]+)");
        return events.stream()
                .filter(line -> line.contains("\"roster["))
                .findFirst()
                .map(line -> find(pattern, line))
                .orElse("");
    }

    boolean isWitness(int node) {
        return member(node, "role").equals("WITNESS");
    }

    private int priority(int node) {
        String priority = member(node, "priority");
        return priority.isEmpty() ? 0 : Integer.parseInt(priority);
    }

    /** Whether a node may lead, and is preferred to another. */
    boolean outranks(int node, int other) {
        return !isWitness(node)
                && (priority(node) == priority(other) ? node > other : priority(node) > priority(other));
    }

    /** Returns the last event up to this one in which the node changed its role; -1 if there is none. */
    int roleChange(int node, int event) {
        int i = event;
        while (i >= 0 && !(events.get(i).contains("\"role\":") && isOf(i, node))) {
            i--;
        }
        return i;
    }

    /** Returns the role of a node after this event. */
    String role(int node, int event) {
        int change = roleChange(node, event);
        return change < 0 ? "down" : find(ROLE, events.get(change));
    }

    /** Returns the leader that a node knows after this event; empty if it knows none. */
    String leaderOf(int node, int event) {
        int change = roleChange(node, event);
        return change < 0 ? "" : find(LEADER, events.get(change));
    }

    /** Returns the leader that a node knew before it changed its role last. */
    String lostLeader(int node, int event) {
        return leaderOf(node, roleChange(node, event) - 1);
    }

    /** Returns the reason that a node gave when it lost its leader. */
    String lossReason(int node, int event) {
        return find(LOSS, events.get(roleChange(node, event)));
    }

    /** Returns the nodes whose answer reached this node after it began to look for a leader, and before this event. */
    Set<Integer> answersTo(int node, int event) {
        Set<Integer> from = new TreeSet<>();
        for (int i = Math.max(0, roleChange(node, event - 1)); i < event; i++) {
            if (isAnswer(i) && isOf(i, node)) {
                from.add(Integer.valueOf(find(FROM, events.get(i))));
            }
        }
        return from;
    }

    /** Whether the answer of one node reached another one before this event. */
    boolean answeredBy(int node, int other, int event) {
        return IntStream.range(0, event)
                .anyMatch(i -> isAnswer(i)
                        && isOf(i, other)
                        && find(FROM, events.get(i)).equals(String.valueOf(node)));
    }

    private boolean isAnswer(int event) {
        String line = events.get(event);
        return line.contains("\"kind\":\"received\"") && ANSWER.matcher(line).find();
    }

    /** Whether one node told another, before this event, that it hands over the lead. */
    boolean handedOver(int node, int event) {
        return events.subList(0, event).stream()
                .anyMatch(line ->
                        line.contains("reason=HANDED_OFF") && find(NODE, line).equals(String.valueOf(node)));
    }
}
