/** Says an expectation of a scenario in words, for a challenge and for the story. */
const ExpectationWords = {
  /** Properties, in English and Portuguese. One that takes a node or none has two entries. */
  properties: {
    "leads 1": ["node {0} leads", "o nó {0} lidera"],
    "follows 2": ["node {0} follows node {1}", "o nó {0} segue o nó {1}"],
    "disagree 4": ["node {0} follows {1} while node {2} follows {3}", "o nó {0} segue o {1} enquanto o nó {2} segue o {3}"],
    "leaderless 1": ["node {0} knows no leader", "o nó {0} não conhece líder"],
    "up 1": ["node {0} runs", "o nó {0} está em execução"],
    "agreed-leader 0": ["all follow one leader", "todos seguem um líder"],
    "agreed-leader 1": ["all follow node {0}", "todos seguem o nó {0}"],
    "no-leader 0": ["nobody leads", "ninguém lidera"],
    "two-self-styled-leaders 0": ["two nodes lead at once", "dois nós lideram ao mesmo tempo"],
    "conflicting-views 0": ["nodes follow different leaders", "os nós seguem líderes diferentes"],
    "one-view 0": ["no two nodes follow different leaders", "nenhum nó segue outro líder que os demais"],
    "dead-leader-followed 0": ["a node follows a dead leader", "um nó segue um líder caído"],
    "lead-without-term 0": ["a node leads without a term", "um nó lidera sem mandato"],
    "lead-without-end 0": ["a node leads without a lease", "um nó lidera sem concessão"],
    "suspects 2": ["node {0} suspects node {1}", "o nó {0} suspeita do nó {1}"],
    "suspicions 2": ["node {0} has been suspected {1} times", "o nó {0} foi suspeito {1} vezes"],
    "leader-changes 1": ["the leader has changed {0} times", "o líder mudou {0} vezes"],
    "messages 2": ["{1} messages of the type {0} have been sent", "foram enviadas {1} mensagens do tipo {0}"],
    "elected 0": ["a node wins", "um nó vence"], "elected 1": ["node {0} wins", "o nó {0} vence"],
    "revoked 0": ["a leader steps down", "um líder deixa de liderar"], "revoked 1": ["node {0} steps down", "o nó {0} deixa de liderar"],
    "suspected 0": ["a node is suspected", "um nó fica sob suspeita"], "suspected 1": ["node {0} is suspected", "o nó {0} fica sob suspeita"],
    "trusted 0": ["a node is heard again", "um nó volta a ser ouvido"], "trusted 1": ["node {0} is heard again", "o nó {0} volta a ser ouvido"],
    "crashed 0": ["a node is killed", "um nó é derrubado"], "crashed 1": ["node {0} is killed", "o nó {0} é derrubado"],
    "started 0": ["a node starts", "um nó é iniciado"], "started 1": ["node {0} starts", "o nó {0} é iniciado"],
    "sent 1": ["{0} is sent", "{0} é enviada"], "sent 2": ["{0} is sent ({1})", "{0} é enviada ({1})"],
    "received 1": ["{0} arrives", "{0} chega"], "received 2": ["{0} arrives ({1})", "{0} chega ({1})"],
    "explained 1": ["a node reports “{0}”", "um nó informa “{0}”"],
    "stale-write-accepted 0": ["a late write of an old leader is accepted", "uma gravação atrasada de um líder antigo é aceita"],
    "stale-write-refused 0": ["a late write of an old leader is refused", "uma gravação atrasada de um líder antigo é recusada"],
    "no-stale-writes 0": ["no late write of an old leader is accepted", "nenhuma gravação atrasada de um líder antigo é aceita"],
    "one-leader-at-a-time 0": ["at most one node leads", "no máximo um nó lidera"],
    "one-leader-per-term 0": ["each term has one leader", "cada mandato tem um só líder"],
    "tokens-only-grow 0": ["tokens only grow", "os tokens só crescem"],
  },
  other: ["the condition “{0}” holds", "vale a condição “{0}”"],
  not: ["it is not true that {0}", "não é verdade que {0}"],

  /** The forms of an expectation, and what it means that one is not met. `p` and `q` are properties. */
  forms: [
    [/^always not (?<p>.+)$/, "{p}, which is not allowed", "{p}, o que não é permitido"],
    [/^always (?<p>.+)$/, "it is not always true that {p}", "nem sempre {p}"],
    [/^sometimes (?<p>.+)$/, "it never happens that {p}", "em nenhum momento {p}"],
    [/^eventually (?<p>.+) within (?<time>\S+) after the last fault$/, "it takes more than {time} after the last fault until {p}", "passam mais de {time} desde a última falha sem que isto aconteça: {p}"],
    [/^(?<p>.+) leads to (?<q>.+) within (?<time>\S+)$/, "after {p}, it takes more than {time} until {q}", "depois que {p}, passam mais de {time} sem que isto aconteça: {q}"],
    [/^leader at (?<time>\S+): nobody$/, "at {time} a node still leads", "aos {time} um nó ainda lidera"],
    [/^leader at (?<time>\S+): (?<node>\d+)$/, "at {time} node {node} is not the only leader", "aos {time} o nó {node} não é o único líder"],
    [/^at (?<time>\S+): (?<p>.+)$/, "at {time} it is not true that {p}", "aos {time} não é verdade que {p}"],
  ],

  /** Says what happens if this rule of the simulator is broken; undefined if there is no such rule. */
  broken(rule) { return Explained.own(StoryWords[Words.language].rules, rule)?.replace(/^./, first => first.toLowerCase()); },

  property(text = "") {
    const [, not, name = text, list = ""] = /^(not )?([\w-]+)(?:\((.*)\))?$/.exec(text) || [], values = list.replace("->", "→").split(" ").filter(each => each);
    const known = Explained.own(ExpectationWords.properties, name + " " + values.length);
    const broken = !known && ExpectationWords.broken(name);
    if (broken) return not ? broken : Words.either(ExpectationWords.not, [broken]);
    const said = known ? Words.either(known, values) : Words.either(ExpectationWords.other, [[name, ...values].join(" ").replaceAll("-", " ")]);
    return not ? Words.either(ExpectationWords.not, [said]) : said;
  },

  /** Lists the lines of the scenario that did nothing, given the last line of a trace; empty if there are none. */
  unchecked(end, say = line => line) {
    return end?.unchecked ? Words.either(["NOT CHECKED: {0}", "NÃO VERIFICADO: {0}"], [[...new Set(end.unchecked.map(each => say(each.text)))].join("; ")]) : "";
  },

  /** Says that a replay is another run than the recorded one, and how. */
  differences(end) {
    return end?.differences ? Words.either(["NOT THE RECORDED RUN: {0}", "NÃO É A EXECUÇÃO GRAVADA: {0}"], [end.differences.map(each => each.text).join("; ")]) : "";
  },

  /** Describes a fault that did nothing to a reader who has not seen the scenario's file. Other lines stay as they are. */
  idleFault(line) {
    if (!line.startsWith("{")) return line;
    const [, amount, unit] = /^\{ at: ([\d.]+)([a-z]+)/.exec(line) ?? [];
    return amount ? Words.either(["the fault at {0} has no effect in this run", "a falha aos {0} não tem efeito nesta execução"], [amount + " " + unit])
      : Words.either(["a fault of the scenario has no effect in this run", "uma falha do cenário não tem efeito nesta execução"], []);
  },

  /** Says what is wrong if the expectation with this text of the simulator is not met. */
  missed(text) {
    for (const [form, ...words] of ExpectationWords.forms) {
      const found = form.exec(text)?.groups;
      if (found) return Words.either(words, {...found, p: ExpectationWords.property(found.p), q: ExpectationWords.property(found.q), time: found.time?.replace(/(?<=\d)(?=[a-z])/, " ")});
    }
    return "";
  },
};
