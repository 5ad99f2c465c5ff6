package dev.regente.sim.textbook;

import dev.regente.sim.textbook.Round.Action;
import dev.regente.sim.textbook.Round.Step;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Writes the captions of a textbook exercise in English or Portuguese: a description of each round, and the final
 * result.
 */
public record RoundCaptions(boolean portuguese) {
    private static final int MAX_LISTED = 16;

    /** Returns the heading of a round, such as "Round 2 (1 ms)". */
    public String formatHeading(Round round) {
        return round.number() == 0
                ? localize("Before the election", "Antes da eleição")
                : localize("Round ", "Rodada ") + round.number() + " (" + formatNumber(round.atNanos() / 1e6) + " ms)";
    }

    /** Describes a round in sentences. Nodes that do the same thing share a sentence. */
    public List<String> describeRound(Round round) {
        Map<Step, Set<Integer>> othersByStep = new LinkedHashMap<>();
        round.steps().stream().sorted(Comparator.comparing(Step::action)).forEach(step -> othersByStep
                .computeIfAbsent(
                        new Step(
                                step.action(),
                                step.node(),
                                step.what(),
                                step.action() == Action.FOLLOWS ? step.others() : List.of()),
                        key -> new TreeSet<>())
                .addAll(step.others()));
        Map<Step, Set<Integer>> nodesByStep = new LinkedHashMap<>();
        othersByStep.forEach((step, others) -> nodesByStep
                .computeIfAbsent(new Step(step.action(), 0, step.what(), List.copyOf(others)), key -> new TreeSet<>())
                .add(step.node()));
        List<String> sentences = new ArrayList<>();
        nodesByStep.forEach((step, nodes) -> sentences.add(formatSentence(step, nodes)));
        return sentences;
    }

    private String formatSentence(Step step, Set<Integer> nodes) {
        String pattern = portuguese ? portuguesePattern(step.action()) : englishPattern(step.action());
        // {what} is replaced last. It may be the text of a message from a student's algorithm, and that text could
        // itself contain a placeholder such as {nodes}.
        return pattern.replaceAll("<([^|]*)\\|([^>]*)>", nodes.size() == 1 ? "$1" : "$2")
                .replace("{nodes}", formatList(nodes))
                .replace("{others}", formatList(step.others()))
                .replace("{what}", step.what());
    }

    /**
     * Returns the English sentence pattern for an action. Angle brackets enclose the singular and plural forms of a
     * word.
     */
    private static String englishPattern(Action action) {
        return switch (action) {
            case WAS_LEADER -> "{nodes} was the leader so far.";
            case IS_DOWN -> "{nodes} <is|are> down.";
            case CRASHES -> "{nodes} <crashes|crash>.";
            case PAUSES -> "{nodes} <pauses|pause>.";
            case RESUMES -> "{nodes} <resumes|resume>.";
            case RETURNS -> "{nodes} <comes|come> back.";
            case SPLITS -> "The network splits: {what}.";
            case HEALS -> "The partition heals.";
            case SUSPECTS -> "{nodes} <suspects|suspect> {others}.";
            case NO_ANSWER -> "{nodes} <gets|get> no answer from {others}.";
            case TIMER_EXPIRES -> "The timer {what} expires on {nodes}.";
            case STARTS_ELECTION -> "{nodes} <starts|start> an election.";
            case MESSAGE_IS_BACK -> "{what} is back at {nodes}.";
            case DISCARDS -> "{nodes} <discards|discard> {what}.";
            case LEADS -> "{nodes} <becomes the leader|become leaders>.";
            case FOLLOWS -> "{nodes} <accepts|accept> {others} as the leader.";
            case SENDS -> "{nodes} <sends|send> {what} to {others}.";
            case IS_LOST -> "{what} from {nodes} to {others} is lost.";
        };
    }

    private static String portuguesePattern(Action action) {
        return switch (action) {
            case WAS_LEADER -> "{nodes} era o líder até aqui.";
            case IS_DOWN -> "{nodes} <está|estão> fora do ar.";
            case CRASHES -> "{nodes} <cai|caem>.";
            case PAUSES -> "{nodes} <é pausado|são pausados>.";
            case RESUMES -> "{nodes} <volta|voltam> a executar.";
            case RETURNS -> "{nodes} <se recupera|se recuperam>.";
            case SPLITS -> "A rede é particionada: {what}.";
            case HEALS -> "A partição termina.";
            case SUSPECTS -> "{nodes} <suspeita|suspeitam> de {others}.";
            case NO_ANSWER -> "{nodes} não <recebe|recebem> resposta de {others}.";
            case TIMER_EXPIRES -> "O temporizador {what} expira em {nodes}.";
            case STARTS_ELECTION -> "{nodes} <inicia|iniciam> uma eleição.";
            case MESSAGE_IS_BACK -> "{what} retorna a {nodes}.";
            case DISCARDS -> "{nodes} <descarta|descartam> {what}.";
            case LEADS -> "{nodes} <se torna o líder|se tornam líderes>.";
            case FOLLOWS -> "{nodes} <reconhece|reconhecem> {others} como líder.";
            case SENDS -> "{nodes} <envia|enviam> {what} para {others}.";
            case IS_LOST -> "A mensagem {what} de {nodes} para {others} se perde.";
        };
    }

    /**
     * Describes the result of the exercise, with one line each for the leader, the number of messages, and the duration
     * (called turnaround).
     */
    public List<String> describeResult(ExerciseResult answer) {
        List<String> lines = new ArrayList<>();
        lines.add(localize("Leader: ", "Líder: ") + describeLeader(answer) + ".");
        lines.add(describeMessages(answer));
        if (answer.unfinished()) {
            lines.add(localize(
                    "Turnaround: unknown; messages are still under way when the run ends.",
                    "Duração: desconhecida; ainda há mensagens em trânsito no fim da execução."));
        } else if (!answer.turnaroundNanos().isEmpty()) {
            lines.add(describeTurnaround(answer));
        }
        return lines;
    }

    private String describeLeader(ExerciseResult answer) {
        if (answer.leaders().size() != 1) {
            return describeProblem(answer).orElseThrow();
        }
        String agreement = answer.allAgreeOnLeader()
                ? localize("; all running nodes agree", "; todos os nós ativos concordam")
                : "";
        return answer.leaders().get(0)
                + agreement
                + describeProblem(answer)
                        .map(text -> localize(", but ", ", mas ") + text)
                        .orElse("");
    }

    /**
     * Describes what went wrong: no leader, several leaders at once, or nodes that disagree. Returns empty if the
     * election succeeded.
     */
    public Optional<String> describeProblem(ExerciseResult answer) {
        if (answer.leaders().isEmpty()) {
            return Optional.of(localize("nobody leads at the end", "ninguém lidera no fim"));
        } else if (answer.leaders().size() > 1) {
            return Optional.of(formatList(answer.leaders())
                    + localize(" lead at the same time at the end", " lideram ao mesmo tempo no fim"));
        }
        List<String> problems = new ArrayList<>();
        if (!answer.dissenters().isEmpty()) {
            String verb = answer.dissenters().size() == 1
                    ? localize(" does not follow ", " não reconhece ")
                    : localize(" do not follow ", " não reconhecem ");
            problems.add(
                    formatList(answer.dissenters()) + verb + answer.leaders().get(0));
        }
        if (!answer.rivals().isEmpty()) {
            problems.add(formatList(answer.rivals())
                    + localize(" led at the same time for a while", " chegaram a liderar ao mesmo tempo"));
        }
        return problems.isEmpty() ? Optional.empty() : Optional.of(String.join("; ", problems));
    }

    private String describeMessages(ExerciseResult answer) {
        String routine = localize(" Not counted: ", " Fora da contagem: ")
                + answer.routine()
                + localize(" acknowledgements or heartbeats.", " confirmações ou batimentos.");
        return describeMessageCounts(answer.sent()) + ", " + answer.delivered()
                + localize(" delivered.", answer.delivered() == 1 ? " entregue." : " entregues.")
                + (answer.routine() == 0 ? "" : routine);
    }

    /** Returns a sentence with the number of messages sent, in total and by type. */
    public String describeMessageCounts(Map<String, Long> sent) {
        List<String> types = new ArrayList<>();
        sent.forEach((type, count) -> types.add(count + " " + type));
        long total = sent.values().stream().mapToLong(Long::longValue).sum();
        return localize("Messages: ", "Mensagens: ")
                + total
                + localize(" sent", total == 1 ? " enviada" : " enviadas")
                + (types.isEmpty() ? "" : " (" + String.join(", ", types) + ")");
    }

    private String describeTurnaround(ExerciseResult answer) {
        List<Long> nanos = answer.turnaroundNanos();
        String what = nanos.size() == 1
                ? localize("Turnaround: ", "Duração: ")
                : localize(
                        "Turnaround of the " + nanos.size() + " elections: ",
                        "Duração das " + nanos.size() + " eleições: ");
        String millis =
                formatList(nanos.stream().map(each -> formatNumber(each / 1e6)).toList()) + " ms";
        if (answer.latencyNanos() == 0) {
            return what + millis + ".";
        }
        String unit = nanos.equals(List.of(answer.latencyNanos()))
                ? localize(" latency (", " latência (")
                : localize(" latencies (", " latências (");
        return what
                + formatList(nanos.stream()
                        .map(each -> formatNumber((double) each / answer.latencyNanos()))
                        .toList()) + unit + millis + ").";
    }

    /** Returns the English or the Portuguese text, according to the language of these captions. */
    String localize(String english, String inPortuguese) {
        return portuguese ? inPortuguese : english;
    }

    private String formatList(Collection<?> items) {
        List<String> words = new ArrayList<>(
                items.stream().limit(MAX_LISTED).map(Object::toString).toList());
        if (items.size() > MAX_LISTED) {
            int more = items.size() - MAX_LISTED;
            words.add(localize(more + " more", "mais " + more));
        }
        int last = words.size() - 1;
        return last < 1
                ? String.join("", words)
                : String.join(", ", words.subList(0, last)) + localize(" and ", " e ") + words.get(last);
    }

    /** Formats a number with up to three decimals. */
    private String formatNumber(double value) {
        long thousandths = Math.round(value * 1000);
        String decimals = Long.toString(1000 + thousandths % 1000).substring(1).replaceAll("0+$", "");
        return thousandths / 1000 + (decimals.isEmpty() ? "" : localize(".", ",") + decimals);
    }
}
