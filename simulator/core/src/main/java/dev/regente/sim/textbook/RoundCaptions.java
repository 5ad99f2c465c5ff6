package dev.regente.sim.textbook;

import dev.regente.sim.textbook.Round.Action;
import dev.regente.sim.textbook.Round.Arrow;
import dev.regente.sim.textbook.Round.Step;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Writes the captions of a textbook exercise in English or Portuguese: a description of each round or lap, and the
 * final result.
 *
 * <p>In the patterns of the sentences, angle brackets enclose the singular and the plural form of a word, and square
 * brackets enclose its forms for elections that the highest and the smallest id wins.
 */
public record RoundCaptions(boolean portuguese, boolean smallestWins) {
    private static final int MAX_OVERLAPS = 3;
    private static final int MAX_LISTED = 16;

    /** Creates the captions of an election that the highest id wins. */
    public RoundCaptions(boolean portuguese) {
        this(portuguese, false);
    }

    /** Returns a scenario's name, and translates the one that stands for a missing name. */
    public String formatTitle(String name) {
        return name.equals("unnamed") ? localize(name, "sem nome") : name;
    }

    /** Returns the heading of a round, such as "Round 2 (1 ms)". */
    public String formatHeading(Round round) {
        return round.number() == 0
                ? localize("Before the election", "Antes da eleição")
                : localize("Round ", "Rodada ") + round.number() + " (" + formatNumber(round.atNanos() / 1e6) + " ms)";
    }

    /** Returns the heading of a lap, such as "Lap 1: ELECTION from 3". */
    public String formatLapHeading(Round lap) {
        List<Arrow> arrows = lap.arrows();
        List<Integer> starters = new ArrayList<>(List.of(arrows.get(0).from()));
        for (int i = 1; i < arrows.size(); i++) {
            int from = arrows.get(i).from();
            if (from != arrows.get(i - 1).to() && from != arrows.get(i - 1).from()) {
                starters.add(from);
            }
        }
        return localize("Lap ", "Volta ") + lap.number() + ": "
                + arrows.get(0).label().type()
                + (starters.size() > 1 ? "" : localize(" from ", " a partir de ") + starters.get(0));
    }

    /** Describes a round in sentences. Nodes that do the same thing share a sentence. */
    public List<String> describeRound(Round round) {
        return describeGroups(StepGroups.group(round.steps(), true));
    }

    /** Describes a lap with one sentence for each step, in the order of time. */
    public List<String> describeLap(Round lap) {
        return lap.steps().stream()
                .map(step -> formatSentence(step, Set.of(step.node())))
                .toList();
    }

    /** Describes a lap without the steps that its arrows show. */
    List<String> describeDrawnLap(Round lap) {
        return describeSteps(lap.steps().stream()
                .filter(step -> step.action() != Action.SENDS || step.reason() == Reason.OWN_ID_HIGHER)
                .toList());
    }

    /** Says how many messages belong to no lap; empty if the laps have all, or if the run is not shown to its end. */
    public Optional<String> describeMessagesOutsideLaps(ElectionRounds rounds) {
        long outside = rounds.answer().totalMessagesSent()
                - rounds.laps().stream().mapToLong(lap -> lap.arrows().size()).sum();
        return outside == 0 || rounds.cutShort() || !rounds.answer().endless().isEmpty()
                ? Optional.empty()
                : Optional.of(localize(
                                "Replies to the sender, which the laps leave out: ",
                                "Respostas ao remetente, que as voltas omitem: ")
                        + outside + ".");
    }

    /** Describes steps in their order. Nodes that do the same thing for the same reason share a sentence. */
    List<String> describeSteps(List<Step> steps) {
        return describeGroups(StepGroups.group(steps, false));
    }

    private List<String> describeGroups(List<StepGroups.Group> groups) {
        return groups.stream()
                .map(group -> formatSentence(group.step(), group.nodes()))
                .toList();
    }

    private String formatSentence(Step step, Set<Integer> nodes) {
        return fillPattern(findPattern(step), step, nodes);
    }

    String findPattern(Step step) {
        String pattern = portuguese ? portuguesePattern(step.action()) : englishPattern(step.action());
        if (step.reason() != null) {
            pattern = pattern.substring(0, pattern.length() - 1)
                    + localize(", because " + step.reason().english, ", pois " + step.reason().portuguese) + ".";
        }
        return pattern;
    }

    String fillPattern(String pattern, Step step, Set<Integer> nodes) {
        boolean isAboutLaps = step.action() == Action.OVERLAPS;
        int count = isAboutLaps ? step.others().size() : nodes.size();
        // {what} is replaced last. It may be the text of a message from a student's algorithm, and that text could
        // itself contain a placeholder such as {nodes}.
        return pattern.replaceAll("<([^|]*)\\|([^>]*)>", count == 1 ? "$1" : "$2")
                .replaceAll("\\[([^|]*)\\|([^\\]]*)\\]", smallestWins ? "$2" : "$1")
                .replace("{nodes}", formatList(nodes))
                .replace("{others}", formatList(step.others()))
                .replace("{about}", Integer.toString(step.about()))
                .replace("{what}", isAboutLaps ? localizeDecimals(step.what()) : step.what());
    }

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
            case SOME_TIMER_EXPIRES -> "A timer expires on {nodes}.";
            case LOSES_LINK -> "{nodes} <assumes|assume> that the link to {others} is down.";
            case OVERLAPS -> "{what} ms, overlapping <lap|laps> {others}.";
            case STARTS_ELECTION -> "{nodes} <starts|start> an election.";
            case MESSAGE_IS_BACK -> "{what} is back at {nodes}.";
            case DISCARDS -> "{nodes} <discards|discard> {what}.";
            case LEADS -> "{nodes} <becomes the leader|become leaders>.";
            case FOLLOWS -> "{nodes} <accepts|accept> {others} as the leader.";
            case SENDS -> "{nodes} <sends|send> {what} to {others}.";
            case IS_LOST -> "{what} from {nodes} to {others} is lost.";
            case TIMEOUT_EXPIRES -> "The timeout of {nodes} expires.";
            case WAITED_IN_VAIN -> "{nodes} <has|have> waited in vain for {what}.";
            case STOPS -> "{nodes} <stops|stop> {what}.";
            case BECOMES_PASSIVE -> "{nodes} <becomes|become> passive in phase {what}.";
            case STAYS_ACTIVE -> "{nodes} <stays|stay> active after phase {what}.";
            case ANSWERS -> "{nodes} <answers|answer> {what}.";
            case WAITS_FOR -> "{nodes} <waits|wait> for {what}.";
            case WAITS_FOR_ANSWER -> "{nodes} <waits|wait> for an answer from {others}.";
            case WAITS_FOR_RETURN -> "{nodes} <waits for its list|wait for their lists> to come back.";
            case GOES_ON -> "And so on, lap after lap.";
            case NEVER_ENDS -> "{what} goes round for ever.";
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
            case SOME_TIMER_EXPIRES -> "Um temporizador expira em {nodes}.";
            case LOSES_LINK -> "{nodes} <supõe|supõem> que o enlace com {others} caiu.";
            case OVERLAPS -> "{what} ms, em paralelo com <a volta|as voltas> {others}.";
            case STARTS_ELECTION -> "{nodes} <inicia|iniciam> uma eleição.";
            case MESSAGE_IS_BACK -> "{what} retorna a {nodes}.";
            case DISCARDS -> "{nodes} <descarta|descartam> {what}.";
            case LEADS -> "{nodes} <se torna o líder|se tornam líderes>.";
            case FOLLOWS -> "{nodes} <reconhece|reconhecem> {others} como líder.";
            case SENDS -> "{nodes} <envia|enviam> {what} para {others}.";
            case IS_LOST -> "A mensagem {what} de {nodes} para {others} se perde.";
            case TIMEOUT_EXPIRES -> "O timeout de {nodes} expira.";
            case WAITED_IN_VAIN -> "{nodes} <esperou|esperaram> em vão por {what}.";
            case STOPS -> "{nodes} <retira|retiram> {what} do anel.";
            case BECOMES_PASSIVE -> "{nodes} <se torna passivo|se tornam passivos> na fase {what}.";
            case STAYS_ACTIVE -> "{nodes} <continua|continuam> na disputa após a fase {what}.";
            case ANSWERS -> "{nodes} <responde|respondem> {what}.";
            case WAITS_FOR -> "{nodes} <espera|esperam> por {what}.";
            case WAITS_FOR_ANSWER -> "{nodes} <espera|esperam> uma resposta de {others}.";
            case WAITS_FOR_RETURN -> "{nodes} <espera a sua lista voltar|esperam as suas listas voltarem>.";
            case GOES_ON -> "E assim por diante, volta após volta.";
            case NEVER_ENDS -> "A mensagem {what} circula para sempre.";
        };
    }

    /**
     * Describes the result of the exercise, with one line each for the leader, the number of messages, and the duration
     * (called turnaround). If the nodes disagree or follow a crashed node, another line says whom each follows.
     */
    public List<String> describeResult(ExerciseResult answer) {
        return describeResult(answer, true);
    }

    /** Describes the result, with or without {@link #describeProblem what went wrong}. */
    public List<String> describeResult(ExerciseResult answer, boolean withProblem) {
        List<String> lines = new ArrayList<>();
        lines.add(localize("Leader: ", "Líder: ") + describeLeader(answer, withProblem) + ".");
        describeFollowers(answer.follows()).ifPresent(lines::add);
        lines.add(describeMessages(answer));
        if (!answer.endless().isEmpty()) {
            lines.add(localize(
                    "Turnaround: none; the election never ends.", "Duração: não há; a eleição nunca termina."));
            lines.addAll(describeSteps(answer.endless()));
        } else if (answer.unfinished()) {
            lines.add(localize(
                    "Turnaround: unknown; messages are still under way when the run ends.",
                    "Duração: desconhecida; ainda há mensagens em trânsito no fim da execução."));
        } else if (!answer.turnaroundNanos().isEmpty()) {
            lines.add(describeTurnaround(answer));
        }
        return lines;
    }

    private Optional<String> describeFollowers(Map<Integer, Integer> follows) {
        Map<Integer, List<Integer>> byLeader = new LinkedHashMap<>();
        follows.forEach((node, leader) -> {
            if (!node.equals(leader)) {
                byLeader.computeIfAbsent(leader, key -> new ArrayList<>()).add(node);
            }
        });
        List<String> parts = new ArrayList<>();
        byLeader.forEach((leader, nodes) -> parts.add(formatList(nodes)
                + localize(" ", leader == null ? " não " : " ")
                + (nodes.size() == 1 ? localize("follows ", "segue ") : localize("follow ", "seguem "))
                + (leader == null ? localize("no node", "nenhum nó") : leader.toString())
                + (leader == null || follows.containsKey(leader)
                        ? ""
                        : localize(", which is down", ", que está fora do ar"))));
        String text = String.join("; ", parts.subList(0, Math.min(parts.size(), MAX_LISTED)));
        return parts.isEmpty() ? Optional.empty() : Optional.of(text + (parts.size() > MAX_LISTED ? "; …" : "."));
    }

    private String describeLeader(ExerciseResult answer, boolean withProblem) {
        if (answer.leaders().size() != 1) {
            String leaders = answer.leaders().isEmpty() ? localize("none", "nenhum") : formatList(answer.leaders());
            return withProblem ? describeProblem(answer).orElseThrow() : leaders;
        }
        String agreement = answer.allAgreeOnLeader()
                ? localize("; all running nodes agree", "; todos os nós ativos concordam")
                : "";
        return answer.leaders().get(0)
                + agreement
                + describeProblem(answer)
                        .filter(text -> withProblem)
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
            return Optional.of(formatList(answer.leaders()) + localize(" lead at the end", " lideram no fim"));
        }
        List<String> problems = new ArrayList<>();
        if (!answer.dissenters().isEmpty()) {
            String verb = answer.dissenters().size() == 1
                    ? localize(" does not follow ", " não reconhece ")
                    : localize(" do not follow ", " não reconhecem ");
            problems.add(
                    formatList(answer.dissenters()) + verb + answer.leaders().get(0));
        }
        if (!answer.overlaps().isEmpty()) {
            problems.add(describeOverlaps(answer.overlaps()));
        }
        return problems.isEmpty() ? Optional.empty() : Optional.of(String.join("; ", problems));
    }

    private String describeOverlaps(List<List<Integer>> overlaps) {
        StringBuilder text = new StringBuilder(formatList(overlaps.get(0)))
                .append(localize(" led at the same time for a while", " chegaram a liderar ao mesmo tempo"));
        for (List<Integer> later : overlaps.subList(1, Math.min(overlaps.size(), MAX_OVERLAPS))) {
            text.append(localize(", then ", ", depois ")).append(formatList(later));
        }
        return text + (overlaps.size() > MAX_OVERLAPS ? localize(", and so on", ", e assim por diante") : "");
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

    String formatList(Collection<?> items) {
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

    private String formatNumber(double value) {
        return localizeDecimals(formatDecimal(value));
    }

    private String localizeDecimals(String numbers) {
        return numbers.replace(".", localize(".", ","));
    }

    /** Formats a number with a point and up to three decimals. */
    static String formatDecimal(double value) {
        long thousandths = Math.round(value * 1000);
        String decimals = Long.toString(1000 + thousandths % 1000).substring(1).replaceAll("0+$", "");
        return thousandths / 1000 + (decimals.isEmpty() ? "" : "." + decimals);
    }
}
