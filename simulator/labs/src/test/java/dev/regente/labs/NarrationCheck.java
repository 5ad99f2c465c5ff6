package dev.regente.labs;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.regente.election.protocol.MessageLabel;
import dev.regente.sim.textbook.ElectionRounds;
import dev.regente.sim.textbook.ExerciseResult;
import dev.regente.sim.textbook.Round;
import dev.regente.sim.textbook.RoundCaptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Compares the sentences, arrows and totals of an exercise with the events of its JSON trace. */
record NarrationCheck(ElectionRounds rounds, List<JsonNode> events) {
    private static final String NODES = "(?<nodes>\\d[\\d, and]*)";
    private static final String OTHERS = "(?<others>\\d[\\d, and]*)";
    /** All that may be said about a user's kernel on a reliable network. */
    static final Map<String, String> SENTENCES = Map.of(
            "down", NODES + " (is|are) down",
            "crashed", NODES + " crash(es)?",
            "started", NODES + " comes? back",
            "link-down", NODES + " assumes? that the link to " + OTHERS + " is down",
            "timer", "(A timer|The timer (?<what>\\S+)) expires on " + NODES,
            "no answer", NODES + " gets? no answer from " + OTHERS,
            "leads", NODES + " (becomes the leader|become leaders)",
            "follows", NODES + " accepts? " + OTHERS + " as the leader",
            "sends", NODES + " sends? (?<what>.+) to " + OTHERS);

    record Fact(long at, int node, String kind, String what, int other) {}

    /** Checks everything, and returns what the sentences say. */
    List<Fact> check(boolean relabelled) {
        List<Fact> told = new ArrayList<>();
        List<Fact> arrows = new ArrayList<>();
        for (Round round : rounds.all()) {
            for (String sentence : new RoundCaptions(false).describeRound(round)) {
                told.addAll(parse(round.atNanos(), sentence));
                if (relabelled) {
                    assertThat(rounds.start().nodes().keySet()).as(sentence).containsAll(findNumbers(sentence));
                }
            }
            round.arrows()
                    .forEach(arrow -> arrows.add(new Fact(
                            round.atNanos(),
                            arrow.from(),
                            "sends",
                            arrow.label().toString(),
                            arrow.to())));
        }
        List<Fact> happened = events.stream()
                .flatMap(event -> listFacts(event, relabelled).stream())
                .toList();
        List<Fact> steps = told.stream()
                .filter(fact -> !fact.kind().matches("down|no answer"))
                .toList();
        assertThat(steps).containsExactlyInAnyOrderElementsOf(happened);
        assertThat(orderByNode(steps)).isEqualTo(orderByNode(happened));
        assertThat(arrows).isEqualTo(select(happened, "sends"));
        select(told, "no answer").forEach(this::checkSilence);
        select(told, "down")
                .forEach(down -> assertThat(events)
                        .noneMatch(event -> is(event, "started", down.node())
                                && event.path("at").asLong() == 0));
        checkTotals(arrows);
        return told;
    }

    private static List<Fact> parse(long at, String sentence) {
        for (Map.Entry<String, String> form : SENTENCES.entrySet()) {
            Matcher found = Pattern.compile(form.getValue() + "\\.").matcher(sentence);
            if (found.matches()) {
                String what = form.getValue().contains("<what>") ? found.group("what") : null;
                List<Integer> others =
                        form.getValue().contains(OTHERS) ? findNumbers(found.group("others")) : List.of(-1);
                return findNumbers(found.group("nodes")).stream()
                        .flatMap(node -> others.stream().map(other -> new Fact(at, node, form.getKey(), what, other)))
                        .toList();
            }
        }
        throw new AssertionError("the trace cannot confirm: " + sentence);
    }

    private static List<Fact> listFacts(JsonNode event, boolean relabelled) {
        long at = event.path("at").asLong();
        int node = event.path("node").asInt();
        String kind = event.path("kind").asText();
        String what = event.path("what").asText();
        List<Fact> facts = new ArrayList<>();
        for (JsonNode notice : event.path("notices")) {
            String text = notice.asText();
            if (text.startsWith("Elected")) {
                facts.add(new Fact(at, node, "leads", null, -1));
            } else if (text.matches("LeaderChanged.leader=n\\d.*")
                    && findNumbers(text).get(0) != node) {
                facts.add(new Fact(at, node, "follows", null, findNumbers(text).get(0)));
            }
        }
        for (JsonNode sent : event.path("sent")) {
            MessageLabel label = MessageLabel.of(
                    sent.path("type").asText(), sent.path("text").asText());
            facts.add(new Fact(
                    at, node, "sends", label.toString(), sent.path("to").asInt()));
        }
        if (kind.equals("crashed") || (kind.equals("started") && at > 0)) {
            facts.add(0, new Fact(at, node, kind, null, -1));
        } else if (kind.equals("timer") && !facts.isEmpty()) {
            facts.add(0, new Fact(at, node, kind, relabelled && what.matches("\\d+") ? null : what, -1));
        } else if (kind.equals("link-down") && !facts.isEmpty()) {
            facts.add(0, new Fact(at, node, kind, null, findNumbers(what).get(0)));
        }
        return facts;
    }

    /** The node has sent something to the silent one when it started a timer, and has not heard from it since. */
    private void checkSilence(Fact silence) {
        assertThat(events)
                .as("%s", silence)
                .filteredOn(event ->
                        is(event, "timer", silence.node()) && event.path("at").asLong() == silence.at())
                .anySatisfy(timer -> {
                    int asked = timer.path("cause").asInt();
                    assertThat(events.get(asked).path("sent").findValuesAsText("to"))
                            .contains("" + silence.other());
                    assertThat(events.subList(asked, timer.path("event").asInt()))
                            .noneMatch(event -> is(event, "received", silence.node())
                                    && event.at("/message/from").asInt() == silence.other());
                });
    }

    private void checkTotals(List<Fact> sent) {
        ExerciseResult answer = rounds.answer();
        assertThat(answer.sent())
                .isEqualTo(sent.stream()
                        .collect(Collectors.groupingBy(
                                fact -> fact.what().replaceAll(" .*", ""), Collectors.counting())));
        assertThat(answer.delivered())
                .isEqualTo(events.stream()
                        .filter(event -> event.path("kind").asText().equals("received"))
                        .count());
        Map<Integer, String> roles = new TreeMap<>();
        events.stream()
                .filter(event -> event.has("role"))
                .forEach(event ->
                        roles.put(event.path("node").asInt(), event.path("role").asText()));
        roles.values().removeIf(role -> !role.equals("leader"));
        assertThat(answer.leaders()).containsExactlyInAnyOrderElementsOf(roles.keySet());
    }

    /** Returns the time from the first send or victory to the last arrival or victory, in each second that has one. */
    List<Long> measureTurnarounds() {
        Map<Long, Long> starts = new TreeMap<>();
        Map<Long, Long> turnarounds = new TreeMap<>();
        for (JsonNode event : events) {
            long at = event.path("at").asLong();
            long second = at / 1_000_000_000;
            boolean wins = event.path("notices").toString().contains("Elected[");
            if (wins || event.has("sent")) {
                starts.putIfAbsent(second, at);
            }
            if (wins || event.path("kind").asText().equals("received")) {
                turnarounds.put(second, at - starts.get(second));
            }
        }
        return List.copyOf(turnarounds.values());
    }

    /** A sentence sorts the receivers of a message, so their order is left out. */
    private static Map<Integer, List<String>> orderByNode(List<Fact> facts) {
        return facts.stream()
                .collect(Collectors.groupingBy(
                        Fact::node,
                        Collectors.mapping(
                                fact -> fact.kind() + (fact.kind().equals("follows") ? fact.other() : fact.what()),
                                Collectors.toList())));
    }

    private static boolean is(JsonNode event, String kind, int node) {
        return event.path("kind").asText().equals(kind) && event.path("node").asInt() == node;
    }

    private static List<Fact> select(List<Fact> facts, String kind) {
        return facts.stream().filter(fact -> fact.kind().equals(kind)).toList();
    }

    private static List<Integer> findNumbers(String text) {
        return Pattern.compile("\\d+")
                .matcher(text)
                .results()
                .map(number -> Integer.valueOf(number.group()))
                .toList();
    }
}
