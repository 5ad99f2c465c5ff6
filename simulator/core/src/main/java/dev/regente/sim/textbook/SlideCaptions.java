package dev.regente.sim.textbook;

import dev.regente.sim.textbook.Round.Action;
import dev.regente.sim.textbook.Round.Arrow;
import dev.regente.sim.textbook.Round.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Tells a round briefly, for a page that shows each message as an arrow. Unlike in {@link RoundCaptions}, whose notation the
 * patterns use, sentences that differ only in their nodes become one.
 */
record SlideCaptions(RoundCaptions captions, ElectionRounds rounds) {
    private static final int SHORTEST_RANGE = 4;

    /** A message whose content is on none of the {@code labelled} arrows keeps its own sentence, which has the content. */
    List<String> describeRound(Round round, List<Arrow> labelled) {
        return StepGroups.group(round.steps(), true, step -> lacksLabel(step, labelled) ? null : summarize(step))
                .stream()
                .map(this::formatSentence)
                .toList();
    }

    private static boolean lacksLabel(Step step, List<Arrow> labelled) {
        return step.action() == Action.SENDS
                && step.what().contains(" ")
                && labelled.stream()
                        .noneMatch(arrow -> arrow.from() == step.node()
                                && step.what().equals(arrow.label().toString()));
    }

    List<String> describeWaits(Round round) {
        return StepGroups.group(round.waits(), false, this::summarize).stream()
                .map(this::formatSentence)
                .toList();
    }

    private String formatSentence(StepGroups.Group group) {
        Step step = group.step();
        String pattern = group.summary() == null ? captions.findPattern(step) : group.summary();
        // A reason does not repeat the subject of its sentence.
        String brief = pattern.replace("because {nodes}", "because <it|they>").replace("pois {nodes}", "pois");
        return captions.fillPattern(brief.replace("{nodes}", formatRanges(group.nodes())), step, group.nodes());
    }

    /** Returns a pattern for several nodes that names no other node; null if there is none for this step. */
    private String summarize(Step step) {
        String reason = summarizeReason(step.reason());
        String action = summarizeAction(step);
        return action == null || reason.contains("{")
                ? null
                : action + (reason.isEmpty() ? "" : captions.localize(", because ", ", pois ") + reason) + ".";
    }

    private String summarizeAction(Step step) {
        String type = step.what().split(" ", 2)[0];
        if (!List.of("", "ELECTION", "OK", "COORDINATOR", "ELECTED").contains(type)) {
            return null;
        }
        boolean isRing = rounds.isRing();
        boolean isKnown = isRing ? isAboutSuccessor(step) : isAboutAllHigherNodes(step);
        String to = isRing
                ? captions.localize(" to the next node", " ao nó seguinte")
                : captions.localize(" to all [higher|smaller] nodes", " a todos os nós [maiores|menores]");
        String from = isRing
                ? captions.localize("from the next node", "do nó seguinte")
                : captions.localize("from the [higher|smaller] nodes", "dos nós [maiores|menores]");
        return switch (step.action()) {
            case SENDS -> isKnown ? captions.localize("{nodes} each send ", "{nodes} enviam ") + type + to : null;
            case NO_ANSWER ->
                isKnown ? captions.localize("{nodes} get no answer ", "{nodes} não recebem resposta ") + from : null;
            case WAITS_FOR_ANSWER ->
                isKnown
                        ? captions.localize("{nodes} wait for an answer ", "{nodes} esperam uma resposta ") + from
                        : null;
            case ANSWERS -> captions.localize("{nodes} answer ", "{nodes} respondem ") + type;
            case DISCARDS -> captions.localize("{nodes} each discard ", "{nodes} descartam ") + type;
            case STOPS -> captions.localize("{nodes} each stop " + type, "{nodes} retiram " + type + " do anel");
            case MESSAGE_IS_BACK ->
                captions.localize(
                        "{nodes} each get their " + type + " back", "{nodes} recebem de volta a sua mensagem " + type);
            default -> null;
        };
    }

    private String summarizeReason(Reason reason) {
        if (reason == null) {
            return "";
        }
        return switch (reason) {
            case NEXT_ON_RING -> "";
            case OUTRANKS ->
                captions.localize(
                        "they are [higher|smaller] than the senders", "são [maiores|menores] que os remetentes");
            case HIGHER_ID ->
                captions.localize(
                        "the received id is [higher|smaller] than their own",
                        "o identificador recebido é [maior|menor] que o seu");
            case OWN_ID_HIGHER ->
                captions.localize(
                        "their own id is [higher|smaller] than the received one",
                        "o seu identificador é [maior|menor] que o recebido");
            default -> captions.localize(reason.english, reason.portuguese);
        };
    }

    private boolean isAboutSuccessor(Step step) {
        List<Integer> ring = List.copyOf(rounds.start().nodes().keySet());
        int successor = ring.get((ring.indexOf(step.node()) + 1) % ring.size());
        return step.others().equals(List.of(successor));
    }

    private boolean isAboutAllHigherNodes(Step step) {
        return rounds.start().nodes().keySet().stream()
                .allMatch(node -> step.others().contains(node)
                        == (captions.smallestWins() ? node < step.node() : node > step.node()));
    }

    /** Lists ascending numbers, such as "1 and 4 to 9". */
    private String formatRanges(Set<Integer> nodes) {
        List<String> parts = new ArrayList<>();
        int listedUpTo = -1;
        for (int first : nodes) {
            if (first > listedUpTo) {
                int last = first;
                while (nodes.contains(last + 1)) {
                    last++;
                }
                listedUpTo = last - first + 1 < SHORTEST_RANGE ? first : last;
                parts.add(first + (listedUpTo == first ? "" : captions.localize(" to ", " a ") + last));
            }
        }
        return captions.formatList(parts);
    }
}
