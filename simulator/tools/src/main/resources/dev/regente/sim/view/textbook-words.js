/**
 * What the textbook mode says. The captions of the rounds come from the simulator, whose class Reason has the numbers of
 * the rules. Brackets in a rule enclose the words for an election that the highest and the smallest id wins.
 */
const TextbookWords = {
  en: {
    enter: "Textbook", title: "Bully and Ring, round by round", example: "Example", algorithm: "Algorithm", ids: "Ids, in the order of the ring",
    language: "Português", leave: "Free play", own: "Your own exercise",
    click: "A click on a node:", crashTool: "crashes or recovers it", noticeTool: "makes it notice", clear: "Start over",
    first: "Start", back: "◂ Back", next: "Next round ▸", last: "End", place: "Round {0} of {1}",
    save: "Save figure", scenario: "Save scenario", share: "Copy link", copied: "Link copied.", saved: "Saved as {0}.",
    part: "Panels of the figure", roundParts: ["All rounds", "The first {0} rounds", "Rounds {0} to {1} (one slide)"],
    lapParts: ["All laps", "The first {0} laps", "Laps {0} to {1} (one slide)"],
    wins: "Winner", highest: "highest id", smallest: "smallest id", rulesTitle: "The rules of the algorithm",
    rules: {
      bully: [
        "A node that misses the leader, or comes back, sends ELECTION to all [higher|smaller] nodes, unless it is in an election.",
        "A node that receives ELECTION answers OK, and holds its own election unless it is in one.",
        "A node that gets no answer, or has nobody to ask, has won, and sends the [lower|larger] nodes COORDINATOR.",
        "A node that gets OK waits for COORDINATOR. If none comes, it starts again.",
      ],
      coulouris: "The node next in rank to the missing leader assumes that no [higher|smaller] node runs, and wins at once.",
      ring: [
        "A node that misses the leader, or comes back, sends ELECTION with its id to the next node.",
        "Each node adds its id to the list, and passes it on.",
        "When the list is back at its starter, its [highest|smallest] id has won.",
        "COORDINATOR goes round once, and tells all.",
        "A node that does not answer is skipped.",
      ],
      "chang-roberts": [
        "A node that misses the leader, or comes back, sends ELECTION with its id to the next node.",
        "A node passes on an id that is [higher|smaller] than its own.",
        "It replaces a [lower|larger] id with its own, or discards it if it already takes part.",
        "A node whose own id comes back has won. ELECTED goes round once, and tells all.",
        "A node that does not answer is skipped.",
      ],
    },
    openCases: {
      bully: "The simulator settles cases that the books leave open: a node whose election ended within the last timeout only answers ELECTION, and one that has just learned the winner does not wait after an OK.",
      ring: "The simulator settles cases that the books leave open: if no node answers, the sender gets its own message, and a node drops a message if three like it are still unacknowledged. A message that goes round without end is dropped too.",
    },
    node: "Node {0}", downNode: "Node {0}, crashed", allUp: "All nodes are running.", noticing: "Noticed by: {0}.",
    later: {crash: "At {0} ms, {1} crashes.", restart: "At {0} ms, {1} comes back.", elect: "At {0} ms, {1} starts an election."},
    hints: {
      crash: "Click the node that has crashed.", notice: "Now click the node that notices, or several.", step: "Go on with “Next round”, Space or the arrow keys. Full screen: f.",
      later: "A click on a node now takes effect after this round.",
    },
    problems: {
      ids: "Type whole numbers from 0 to 9999, like 3 5 0 1 4, or a range, like 0..7.", twice: "{0} is there twice; each node needs its own id.",
      count: "Type 2 to {0} ids. For more nodes, use regente sim run FILE --steps.", down: "{0} has crashed and cannot notice anything.",
      link: "This link holds no valid exercise.", many: "An exercise has at most {0} later events; start over.",
    },
    algorithms: {bully: "Bully", coulouris: "Bully, Coulouris’s form", ring: "Ring with a list", "chang-roberts": "Chang and Roberts’s ring"},
    presets: {
      bully: "Bully: 7 has crashed, 4 notices", ring: "Ring: 7 has crashed, 2 and 5 notice", unordered: "Ring: ids out of order",
      worst: "Bully, worst case: the lowest notices", best: "Bully, best case: the second highest notices", returns: "Bully: the old leader comes back",
      second: "Bully: a second crash during the election", longest: "Chang and Roberts: the longest way",
    },
  },
  pt: {
    enter: "Livro-texto", title: "Valentão e Anel, rodada a rodada", example: "Exemplo", algorithm: "Algoritmo", ids: "Ids, na ordem do anel",
    language: "English", leave: "Modo livre", own: "Seu próprio exercício",
    click: "Clicar em um nó:", crashTool: "derruba ou recupera", noticeTool: "faz perceber a falha", clear: "Recomeçar",
    first: "Início", back: "◂ Voltar", next: "Próxima rodada ▸", last: "Fim", place: "Rodada {0} de {1}",
    save: "Salvar figura", scenario: "Salvar cenário", share: "Copiar link", copied: "Link copiado.", saved: "Salvo como {0}.",
    part: "Quadros da figura", roundParts: ["Todas as rodadas", "As primeiras {0} rodadas", "Rodadas {0} a {1} (um slide)"],
    lapParts: ["Todas as voltas", "As primeiras {0} voltas", "Voltas {0} a {1} (um slide)"],
    wins: "Vence", highest: "o maior", smallest: "o menor", rulesTitle: "As regras do algoritmo",
    rules: {
      bully: [
        "Quem percebe a falta do líder, ou se recupera, envia ELECTION a todos os nós [maiores|menores], se já não estiver em uma eleição.",
        "Quem recebe ELECTION responde OK e faz a própria eleição, se já não estiver em uma.",
        "Quem não recebe resposta, ou não tem a quem perguntar, vence e envia COORDINATOR aos [menores|maiores].",
        "Quem recebe OK espera por COORDINATOR. Se o anúncio não vier, recomeça.",
      ],
      coulouris: "O nó logo [abaixo|acima] do líder ausente supõe que não há nó [maior|menor] ativo e vence de imediato.",
      ring: [
        "Quem percebe a falta do líder, ou se recupera, envia ELECTION com o seu identificador ao nó seguinte.",
        "Cada nó acrescenta o seu identificador à lista e a repassa.",
        "Quando a lista volta à origem, vence o [maior|menor] identificador.",
        "COORDINATOR dá uma volta para avisar a todos.",
        "O nó que não responde é pulado.",
      ],
      "chang-roberts": [
        "Quem percebe a falta do líder, ou se recupera, envia ELECTION com o seu identificador ao nó seguinte.",
        "Um identificador [maior|menor] que o do nó é repassado.",
        "Um [menor|maior] é trocado pelo do nó, ou descartado se o nó já participa da eleição.",
        "Vence quem recebe de volta o próprio identificador. ELECTED dá uma volta para avisar a todos.",
        "O nó que não responde é pulado.",
      ],
    },
    openCases: {
      bully: "O simulador decide os casos que os livros deixam em aberto: o nó cuja eleição terminou há até um timeout apenas responde a ELECTION, e quem acabou de saber o vencedor não espera depois de um OK.",
      ring: "O simulador decide os casos que os livros deixam em aberto: se nenhum nó responde, a mensagem volta ao remetente, e um nó descarta a mensagem se três iguais a ela ainda aguardam confirmação. A que circula sem fim também é descartada.",
    },
    node: "Nó {0}", downNode: "Nó {0}, fora do ar", allUp: "Todos os nós estão ativos.", noticing: "Quem percebe a falha: {0}.",
    later: {crash: "Aos {0} ms, {1} cai.", restart: "Aos {0} ms, {1} se recupera.", elect: "Aos {0} ms, {1} inicia uma eleição."},
    hints: {
      crash: "Clique no nó que caiu.", notice: "Agora clique no nó que percebe a falha; pode ser mais de um.", step: "Avance com “Próxima rodada”, Espaço ou as setas. Tela cheia: f.",
      later: "Se você clicar em um nó agora, o efeito vem depois desta rodada.",
    },
    problems: {
      ids: "Digite números inteiros de 0 a 9999, como 3 5 0 1 4, ou um intervalo, como 0..7.", twice: "{0} aparece duas vezes; cada nó precisa de um identificador próprio.",
      count: "Digite de 2 a {0} identificadores. Para mais nós, use regente sim run ARQUIVO --steps.", down: "{0} está fora do ar e não pode perceber a falha.",
      link: "Este link não contém um exercício válido.", many: "Um exercício admite até {0} eventos posteriores; recomece.",
    },
    algorithms: {bully: "Valentão (Bully)", coulouris: "Valentão, versão de Coulouris", ring: "Anel com lista", "chang-roberts": "Anel de Chang e Roberts"},
    presets: {
      bully: "Valentão: 7 caiu, 4 percebe", ring: "Anel: 7 caiu, 2 e 5 percebem", unordered: "Anel: identificadores fora de ordem",
      worst: "Valentão, pior caso: o menor percebe", best: "Valentão, melhor caso: o segundo maior percebe", returns: "Valentão: o antigo líder se recupera",
      second: "Valentão: outra queda durante a eleição", longest: "Chang e Roberts: o caminho mais longo",
    },
  },
};
