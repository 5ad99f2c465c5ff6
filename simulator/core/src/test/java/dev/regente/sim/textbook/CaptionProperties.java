package dev.regente.sim.textbook;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.scenario.YamlTree;
import dev.regente.sim.textbook.ExerciseTrace.Message;
import dev.regente.sim.yaml.ScenarioYaml;
import dev.regente.support.Bounds;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.ToLongFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;
import net.jqwik.api.Tuple;
import net.jqwik.api.statistics.Statistics;

/** Holds what the textbook mode says about generated exercises, with dead and returning nodes, against their traces. */
class CaptionProperties {
    private static final long LATENCY = 1_000_000;
    private static final long TIMEOUT = 2 * LATENCY;
    /** No node of Bully waits longer than this. */
    private static final long BULLY_WAIT = 3 * TIMEOUT;

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String NODES = "(\\d+(?:(?:, | and | to )\\d+)*)";
    private static final Pattern SENTENCE = Pattern.compile(NODES + " (?:each )?(.+?)(?:, because (.+))?\\.");
    private static final Pattern IS_BACK = Pattern.compile("(.+) is back at (\\d+)\\.");

    /** An exercise as the page writes it; {@code faults} have their times between two rounds. */
    record Exercise(
            String algorithm,
            boolean smallest,
            List<Integer> ring,
            List<Integer> down,
            List<Integer> starters,
            List<String> faults) {
        String yaml() {
            return """
                    until: 160ms
                    cluster: { safety: classic, heartbeat: off, timeout: 2ms, algorithm: %s, wins: %s, ids: %s, down: %s, starters: %s }
                    network: { latency: 1ms }
                    faults: %s
                    """.formatted(algorithm, smallest ? "smallest" : "highest", ring, down, starters, faults);
        }

        Scenario scenario() {
            return ScenarioYaml.read("an exercise", yaml());
        }

        boolean isRing() {
            return !algorithm.startsWith("bully");
        }

        boolean beats(int one, int other) {
            return smallest ? one < other : one > other;
        }

        int successorOf(int node) {
            return ring.get((ring.indexOf(node) + 1) % ring.size());
        }
    }

    @Provide
    Arbitrary<Exercise> exercises() {
        Exercise withoutRoomForALabel = new Exercise(
                "ring", false, IntStream.range(0, 12).boxed().toList(), List.of(8), List.of(2, 7), List.of());
        Exercise joinedWhileANodeIsSkipped = new Exercise(
                "ring",
                false,
                List.of(0, 1, 2, 3),
                List.of(2),
                List.of(1),
                List.of("{ at: 40130us, elect: 1 }", "{ at: 41260us, elect: 3 }"));
        Exercise skipsAllOtherNodes = new Exercise(
                "ring",
                false,
                List.of(2, 0, 1),
                List.of(1),
                List.of(0, 2),
                List.of("{ at: 1130us, crash: 0, silent: true }", "{ at: 3260us, elect: 2 }"));
        Exercise waitsForTheSuccessorOfAnother = new Exercise(
                "ring",
                false,
                IntStream.range(0, 8).boxed().toList(),
                List.of(7, 1, 0, 4),
                List.of(6, 5, 3, 2),
                List.of("{ at: 7130us, restart: 0 }"));
        Exercise passesAListToItself = new Exercise(
                "ring",
                true,
                List.of(1, 2, 0),
                List.of(1),
                List.of(2, 0),
                List.of(
                        "{ at: 3130us, crash: 2, silent: true }",
                        "{ at: 10260us, restart: 2 }",
                        "{ at: 14390us, elect: 2 }"));
        Exercise startsBeforeTheLastAcknowledgement = new Exercise(
                "ring",
                false,
                List.of(0, 1, 2, 3, 4),
                List.of(),
                List.of(2),
                List.of("{ at: 7130us, crash: 4, silent: true }", "{ at: 10260us, elect: 2 }"));
        // Only the first and the last value of a list are edge cases, which are always tried.
        return Arbitraries.frequencyOf(
                Tuple.of(98, Arbitraries.randomValue(CaptionProperties::draw)),
                Tuple.of(1, Arbitraries.of(withoutRoomForALabel, joinedWhileANodeIsSkipped)),
                Tuple.of(1, Arbitraries.of(skipsAllOtherNodes, waitsForTheSuccessorOfAnother)),
                Tuple.of(1, Arbitraries.of(passesAListToItself, startsBeforeTheLastAcknowledgement)));
    }

    private static Exercise draw(Random random) {
        List<Integer> ring = new ArrayList<>(
                IntStream.range(0, Math.min(12, 3 + random.nextInt(13))).boxed().toList());
        if (random.nextBoolean()) {
            Collections.shuffle(ring, random);
        }
        List<Integer> roles = new ArrayList<>(ring);
        Collections.shuffle(roles, random);
        List<Integer> down = List.copyOf(roles.subList(0, random.nextInt(ring.size() / 2 + 1)));
        List<Integer> up = roles.subList(down.size(), roles.size());
        List<Integer> starters = List.copyOf(up.subList(0, 1 + random.nextInt(Math.min(4, up.size()))));
        List<Integer> dead = new ArrayList<>(down);
        List<String> faults = new ArrayList<>();
        int micros = 0;
        for (int left = random.nextInt(4); left > 0; left--) {
            micros += 130 + 1000 * (random.nextBoolean() ? random.nextInt(8) : 40);
            Integer node = ring.get(random.nextInt(ring.size()));
            String fault =
                    dead.remove(node) ? "restart: %d" : random.nextBoolean() ? "elect: %d" : "crash: %d, silent: true";
            if (fault.startsWith("crash")) {
                dead.add(node);
            }
            faults.add("{ at: " + micros + "us, " + fault.formatted(node) + " }");
        }
        List<String> algorithms =
                List.of("bully", "bully, settings: { form: coulouris }", "ring", "ring", "chang-roberts");
        return new Exercise(
                algorithms.get(random.nextInt(algorithms.size())),
                random.nextInt(4) == 0,
                ring,
                down,
                starters,
                faults);
    }

    @Tag("slow")
    @Property(tries = 150, seed = "1", edgeCases = EdgeCasesMode.FIRST)
    void eachSentenceIsTrueAndEachMessageIsInThePictureOrTheText(@ForAll("exercises") Exercise exercise)
            throws IOException {
        checkRounds(exercise);
        Statistics.label("sentence")
                .coverage(counts -> Stream.of(
                                "send to the next node",
                                "send to all",
                                "send to N",
                                "get no answer from N",
                                "get no answer from the next node",
                                "come back",
                                "crash",
                                "answer OK")
                        .forEach(kind -> counts.checkPattern(kind + ".*").count(count -> count >= 5)));
        Statistics.label("content")
                .coverage(counts -> counts.check("only in the text").count(count -> count >= 1));
    }

    /** The restart of node 0 closes its connection, so node 1 skips it before the timeout. */
    @Example
    void nodeThatSkipsARestartedOneKeepsItsList() throws IOException {
        List<String> faults = List.of("{ at: 1130us, crash: 0, silent: true }", "{ at: 2260us, restart: 0 }");
        checkRounds(new Exercise("ring", false, List.of(0, 1, 2), List.of(2), List.of(0, 1), faults));
    }

    private static void checkRounds(Exercise exercise) throws IOException {
        ExerciseTrace trace = new ExerciseTrace(exercise.scenario());
        String request = JSON.writeValueAsString(Map.of("language", "en", "yaml", exercise.yaml()));
        JsonNode rounds = JSON.readTree(TextbookExerciseRunner.handleRequest(YamlTree.parse("request", request)))
                .get("rounds");
        Bounds.check(exercise.yaml().hashCode(), exercise.yaml(), () -> checkRounds(exercise, trace, rounds));
    }

    private static void checkRounds(Exercise exercise, ExerciseTrace trace, JsonNode rounds) {
        for (int number = 1; number < rounds.size(); number++) {
            JsonNode round = rounds.get(number);
            Moment moment = new Moment(exercise, trace, round.get("at").asLong());
            String text =
                    round.get("caption").asText() + "\n" + round.get("waits").asText();
            text.lines().filter(line -> !line.isEmpty()).forEach(moment::checkSentence);
            moment.checkMessages(round.get("panel").asText(), text);
        }
    }

    /**
     * An election is over when no message is in transit and no node waits. In a ring, a sender waits one timeout at most for
     * its acknowledgement. An election surely goes on until the message has arrived, or its receiver is skipped.
     */
    @Property(tries = 100, seed = "1", edgeCases = EdgeCasesMode.FIRST)
    void turnaroundHasNoQuietTimeAndSplitsNoRingElection(@ForAll("exercises") Exercise exercise) {
        ExerciseResult answer =
                TextbookExerciseRunner.runAndRecordRounds(exercise.scenario()).answer();
        List<Message> messages =
                new ExerciseTrace(exercise.scenario()).messages().toList();
        long wait = exercise.isRing() ? TIMEOUT : BULLY_WAIT;
        long longest = measureBusyTimes(messages, exercise.isRing(), message -> message.at() + wait).stream()
                .mapToLong(Long::longValue)
                .max()
                .orElse(0);
        Statistics.label("elections")
                .collect(exercise.isRing(), answer.turnaroundNanos().size() > 1)
                .coverage(counts -> {
                    counts.check(true, true).count(count -> count >= 5);
                    counts.check(false, true).count(count -> count >= 5);
                });

        Bounds.check(exercise.yaml().hashCode(), exercise.yaml(), () -> {
            assertThat(answer.turnaroundNanos()).allMatch(nanos -> nanos <= longest, "at most " + longest);
            if (exercise.isRing()) {
                List<Long> busy = measureBusyTimes(messages, true, message -> findEndOfHop(message, messages));
                assertThat(answer.turnaroundNanos()).hasSizeLessThanOrEqualTo(busy.size());
            }
        });
    }

    /** Returns the lengths of the periods in which a message is in transit, or a node may wait for one. */
    private static List<Long> measureBusyTimes(
            List<Message> messages, boolean isRing, ToLongFunction<Message> busyUntil) {
        List<Long> lengths = new ArrayList<>();
        long begin = 0;
        long end = -1;
        for (Message message : messages) {
            if (message.at() > end) {
                begin = message.at();
                lengths.add(0L);
            }
            end = Math.max(end, busyUntil.applyAsLong(message));
            // A ring decides only when a message is sent or arrives; the lowest node of Bully may win in silence.
            long last = isRing ? Math.max(message.at(), message.arrival()) : end;
            lengths.set(lengths.size() - 1, Math.max(lengths.get(lengths.size() - 1), last - begin));
        }
        return lengths;
    }

    /** Returns when a message of a ring arrives, or when its sender skips the receiver. */
    private static long findEndOfHop(Message message, List<Message> messages) {
        return messages.stream()
                .filter(next -> message.arrival() < 0
                        && next.from() == message.from()
                        && next.label().equals(message.label()))
                .mapToLong(Message::at)
                .filter(at -> at > message.at() && at <= message.at() + TIMEOUT)
                .max()
                .orElse(message.at() + LATENCY);
    }

    /** Reads a list such as "1, 3 and 5 to 8". */
    private static List<Integer> parseNodes(String text) {
        return Pattern.compile("(\\d+)(?: to (\\d+))?")
                .matcher(text)
                .results()
                .flatMap(found -> IntStream.rangeClosed(
                                Integer.parseInt(found.group(1)),
                                Integer.parseInt(found.group(found.group(2) == null ? 1 : 2)))
                        .boxed())
                .toList();
    }

    /** The instant of one round. */
    private record Moment(Exercise exercise, ExerciseTrace trace, long at) {
        void checkSentence(String written) {
            if (written.equals("And so on, lap after lap.")) {
                return;
            }
            Matcher sentence = SENTENCE.matcher(IS_BACK.matcher(written).replaceFirst("$2 get their $1 back."));
            assertThat(sentence.matches()).as("the form of: %s", written).isTrue();
            String claim = sentence.group(2)
                    .replaceFirst("^(crash)es|^(?!is |has )(\\w+)s ", "$1$2 ")
                    .strip();
            Statistics.label("sentence")
                    .collect(claim.replaceFirst("(?<=send) .+(?= to (the|all|\\d))", "")
                            .replaceAll("\\d.*", "N"));
            for (int node : parseNodes(sentence.group(1))) {
                assertThat(isTrue(node, claim)
                                && (sentence.group(3) == null || isTrueReason(node, claim, sentence.group(3))))
                        .as("of node %d at %d ns: %s", node, at, written)
                        .isTrue();
            }
        }

        /** Returns the nodes that the end of a claim names, from the view of {@code node}. */
        private List<Integer> findNamed(int node, String claim) {
            if (claim.endsWith("the next node")) {
                return List.of(exercise.successorOf(node));
            } else if (claim.endsWith(" nodes")) {
                return exercise.ring().stream()
                        .filter(rival -> exercise.beats(rival, node))
                        .toList();
            }
            return parseNodes(claim.replaceFirst("^(send .*?|.*) (to|from|accept) ", ""));
        }

        private boolean isTrue(int node, String claim) {
            String message = claim.replaceFirst("^(get their|\\w+) ", "").replaceFirst(" (to .*|back)$", "");
            return switch (claim.replaceFirst(
                    "(?<=^send|^accept|^suspect|^discard|^stop|^get their|answer from|^wait for (?=[A-Z])).*", "")) {
                case "is down", "are down" -> exercise.down().contains(node);
                case "suspect" -> trace.did(node, at, "link-down", -1);
                case "crash" -> trace.did(node, at, "crashed", -1);
                case "come back" -> trace.did(node, at, "started", -1);
                case "start an election" -> trace.sentBy(node, at).findAny().isPresent();
                case "become the leader", "become leaders" -> trace.did(node, at, "leads", -1);
                case "accept" ->
                    trace.did(node, at, "follows", parseNodes(claim).get(0));
                case "answer OK" -> trace.sentBy(node, at).anyMatch(sent -> is(sent, "OK"));
                case "send" ->
                    findNamed(node, claim).stream()
                            .allMatch(to ->
                                    trace.sentBy(node, at).anyMatch(sent -> sent.to() == to && is(sent, message)));
                case "discard", "stop", "get their" ->
                    trace.receivedBy(node, at).anyMatch(got -> is(got, message));
                case "get no answer from" ->
                    findNamed(node, claim).stream()
                            .allMatch(other -> isUnanswered(node, other, at - TIMEOUT, at - TIMEOUT));
                case "wait for an answer from" ->
                    findNamed(node, claim).stream().allMatch(other -> isUnanswered(node, other, at - TIMEOUT, at));
                case "wait for ",
                        "wait for its list to come back",
                        "wait for their lists to come back",
                        "has waited in vain for COORDINATOR",
                        "have waited in vain for COORDINATOR" ->
                    trace.messages().anyMatch(sent -> sent.from() == node && sent.at() <= at && is(sent, "ELECTION"));
                default -> throw new AssertionError("no check for: " + claim);
            };
        }

        /** Whether a node sent another a message within these times, to which it has no answer yet. */
        private boolean isUnanswered(int node, int other, long earliest, long latest) {
            return trace.messages()
                    .filter(sent ->
                            sent.from() == node && sent.to() == other && sent.at() >= earliest && sent.at() <= latest)
                    .anyMatch(sent -> exercise.isRing()
                            ? sent.arrival() < 0 || sent.arrival() + LATENCY > at
                            : trace.messages()
                                    .noneMatch(reply -> is(reply, "OK")
                                            && reply.from() == other
                                            && reply.to() == node
                                            && reply.arrival() == sent.at() + TIMEOUT
                                            && reply.arrival() <= at));
        }

        /** Checks the reasons that name a node. */
        private boolean isTrueReason(int node, String claim, String reason) {
            List<Integer> named = parseNodes(reason.replaceFirst(".* than ", ""));
            if (reason.endsWith("is next on the ring")) {
                return named.get(0) == exercise.successorOf(node);
            } else if (reason.contains("skip")) {
                return !findNamed(node, claim).contains(exercise.successorOf(node));
            } else if (reason.endsWith("has announced itself")) {
                return trace.receivedBy(node, at).anyMatch(got -> got.from() == named.get(0) && is(got, "COORDINATOR"));
            } else if (claim.equals("answer OK")) {
                return trace.sentBy(node, at)
                                .filter(sent -> is(sent, "OK"))
                                .allMatch(sent -> exercise.beats(node, sent.to()))
                        && named.stream()
                                .allMatch(to ->
                                        trace.sentBy(node, at).anyMatch(sent -> sent.to() == to && is(sent, "OK")));
            } else if (reason.endsWith("in the list")) {
                // A node that has skipped all others keeps the list that it sent last. A closed connection ends its
                // wait early.
                long latest = trace.did(node, at, "link-down", -1) ? at : at - TIMEOUT;
                Stream<Message> skipped = trace.messages()
                        .filter(sent -> sent.from() == node && sent.at() >= at - TIMEOUT && sent.at() <= latest)
                        .filter(sent -> sent.arrival() < 0 || sent.arrival() + LATENCY > at)
                        .filter(sent -> exercise.successorOf(sent.to()) == node);
                return Stream.concat(trace.receivedBy(node, at), skipped)
                        .map(got -> parseNodes(got.label().content()))
                        .anyMatch(list -> list.contains(named.get(0))
                                && list.stream().noneMatch(id -> exercise.beats(id, named.get(0))));
            }
            return true;
        }

        private static boolean is(Message message, String text) {
            return message.label().type().equals(text)
                    || message.label().toString().equals(text);
        }

        void checkMessages(String picture, String text) {
            // A label is a rectangle, followed by its lines.
            List<String> labels = Pattern.compile("<rect x=[^>]*>\\n((?:<text .*\\n)+)")
                    .matcher(picture)
                    .results()
                    .map(label -> label.group(1).replaceAll("<[^>]*>|\\s|[A-Z]", ""))
                    .toList();
            trace.messages().filter(message -> message.at() == at).forEach(message -> {
                String content = message.label().content();
                boolean isDrawn = content.isEmpty() || labels.contains(content.replace(" ", ""));
                boolean isArrow = picture.contains(message.from() + " → " + message.to() + " " + message.label());
                Statistics.label("content").collect(isDrawn ? "in the picture" : "only in the text");
                assertThat(isArrow).as("an arrow for %s", message).isTrue();
                assertThat(isDrawn || text.contains(message.label() + " to "))
                        .as("%s in: %s", message, text)
                        .isTrue();
            });
        }
    }
}
