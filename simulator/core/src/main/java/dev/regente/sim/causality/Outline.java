package dev.regente.sim.causality;

import dev.regente.election.kernel.Notice;
import dev.regente.election.protocol.ElectionNotice;
import dev.regente.sim.core.Checker;
import dev.regente.sim.core.Occurrence;
import dev.regente.sim.core.Trace;
import dev.regente.sim.core.World;
import dev.regente.sim.property.LeaderView;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * A failed run in a few numbered steps: its faults, its changes of leader, and the events of the application. Unlike a {@link Story} it
 * leaves out how leaders were elected, and includes what is not in the causal past, such as a crash or a message that never arrived.
 */
public final class Outline implements Checker {

    /** The most steps in an outline. */
    public static final int MOST_STEPS = 15;

    /** The kinds of step, of which the first are kept if there are too many. */
    private enum Kind {
        FAULT,
        LEADER,
        RESULT,
        MESSAGE
    }

    /** @param values the words and numbers in its notices and messages */
    private record Step(long atNanos, Kind kind, String text, Set<String> values) {}

    private final List<Step> steps = new ArrayList<>();
    private final Set<Long> applicationMessages = new TreeSet<>();

    @Override
    public void after(Occurrence o, World world) {
        switch (o.kind()) {
            case CRASHED, PAUSED, RESUMED, NETWORK, DISK, NODE -> fault(o);
            case DROPPED -> {
                if (applicationMessages.contains(o.messageNumber())) {
                    steps.add(new Step(o.atNanos(), Kind.MESSAGE, Sentences.describe(o), values(List.of(o.message()))));
                }
            }
            default -> {
                if (o.kind() == Occurrence.Kind.STARTED && o.atNanos() > 0) {
                    fault(o);
                }
                if (LeaderView.PART.equals(o.part())) {
                    o.notices().forEach(notice -> leaderChange(o, notice));
                } else {
                    application(o);
                }
            }
        }
    }

    /** Adds a fault or a repair. Those of one moment, such as the cuts of several links, are one step. */
    private void fault(Occurrence o) {
        String text = Sentences.describe(o);
        Step last = steps.isEmpty() ? null : steps.get(steps.size() - 1);
        if (last == null || last.kind() != Kind.FAULT || last.atNanos() != o.atNanos()) {
            steps.add(new Step(o.atNanos(), Kind.FAULT, text, Set.of()));
        } else if (!last.text().endsWith(text)) {
            String both = last.text() + "; " + (o.kind() == Occurrence.Kind.NETWORK ? o.detail() : text);
            steps.set(steps.size() - 1, new Step(o.atNanos(), Kind.FAULT, both, Set.of()));
        }
    }

    private void leaderChange(Occurrence o, Notice notice) {
        if (notice instanceof ElectionNotice.Elected elected) {
            String token = elected.token() == 0 ? "" : " with token " + elected.token();
            steps.add(new Step(o.atNanos(), Kind.LEADER, o.node() + " becomes the leader" + token, Set.of()));
        } else if (notice instanceof ElectionNotice.Revoked) {
            steps.add(new Step(o.atNanos(), Kind.LEADER, o.node() + " is no longer the leader", Set.of()));
        }
    }

    private void application(Occurrence o) {
        o.sent().forEach(sent -> applicationMessages.add(sent.number()));
        boolean isResult = !o.notices().isEmpty() || o.failure() != null;
        if (isResult || o.message() != null || !o.sent().isEmpty()) {
            String text = Sentences.describe(o) + Sentences.effects(o, type -> false, notice -> false);
            List<?> content = isResult || o.message() == null ? o.notices() : List.of(o.message());
            steps.add(new Step(o.atNanos(), isResult ? Kind.RESULT : Kind.MESSAGE, text, values(content)));
        }
    }

    /** Returns the values in the texts of records, which follow an equals sign. */
    private static Set<String> values(List<?> records) {
        Set<String> values = new TreeSet<>();
        for (Object each : records) {
            String[] parts = each.toString().split("=");
            for (int i = 1; i < parts.length; i++) {
                values.add(parts[i].split("[,\\]]", 2)[0]);
            }
        }
        return values;
    }

    /** Returns the steps. If there are too many, it prefers the latest, and those about the same values as the last result. */
    public List<String> lines() {
        Set<String> disputed = steps.stream()
                .filter(step -> step.kind() == Kind.RESULT)
                .reduce((first, second) -> second)
                .map(Step::values)
                .orElse(Set.of());
        List<Integer> kept = IntStream.range(0, steps.size())
                .boxed()
                .sorted(Comparator.<Integer>comparingInt(i -> rank(steps.get(i), disputed))
                        .thenComparing(Comparator.reverseOrder()))
                .limit(MOST_STEPS)
                .filter(i -> steps.size() <= MOST_STEPS || rank(steps.get(i), disputed) < Integer.MAX_VALUE)
                .sorted()
                .toList();
        List<String> lines = new ArrayList<>();
        int next = 0;
        for (int index : kept) {
            String omitted = index == next ? "" : "(after " + (index - next) + " other events) ";
            String number = (lines.size() < 9 ? "   " : "  ") + (lines.size() + 1);
            lines.add(number + ". " + Trace.seconds(steps.get(index).atNanos(), 6) + " s: " + omitted
                    + steps.get(index).text());
            next = index + 1;
        }
        return lines;
    }

    private static int rank(Step step, Set<String> disputed) {
        boolean isRelated = !disputed.isEmpty() && step.values().containsAll(disputed);
        return switch (step.kind()) {
            case FAULT -> 1;
            case LEADER -> 2;
            case RESULT -> isRelated ? 0 : Collections.disjoint(step.values(), disputed) ? 5 : 4;
            case MESSAGE -> Collections.disjoint(step.values(), disputed) ? Integer.MAX_VALUE : 3;
        };
    }
}
