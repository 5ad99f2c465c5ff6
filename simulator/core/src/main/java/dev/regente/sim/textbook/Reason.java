package dev.regente.sim.textbook;

/**
 * Why a node takes a {@link Round.Step}. Each reason has the words that follow "because", in the notation of {@link
 * RoundCaptions}, and the number of the algorithm's rule that it applies, as the playground's textbook mode lists them.
 */
enum Reason {
    NOTICES(1, "<it notices|they notice> that a leader is missing", "<percebe|percebem> que falta um líder"),
    HAS_RETURNED(1, "<it does|they do> not know who leads", "não <sabe|sabem> quem é o líder"),

    // Bully
    ASKS_HIGHER(1, "only a [higher|smaller] node can take over", "só um nó [maior|menor] pode assumir em seu lugar"),
    OUTRANKS(2, "{nodes} <is|are> [higher|smaller] than {others}", "{nodes} <é|são> [maior|menor]<|es> que {others}"),
    OWN_ELECTION(2, "<it holds its|they hold their> own election", "<faz|fazem> a própria eleição"),
    NOBODY_ANSWERED(3, "no [higher|smaller] node has answered", "nenhum nó [maior|menor] respondeu"),
    NOBODY_HIGHER(3, "there is no [higher|smaller] node", "não existe nó [maior|menor]"),
    HAS_WON(3, "<it has|they have> won", "<venceu|venceram>"),
    ANNOUNCED_ITSELF(3, "{others} has announced itself", "{others} anunciou que venceu"),
    HIGHER_RUNS(4, "a [higher|smaller] node has answered", "um nó [maior|menor] respondeu"),
    STARTS_AGAIN(4, "<it starts|they start> the election again", "<recomeça|recomeçam> a eleição"),
    KNOWS_OF_CRASH(5, "it assumes that no [higher|smaller] node is running", "supõe que não há nó [maior|menor] ativo"),

    // both rings
    NEXT_ON_RING(1, "{others} is next on the ring", "{others} é o nó seguinte do anel"),
    SPREADS_RESULT(4, "all nodes must learn the result", "todos precisam saber o resultado"),
    NAMED(4, "the announcement names {about}", "o anúncio indica {about}"),
    HEARD(4, "a heartbeat of {others} has arrived", "chegou um batimento de {others}"),
    HAS_GONE_ROUND(4, "the message has gone round", "a mensagem completou a volta"),
    SKIPS(5, "<it skips|they skip> a node that does not answer", "<pula|pulam> o nó que não responde"),

    // the ring with a list
    ADDS_ITSELF(
            2,
            "each node adds its id and passes the list on",
            "cada nó acrescenta o seu identificador e repassa a lista"),
    HIGHEST_IN_LIST(3, "{about} is the [highest|smallest] in the list", "{about} é o [maior|menor] da lista"),

    // Chang and Roberts
    HIGHER_ID(2, "{about} is [higher|smaller] than {nodes}", "{about} é [maior|menor] que {nodes}"),
    DOES_NOT_COMPETE(2, "only the starters compete", "só concorrem os nós que iniciaram a eleição"),
    OWN_ID_HIGHER(3, "its own id is [higher|smaller] than {about}", "o seu identificador é [maior|menor] que {about}"),
    SENT_HIGHER(
            3,
            "<it has|they have> already sent a [higher|smaller] id",
            "já <enviou|enviaram> um identificador [maior|menor]"),
    OWN_ID_IS_BACK(4, "its own id has gone round", "o seu identificador completou a volta"),

    // algorithms with phases
    NEIGHBOUR_HIGHER(0, "a neighbouring candidate is higher", "um candidato vizinho é maior"),
    HOLDS_WINNING_ID(
            0,
            "it now holds the id {about}, which has won the comparison",
            "agora representa o identificador {about}, que venceu a comparação"),

    // elections that never end
    STARTER_CRASHED(
            0,
            "its starter, {about}, has crashed, and no other node stops it",
            "quem a iniciou, {about}, caiu, e nenhum outro nó a retira do anel"),
    CANDIDATE_CRASHED(
            0,
            "its candidate, {about}, has crashed, and no other node stops it",
            "o seu candidato, {about}, caiu, e nenhum outro nó a retira do anel"),
    NOBODY_STOPS(0, "no node that it reaches stops it", "nenhum dos nós que ela alcança a retira do anel"),

    // an election although a leader is running
    ASSUMES_NO_LEADER(1, "<it assumes|they assume> that a leader is missing", "<supõe|supõem> que falta um líder");

    final int rule;
    final String english;
    final String portuguese;

    Reason(int rule, String english, String portuguese) {
        this.rule = rule;
        this.english = english;
        this.portuguese = portuguese;
    }
}
