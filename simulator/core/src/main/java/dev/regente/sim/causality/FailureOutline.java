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
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * Summarizes a failed run in a few numbered steps: its faults, its leader changes, and the events of the application.
 * Unlike {@link ViolationExplainer}, it omits how leaders were elected, and includes events that did not causally precede the
 * violation, such as a crash or a message that never arrived.
 */
public final class FailureOutline implements Checker {

    /** The maximum number of steps in an outline. */
    public static final int MAX_STEPS = 15;

    /** A value is rare if at most this many results have it. */
    private static final int RARE = 3;

    /** The kinds of steps. If there are too many steps, the kind helps to decide which are kept. */
    private enum Kind {
        FAULT,
        LEADER,
        RESULT,
        MESSAGE
    }

    /**
     * One step of the outline.
     *
     * @param values the field values in the step's messages and published notifications, used to find related steps
     */
    private record Step(long atNanos, Kind kind, String text, Set<String> values) {}

    private final List<Step> steps = new ArrayList<>();
    private final List<Notice> notices = new ArrayList<>();
    /** For each notice, the index of the last step that shows it. Only used for lookups. */
    private final IdentityHashMap<Notice, Integer> stepOfNotice = new IdentityHashMap<>();

    private final Set<Long> applicationMessages = new TreeSet<>();

    /**
     * Adds the event that was just handled to the outline, if it is a fault, a leader change or an event of the
     * application.
     */
    @Override
    public void after(Occurrence o, World world) {
        notices.addAll(o.notices());
        switch (o.kind()) {
            case CRASHED, PAUSED, RESUMED, NETWORK, DISK, NODE -> addFault(o);
            case DROPPED -> {
                if (applicationMessages.contains(o.messageNumber())) {
                    steps.add(new Step(
                            o.atNanos(),
                            Kind.MESSAGE,
                            EventDescriptions.describe(o),
                            extractFieldValues(List.of(o.message()))));
                }
            }
            default -> {
                if (o.kind() == Occurrence.Kind.STARTED && o.atNanos() > 0) {
                    addFault(o);
                }
                if (LeaderView.PART.equals(o.part())) {
                    o.notices().forEach(notice -> addLeaderChange(o, notice));
                } else {
                    addApplicationEvent(o);
                }
            }
        }
    }

    /**
     * Adds a fault or a repair. Faults at the same instant, such as the cuts of several links, are merged into one
     * step.
     */
    private void addFault(Occurrence o) {
        String text = EventDescriptions.describe(o);
        Step last = steps.isEmpty() ? null : steps.get(steps.size() - 1);
        if (last == null || last.kind() != Kind.FAULT || last.atNanos() != o.atNanos()) {
            steps.add(new Step(o.atNanos(), Kind.FAULT, text, Set.of()));
        } else if (!last.text().endsWith(text)) {
            String both = last.text() + "; " + (o.kind() == Occurrence.Kind.NETWORK ? o.detail() : text);
            steps.set(steps.size() - 1, new Step(o.atNanos(), Kind.FAULT, both, Set.of()));
        }
    }

    private void addLeaderChange(Occurrence o, Notice notice) {
        if (notice instanceof ElectionNotice.Elected elected) {
            String token = elected.token() == 0 ? "" : " with token " + elected.token();
            steps.add(new Step(o.atNanos(), Kind.LEADER, o.node() + " becomes the leader" + token, Set.of()));
        } else if (notice instanceof ElectionNotice.Revoked revoked) {
            String why = switch (revoked.reason()) {
                case QUORUM_LOST -> "its leadership was not confirmed in time";
                case HANDED_OFF -> "it transferred the leadership";
                case STEPPED_DOWN -> "it was asked to step down, or its task failed";
                case RENEWED -> "it takes a new token";
                case CLOCK_GAP -> "its clock stood still";
                case SUPERSEDED -> "it learned of a newer election";
                case CLOSED -> "it shuts down";
                case STORAGE_FAILED -> "its disk failed";
            };
            steps.add(new Step(o.atNanos(), Kind.LEADER, o.node() + " is no longer the leader: " + why, Set.of()));
        }
    }

    private void addApplicationEvent(Occurrence o) {
        o.sent().forEach(sent -> applicationMessages.add(sent.number()));
        boolean isResult = !o.notices().isEmpty() || o.failure() != null;
        if (isResult || o.message() != null || !o.sent().isEmpty()) {
            String text = EventDescriptions.describe(o)
                    + EventDescriptions.describeEffects(o, type -> false, notice -> false);
            o.notices().forEach(notice -> stepOfNotice.put(notice, steps.size()));
            List<?> content = isResult || o.message() == null ? o.notices() : List.of(o.message());
            steps.add(new Step(o.atNanos(), isResult ? Kind.RESULT : Kind.MESSAGE, text, extractFieldValues(content)));
        }
    }

    /** Extracts the field values from the {@code toString()} of each record. */
    private static Set<String> extractFieldValues(List<?> records) {
        Set<String> values = new TreeSet<>();
        for (Object each : records) {
            String[] parts = each.toString().split("=");
            for (int i = 1; i < parts.length; i++) {
                values.add(parts[i].split("[,\\]]", 2)[0]);
            }
        }
        return values;
    }

    /** Returns all notices that were published so far, oldest first. */
    public List<Notice> notices() {
        return List.copyOf(notices);
    }

    /** Returns the steps as numbered lines, like {@link #formatSteps(List)} without culprits. */
    public List<String> formatSteps() {
        return formatSteps(List.of());
    }

    /**
     * Returns the steps as numbered lines. If there are more than {@link #MAX_STEPS}, some are omitted. The method then
     * prefers to keep later steps, and steps that mention the same values as the application's last notification,
     * because the violation probably concerns those values.
     *
     * @param culprits those of the {@link #notices} that violate the property, whose steps are kept before all others.
     *     If there are none, they are guessed from their values
     */
    public List<String> formatSteps(List<Notice> culprits) {
        List<Integer> results = IntStream.range(0, steps.size())
                .filter(i -> steps.get(i).kind() == Kind.RESULT)
                .boxed()
                .toList();
        List<Integer> last = results.subList(Math.max(0, results.size() - 1), results.size());
        Set<String> disputed =
                last.isEmpty() ? Set.of() : steps.get(last.get(0)).values();
        Set<Integer> pinned = new TreeSet<>(last);
        pinned.addAll(
                culprits.isEmpty()
                        ? guessCulprits(results, disputed)
                        : culprits.stream()
                                .map(stepOfNotice::get)
                                .filter(Objects::nonNull)
                                .toList());
        int[] ranks = IntStream.range(0, steps.size())
                .map(i -> pinned.contains(i) ? -1 : rankForOmission(steps.get(i), disputed, !culprits.isEmpty()))
                .toArray();
        List<Integer> kept = IntStream.range(0, steps.size())
                .boxed()
                .sorted(Comparator.<Integer>comparingInt(i -> ranks[i]).thenComparing(Comparator.reverseOrder()))
                .limit(MAX_STEPS)
                .filter(i -> steps.size() <= MAX_STEPS || ranks[i] < Integer.MAX_VALUE)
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

    /** Returns the results that share a rare value with the last one, such as the number of a seat that is sold twice. */
    private List<Integer> guessCulprits(List<Integer> results, Set<String> disputed) {
        return disputed.stream()
                .map(value -> results.stream()
                        .filter(i -> steps.get(i).values().contains(value))
                        .toList())
                .filter(sharing -> sharing.size() <= RARE)
                .flatMap(List::stream)
                .toList();
    }

    /**
     * Ranks a step. If the outline is too long, the steps with the highest ranks are omitted first.
     *
     * @param disputed the field values in the application's last notification
     */
    private static int rankForOmission(Step step, Set<String> disputed, boolean areCulpritsKnown) {
        if (areCulpritsKnown && disputed.isEmpty() && step.kind() == Kind.RESULT) {
            return Integer.MAX_VALUE; // nothing relates this result to the violation
        }
        boolean isRelated = !disputed.isEmpty() && step.values().containsAll(disputed);
        return switch (step.kind()) {
            case FAULT -> 1;
            case LEADER -> 2;
            case RESULT -> isRelated ? 0 : Collections.disjoint(step.values(), disputed) ? 5 : 4;
            case MESSAGE -> Collections.disjoint(step.values(), disputed) ? Integer.MAX_VALUE : 3;
        };
    }
}
