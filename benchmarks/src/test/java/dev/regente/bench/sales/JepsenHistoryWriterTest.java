package dev.regente.bench.sales;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.sim.sales.history.Outcome;
import dev.regente.sim.sales.history.SaleCall;
import dev.regente.sim.sales.history.SaleCall.Answer;
import dev.regente.sim.sales.history.SalesHistory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Parses history files back, and checks that they alone are enough to decide linearizability. */
class JepsenHistoryWriterTest {
    private static final Pattern LINE =
            Pattern.compile("\\{:process (\\d+), :type :(invoke|ok|info), :f :(cas|read|count),"
                    + " :value (nil|\\d+|\\[[01] 1\\])(?:, :sale \"([^\"]+)\")?, :time (\\d+)\\}");

    @TempDir
    Path dir;

    private List<String> write(SaleCall... calls) throws IOException {
        JepsenHistoryWriter.write(dir.resolve("history.edn"), List.of(calls));
        return Files.readAllLines(dir.resolve("history.edn"));
    }

    @Test
    void requestIsTwoLinesAndClientWithoutAnswerGetsNewNumber() throws IOException {
        assertThat(write(
                        SaleCall.ofRecord("b", "s", 5, Answer.REPEAT, 1_030, 1_040),
                        SaleCall.ofRecord("a", "s", 5, Answer.NONE, 1_000, 1_020),
                        SaleCall.ofRead("a", "s", Answer.STANDS, -1, 1_020, 1_030),
                        SaleCall.ofTotal("b", 1, 0, 1_050, 1_060)))
                .containsExactly(
                        "{:process 0, :type :invoke, :f :cas, :value [0 1], :sale \"s\", :time 0}",
                        "{:process 1, :type :invoke, :f :read, :value nil, :sale \"s\", :time 20}",
                        "{:process 0, :type :info, :f :cas, :value [0 1], :sale \"s\", :time 20}",
                        "{:process 2, :type :invoke, :f :cas, :value [1 1], :sale \"s\", :time 30}",
                        "{:process 1, :type :ok, :f :read, :value 1, :sale \"s\", :time 30}",
                        "{:process 2, :type :ok, :f :cas, :value [1 1], :sale \"s\", :time 40}",
                        "{:process 2, :type :invoke, :f :count, :value nil, :time 50}",
                        "{:process 2, :type :ok, :f :count, :value 1, :time 60}");
    }

    /** Half of the histories have one answer that may be wrong. */
    @Test
    void fileAloneLeadsToTheSameJudgement() throws IOException {
        Set<Outcome> outcomes = new HashSet<>();
        for (int seed = 0; seed < 300; seed++) {
            List<SaleCall> calls = randomCalls(new Random(seed), seed % 2 == 0);
            SalesHistory seen = new SalesHistory();
            calls.forEach(seen::add);
            Outcome expected = seen.checkLinearizability().outcome();
            outcomes.add(expected);
            assertThat(judge(write(calls.toArray(SaleCall[]::new))))
                    .as("seed %s", seed)
                    .isEqualTo(expected);
        }
        assertThat(outcomes).containsExactlyInAnyOrder(Outcome.OK, Outcome.VIOLATED);
    }

    /** Each request takes effect when it is sent, and three clients overlap. */
    private static List<SaleCall> randomCalls(Random random, boolean wrong) {
        Set<String> recorded = new HashSet<>();
        List<SaleCall> calls = new ArrayList<>();
        long[] free = new long[3];
        int wrongCall = wrong ? random.nextInt(30) : -1;
        for (int i = 0; i < 30; i++) {
            int client = i % free.length;
            long startNanos = Math.max(10L * i, free[client] + 1);
            long endNanos = startNanos + 1 + random.nextInt(40);
            free[client] = endNanos;
            String sale = "s" + random.nextInt(3);
            boolean there = recorded.contains(sale) != (i == wrongCall);
            if (random.nextBoolean()) {
                Answer answer = random.nextInt(5) == 0 ? Answer.NONE : there ? Answer.REPEAT : Answer.DONE;
                calls.add(SaleCall.ofRecord("c" + client, sale, 1, answer, startNanos, endNanos));
                recorded.add(sale);
            } else {
                calls.add(SaleCall.ofRead(
                        "c" + client,
                        sale,
                        there ? Answer.STANDS : Answer.ABSENT,
                        SaleCall.UNKNOWN_AMOUNT,
                        startNanos,
                        endNanos));
            }
        }
        return calls;
    }

    private static Outcome judge(List<String> lines) {
        SalesHistory history = new SalesHistory();
        Map<String, Long> startNanos = new HashMap<>();
        for (String line : lines) {
            Matcher fields = LINE.matcher(line);
            assertThat(fields.matches()).as(line).isTrue();
            long time = Long.parseLong(fields.group(6));
            String process = fields.group(1);
            if (fields.group(2).equals("invoke")) {
                assertThat(startNanos.put(process, time)).as(line).isNull();
                continue;
            }
            boolean answered = fields.group(2).equals("ok");
            long began = answered ? startNanos.remove(process) : startNanos.get(process);
            Answer answer = switch (fields.group(4)) {
                case "[0 1]" -> answered ? Answer.DONE : Answer.NONE;
                case "[1 1]" -> Answer.REPEAT;
                case "1" -> Answer.STANDS;
                default -> Answer.ABSENT;
            };
            history.add(
                    fields.group(3).equals("cas")
                            ? SaleCall.ofRecord(process, fields.group(5), 1, answer, began, time)
                            : SaleCall.ofRead(process, fields.group(5), answer, SaleCall.UNKNOWN_AMOUNT, began, time));
        }
        return history.checkLinearizability().outcome();
    }
}
