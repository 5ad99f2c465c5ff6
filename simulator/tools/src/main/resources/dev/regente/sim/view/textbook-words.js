/** What the textbook mode says. The captions of the rounds come from the simulator. */
const TextbookWords = {
  en: {
    enter: "Textbook", title: "Bully and Ring, round by round", example: "Example", algorithm: "Algorithm", ids: "Ids, in the order of the ring",
    language: "Português", leave: "Free play", own: "Your own exercise",
    click: "A click on a node:", crashTool: "crashes or recovers it", noticeTool: "makes it notice", clear: "Start over",
    first: "Start", back: "◂ Back", next: "Next round ▸", last: "End", place: "Round {0} of {1}",
    save: "Save figure", scenario: "Save scenario", share: "Copy link", copied: "Link copied.", saved: "Saved as {0}.",
    part: "Rounds in the figure", allRounds: "All rounds", someRounds: "Rounds {0} to {1} (one slide)", firstRounds: "The first {0} rounds",
    node: "Node {0}", downNode: "Node {0}, crashed", allUp: "All nodes are running.", noticing: "Noticed by: {0}.",
    hints: {
      crash: "Click the node that has crashed.", notice: "Now click the node that notices, or several.", step: "Go on with “Next round” or the arrow keys.",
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
    enter: "Livro-texto", title: "Valentão e Anel, rodada a rodada", example: "Exemplo", algorithm: "Algoritmo", ids: "Identificadores, na ordem do anel",
    language: "English", leave: "Modo livre", own: "Seu próprio exercício",
    click: "Clicar em um nó:", crashTool: "derruba ou recupera", noticeTool: "faz perceber a falha", clear: "Recomeçar",
    first: "Início", back: "◂ Voltar", next: "Próxima rodada ▸", last: "Fim", place: "Rodada {0} de {1}",
    save: "Salvar figura", scenario: "Salvar cenário", share: "Copiar link", copied: "Link copiado.", saved: "Salvo como {0}.",
    part: "Rodadas na figura", allRounds: "Todas as rodadas", someRounds: "Rodadas {0} a {1} (um slide)", firstRounds: "As primeiras {0} rodadas",
    node: "Nó {0}", downNode: "Nó {0}, fora do ar", allUp: "Todos os nós estão ativos.", noticing: "Quem percebe a falha: {0}.",
    hints: {
      crash: "Clique no nó que caiu.", notice: "Agora clique no nó que percebe a falha; pode ser mais de um.", step: "Avance com “Próxima rodada” ou com as setas do teclado.",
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
