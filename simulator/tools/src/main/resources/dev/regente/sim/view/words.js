/** What the page says, in the reader's language. */
const Words = {
  language: "en",
  all: {
    en: {
      loading: "Unpacking the trace…", election: "election ▸", violation: "violation ▸", play: "play", pause: "pause", fit: "whole run",
      axisSteps: "axis: steps", axisTime: "axis: time", past: "causes", other: "Português", search: "search  ( / )", types: "messages", kinds: "events",
      found: "{0} of {1} events", event: "Event", state: "State", events: "Events", story: "Story", time: "time", others: "{0} others", follow: "follow", full: "full screen", of: "of", all: "all", onlyChanges: "only what changed", every: "all lines",
      sent: "sent", wrote: "wrote", published: "published", threw: "threw", before: "before", vector: "vector clock", lamport: "Lamport clock",
      nothingChanged: "nothing changed here", noState: "no state in this trace", stateAfter: "n{0} after event {1}", noNode: "the world",
      leaders: "leaders", none: "none", one: "one", two: "two or more", nodes: "nodes", seed: "seed", virtual: "of virtual time", allHeld: "✔ as expected", partlyHeld: "what was checked held", newRunHeld: "the new run held", notHeld: "✖ not as expected",
      truncated: "the trace holds only its first part", finding: "found, outside the assumptions", violated: "violated", expected: "as expected", unexpected: "not as expected",
      leader: "leads", follower: "follows", seeking: "no leader", expired: "lease over", down: "down", paused: "paused", term: "term", lost: "lost", cutOff: "cut", partition: "partition",
      legendLeader: "leader, colour by term", legendFollower: "follower", legendSeeking: "no leader", legendDown: "down", legendPaused: "paused", legendCut: "partition", legendLost: "lost", legendVote: "election message", legendQuiet: "heartbeat",
      signs: {first: "first event", previous: "previous event", next: "next event", last: "last event", on: "next caption", back: "previous caption", zoomOut: "zoom out", zoomIn: "zoom in", theme: "light or dark", help: "help"},
      noMore: "no more in this direction", help: "Help", close: "close", unreadable: "This trace cannot be shown: {0}",
      empty: "nothing happened in it",
      oldBrowser: "this browser cannot unpack it; a current Firefox, Chrome, Edge or Safari can", skew: "clocks adjusted by up to {0} ms", step: "step {0}", steps: "steps of an exploration: {0}",
      kind: {started: "starts", received: "receives {0} from n{1}", timer: "timer {0}", durable: "write {0} is durable", "persist-failed": "write {0} failed", "link-up": "connected to {0}", "link-down": "lost the connection to {0}", asked: "is asked: {0}", crashed: "{0}", paused: "{0}", resumed: "resumes", network: "{0}", disk: "{0}", node: "{0}", dropped: "never gets {0} from n{1}: {2}", stopped: "stops", sent: "sends"},
      fate: {lost: "lost", cut: "the link is cut", doubled: "twice", straggles: "late", delayed: "delayed", held: "held back", dropped: "the receiver was not running", corrupted: "arrives damaged", copy: "a copy", unsent: "sending not in the trace", unmatched: "lost", untraced: "the receiver’s trace is missing or incomplete"}, noTrace: "no trace",
      notice: {Elected: "leads with token {token}", Leads: "leads", Revoked: "steps down ({reason})", LeaderChanged: "knows n{leader} as leader of term {term}", LeaderKnown: "knows n{leader} as leader", NoLeader: "knows no leader", Suspected: "suspects {peer} ({reason})", Trusted: "trusts {peer} again", LeadUntil: "may continue to lead", AtRisk: "leadership is at risk", Halted: "has left the election: {reason}"},
      keys: [["space  Page ↓ ↑", "next, previous caption of the story"], ["s", "story or events"], ["f", "full screen"], ["← →", "previous, next event"], ["Shift ← →", "previous, next event of the same node"], ["e  E", "next, previous election"], ["v  V", "next, previous violation or finding"], ["x  X", "next, previous explanation"], ["m", "from a message's arrival to its sending, and back"], ["Home  End", "first, last event"], ["↑ ↓", "the event before or after on the lane above or below"], ["+  −  0", "zoom in, zoom out, show the whole run"], ["wheel, drag", "scroll; with Ctrl, or two fingers: zoom"], ["a", "axis: steps or time"], ["c", "show only what can have caused the event"], ["/", "search;  Enter: next found,  Esc: end"], ["p", "play"], ["1 … 9", "show or hide a node"], ["l", "Português"], ["d", "light or dark"], ["?", "this list"]],
      helpText: "Each lane is a node; time runs to the right. A thick band is a leader, in the colour of its term; a thin one follows that leader; a dotted line means that the node knows no leader. Hatched: down or paused. Arrows are messages; a crossed end never arrived. Tinted areas: links that are cut. Click an event to see what happened and why.",
      live: {none: "no pending events",
        kinds: {"hint-up": "connects to {0}", "hint-down": "notices that {0} is gone", sync: "finishes writing", durable: "hears that a write is on disk", "persist-failed": "hears that a write failed", ask: "is asked {1}", start: "starts", resume: "resumes"}},
    },
    pt: {
      loading: "Abrindo o rastro (trace)…", election: "eleição ▸", violation: "violação ▸", play: "reproduzir", pause: "pausar", fit: "tudo",
      axisSteps: "eixo: passos", axisTime: "eixo: tempo", past: "causas", other: "English", search: "procurar  ( / )", types: "mensagens", kinds: "eventos",
      found: "{0} de {1} eventos", event: "Evento", state: "Estado", events: "Eventos", story: "História", time: "tempo", others: "{0} outros", follow: "seguem", full: "tela cheia", of: "de", all: "todos", onlyChanges: "só o que mudou", every: "todas as linhas",
      sent: "enviou", wrote: "gravou", published: "publicou", threw: "lançou", before: "antes", vector: "relógio vetorial", lamport: "relógio de Lamport",
      nothingChanged: "nada mudou aqui", noState: "este rastro não traz estados", stateAfter: "n{0} depois do evento {1}", noNode: "o mundo",
      leaders: "líderes", none: "nenhum", one: "um", two: "dois ou mais", nodes: "nós", seed: "semente", virtual: "de tempo virtual", allHeld: "✔ como esperado", partlyHeld: "as verificações feitas passaram", newRunHeld: "a nova execução passou", notHeld: "✖ fora do esperado",
      truncated: "o rastro só traz o começo", finding: "encontrado, fora das hipóteses", violated: "violada", expected: "como esperado", unexpected: "não como esperado",
      leader: "lidera", follower: "segue", seeking: "sem líder", expired: "concessão acabou", down: "caído", paused: "pausado", term: "mandato", lost: "perdida", cutOff: "cortado", partition: "partição",
      legendLeader: "líder, cor por mandato", legendFollower: "seguidor", legendSeeking: "sem líder", legendDown: "caído", legendPaused: "pausado", legendCut: "partição", legendLost: "perdida", legendVote: "mensagem de eleição", legendQuiet: "batimento",
      signs: {first: "primeiro evento", previous: "evento anterior", next: "próximo evento", last: "último evento", on: "próxima legenda", back: "legenda anterior", zoomOut: "afastar", zoomIn: "aproximar", theme: "claro ou escuro", help: "ajuda"},
      noMore: "não há mais nesta direção", help: "Ajuda", close: "fechar", unreadable: "Este rastro não pode ser mostrado: {0}",
      empty: "nada aconteceu nele",
      oldBrowser: "este navegador não consegue abri-lo; um Firefox, Chrome, Edge ou Safari atual consegue", skew: "relógios acertados em até {0} ms", step: "passo {0}", steps: "passos de uma exploração: {0}",
      kind: {started: "inicia", received: "recebe {0} de n{1}", timer: "temporizador {0}", durable: "gravação {0} está em disco", "persist-failed": "gravação {0} falhou", "link-up": "conectado a {0}", "link-down": "perdeu a conexão com {0}", asked: "pedido: {0}", crashed: "{0}", paused: "{0}", resumed: "continua", network: "{0}", disk: "{0}", node: "{0}", dropped: "nunca recebe {0} de n{1}: {2}", stopped: "encerra", sent: "envia"},
      fate: {lost: "perdida", cut: "o enlace está cortado", doubled: "em dobro", straggles: "atrasada", delayed: "atrasada de propósito", held: "retida", dropped: "o destinatário não estava em execução", corrupted: "chega danificada", copy: "uma cópia", unsent: "o envio não está no rastro", unmatched: "perdida", untraced: "o rastro do destinatário está ausente ou incompleto"}, noTrace: "sem rastro",
      notice: {Elected: "lidera com o token {token}", Leads: "lidera", Revoked: "deixa de liderar ({reason})", LeaderChanged: "conhece n{leader} como líder do mandato {term}", LeaderKnown: "conhece n{leader} como líder", NoLeader: "não conhece líder", Suspected: "suspeita de {peer} ({reason})", Trusted: "volta a confiar em {peer}", LeadUntil: "pode continuar a liderar", AtRisk: "a liderança está em risco", Halted: "não participa mais: {reason}"},
      keys: [["espaço  Page ↓ ↑", "legenda seguinte, anterior da história"], ["s", "história ou eventos"], ["f", "tela cheia"], ["← →", "evento anterior, seguinte"], ["Shift ← →", "anterior, seguinte do mesmo nó"], ["e  E", "eleição seguinte, anterior"], ["v  V", "violação ou achado seguinte, anterior"], ["x  X", "explicação seguinte, anterior"], ["m", "da chegada de uma mensagem ao envio, e de volta"], ["Home  End", "primeiro, último evento"], ["↑ ↓", "o evento na raia de cima ou de baixo"], ["+  −  0", "mais perto, mais longe, tudo"], ["roda, arrastar", "rolar; com Ctrl, ou dois dedos: aproximar ou afastar"], ["a", "eixo: passos ou tempo"], ["c", "mostrar só o que pode ter causado o evento"], ["/", "procurar;  Enter: próximo achado,  Esc: fim"], ["p", "reproduzir"], ["1 … 9", "mostrar ou esconder um nó"], ["l", "English"], ["d", "claro ou escuro"], ["?", "esta lista"]],
      helpText: "Cada raia é um nó; o tempo corre para a direita. Uma faixa grossa é um líder, na cor do seu mandato; uma fina segue esse líder; a linha pontilhada indica um nó que não conhece líder. Hachurado: caído, ou pausado. Setas são mensagens; a ponta cruzada nunca chegou. Áreas coloridas: enlaces cortados. Clique num evento para ver o que houve e por quê.",
      live: {none: "nenhum evento pendente",
        kinds: {"hint-up": "conecta-se a {0}", "hint-down": "nota que {0} sumiu", sync: "termina de gravar", durable: "sabe que a gravação está em disco", "persist-failed": "sabe que a gravação falhou", ask: "recebe o pedido {1}", start: "inicia", resume: "continua"}},
    },
  },
  /** What the simulator says of the world, in English: the same in the reader's language, as far as it is known here. */
  portuguese: [
    [/\bcrashes silently/, "cai em silêncio"], [/\bcrashes/, "cai"], [/\bis down\b/, "está caído"], [/, a write to (\S+) is torn/, ", uma gravação em $1 fica pela metade"],
    [/ and takes the record before it along/, " e leva junto o registro anterior"], [/stands still for (\S+) s/, "fica pausado por $1 s"],
    [/^healed partition/, "fim da partição"], [/^partition/, "partição"], [/^cut (\S+)->(\S+)/, "corta $1→$2"], [/^healed (\S+)->(\S+)/, "restabelece $1→$2"],
    [/^all links healed/, "todos os enlaces restabelecidos"], [/^released (\d+) held/, "solta $1 retidas"], [/^loses its disk/, "perde o disco"], [/^disk fails/, "o disco falha"],
    [/^disk as usual/, "disco como de costume"], [/^disk slower by (\S+) s/, "disco mais lento em $1 s"], [/^as fast as usual/, "rápido como de costume"],
    [/^takes (\S+) s for each event/, "leva $1 s em cada evento"], [/^clock jumps ahead by (\S+) s/, "o relógio salta $1 s à frente"],
    [/^clock runs (\S+) ppm too fast/, "o relógio anda $1 ppm rápido demais"], [/lost by hand/, "perdida à mão"], [/ all lead\b/, ": todos lideram"],
    [/ (\S+) and (\S+) both lead\b/, " $1 e $2 lideram os dois"], [/ at (\d\S*) s\b/, " em $1 s"], [/must always hold/, "deve valer sempre"], [/outside the assumptions/, "fora das hipóteses"],
    [/not a failure;/, "não é uma falha;"], [/this algorithm or safety level does not guarantee the property/, "este algoritmo ou nível de garantia não assegura a propriedade"],
    [/(\S+) from (n\d+) to (n\d+) was lost/, "$1 de $2 a $3 se perdeu"], [/^nothing runs there/, "nada roda ali"], [/^it runs under the id of another/, "ele roda com o número de outro"],
    [/^stops$/, "para"], [/^(its trace ends|reaches the end of its trace)/, "chega ao fim do rastro"], [/^the link is cut/, "o enlace está cortado"], [/^damaged: the checksum does not fit/, "danificada: a soma de verificação não confere"],
  ],
  world(text) {
    if (Words.language !== "pt") return text;
    // what stands in quotation marks somebody typed
    return text.split(/("[^"]*")/).map((part, i) => i % 2 ? part : Words.portuguese.reduce((said, [english, own]) => said.replace(english, own), part)).join("");
  },
  /** The simulator's own rules: what a rule of somebody else says stays as it was typed. */
  rules: new Set(["one-leader-at-a-time", "one-leader-once-connected", "one-leader-per-term", "tokens-only-grow", "no-stale-writes", "acks-only-grow", "followed-within-bound", "paired-notices", "undisturbed-lead", "stable-leader", "warned-before-loss"]),
  detail(violation) { return Words.rules.has(violation.violation) ? Words.world(violation.detail) : violation.detail; },
  get(key, ...values) {
    const text = Words.all[Words.language][key];
    return values.length ? Words.fill(text, values) : text;
  },
  fill(text, values) { return text.replace(/\{(\w+)\}/g, (mark, name) => Explained.own(values, name) === undefined ? mark : String(values[name])); },
  /** Fills the one of [English, Portuguese] that the reader reads. */
  either(texts, values) { return Words.fill(texts[Words.language === "pt" ? 1 : 0], values); },
  start() {
    let kept = null;
    try { kept = localStorage.getItem("regente-language"); } catch { /* a file may have no storage */ }
    const asked = new URLSearchParams(location.search).get("lang");
    Words.language = ["pt", "en"].includes(asked) ? asked : ["pt", "en"].includes(kept) ? kept : (navigator.language || "en").toLowerCase().startsWith("pt") ? "pt" : "en";
  },
  use(language) {
    Words.language = language;
    document.documentElement.lang = language === "pt" ? "pt-BR" : "en";
    try { localStorage.setItem("regente-language", language); } catch { /* then not kept */ }
  },
  number(value) { return value.toLocaleString(Words.language === "pt" ? "pt-BR" : "en"); },
  /** A moment; the number of a step where an exploration knows only an order. */
  seconds(nanos, digits = 6) {
    if (Words.counted) return Words.get("step", Math.round(nanos / 1e6));
    const text = (nanos / 1e9).toFixed(digits); return (Words.language === "pt" ? text.replace(".", ",") : text) + " s";
  },
  /** "Elected[token=3]" in words. */
  notice(text) {
    const match = /^(\w+)\[(.*)\]$/.exec(text);
    if (!match) return text;
    const fields = {};
    for (const part of match[2].split(/, (?=\w+=)/)) { const at = part.indexOf("="); if (at > 0) fields[part.slice(0, at)] = part.slice(at + 1); }
    if (fields.reason) fields.reason = Explained.value(fields.reason, Words.language === "pt" ? 1 : 0);
    if (match[1] === "LeaderChanged" && fields.leader) {
      if (fields.leader === "null") return Words.get("notice").NoLeader;
      fields.leader = fields.leader.replace(/^n/, "");
      if (fields.term === "0") return Words.fill(Words.get("notice").LeaderKnown, fields); // an algorithm without terms
    }
    const plain = match[1] === "Elected" && fields.token === "0"; // an algorithm without tokens
    const sentence = Explained.own(Words.get("notice"), plain ? "Leads" : match[1]);
    return sentence ? Words.fill(sentence, fields) : text;
  },
};
