title: { en: Majorities and terms, pt: Maiorias e mandatos }
kernel: Majority
follows: leader
tests:
  - name: { en: three nodes elect one, pt: três nós elegem um líder }
    hint:
      en: Nodes wait for random times, so that one is a candidate first. It leads with two votes, in its term, and its heartbeats keep the others from becoming candidates. It sends them every setting.heartbeatNanos(), no more and no less, and one lost answer does not end its leadership. A new leader, too, waits a timeout for answers. One run has other times and other numbers. All times are nanoseconds.
      pt: Os nós esperam tempos aleatórios, para que um se candidate primeiro. Com dois votos, ele se torna o líder daquele mandato, e os seus batimentos impedem que os outros se candidatem. Ele os envia a cada setting.heartbeatNanos(), nem mais nem menos, e uma resposta perdida não encerra sua liderança. Um novo líder também espera um timeout pelas respostas. Em uma das execuções, os tempos e os números dos nós são outros. Todos os tempos são dados em nanossegundos.
    points: 10
    scenario: [scenario.yaml, lost.yaml]
    runs: 12
    fixed: [times.yaml, first.yaml]
    draws: true
    leader: agreed
  - name: { en: one vote in a term, pt: um voto em cada mandato }
    hint:
      en: Nodes 1 and 2 do not hear each other, and ask node 3 in the same term. It votes for the first, and not for the second. A candidate has voted for itself, and that vote stays for the term, even when it steps down. In a higher term, every node may vote again. A candidate that has lost follows the winner.
      pt: Os nós 1 e 2 não se comunicam entre si, e pedem o voto do nó 3 no mesmo mandato. Ele vota no primeiro, e não no segundo. O candidato vota em si mesmo, e esse voto continua valendo naquele mandato, mesmo depois que ele deixa a liderança. Em um mandato maior, todo nó pode votar de novo. O candidato derrotado segue o vencedor.
    points: 15
    scenario: rivals.yaml
    runs: 4
    fixed: [together.yaml, former.yaml]
  - name: { en: a vote survives a crash, pt: um voto sobrevive a uma queda }
    hint:
      en: Node 3 crashes as soon as it has sent its vote, and node 1 as soon as it leads. What they voted must be on disk by then, also the vote of a candidate for itself. Rule 2 says when a vote may be sent. That also holds if a candidate asks twice. A restarted node waits for a leader like any node.
      pt: O nó 3 cai assim que envia o seu voto, e o nó 1, assim que é eleito. Nesse momento os votos já devem estar no disco, inclusive o do candidato em si mesmo. A regra 2 diz quando um voto pode ser enviado. Isso também vale se um candidato pede duas vezes. Um nó reiniciado espera por um líder como qualquer nó.
    points: 15
    scenario: crash.yaml
    runs: 12
    fixed: [twice.yaml, restart.yaml]
  - name: { en: two candidates and a slow disk, pt: dois candidatos e um disco lento }
    hint:
      en: Node 3 votes in term 2 while its vote of term 1 is still being written. durable gets the number that host.persist returned. Which of the two votes is on disk?
      pt: O nó 3 vota no mandato 2 enquanto seu voto do mandato 1 ainda está sendo gravado. durable recebe o número que host.persist devolveu. Qual dos dois votos está no disco?
    points: 10
    scenario: writes.yaml
    runs: 12
  - name: { en: half is no majority, pt: metade não é maioria }
    hint:
      en: Four nodes, two on each side, and some messages arrive twice. More than half of all nodes must vote for a leader, and each node counts once.
      pt: Quatro nós, dois de cada lado, e algumas mensagens chegam duas vezes. Mais da metade de todos os nós deve votar em um líder, e cada nó conta uma vez.
    points: 10
    scenario: half.yaml
    runs: 6
  - name: { en: the smaller side has no leader, pt: o lado menor não tem líder }
    hint:
      en: Node 1 leads, and suddenly only node 2 answers. A leader that gets no answers from a majority for a timeout steps down. The three others elect a leader. In other runs, its followers are in a higher term, or their answers are from a lower one. Such answers do not count. After stepping down, it waits for a leader like any node. It sends no more heartbeats. A leader also steps down if it has never had an answer, if it leads for the second time, and if only half of the nodes are left.
      pt: O nó 1 lidera, e de repente só o nó 2 responde. Um líder que passa um timeout sem respostas da maioria deixa a liderança. Os outros três elegem um líder. Em outras execuções, seus seguidores estão em um mandato maior, ou respondem com um mandato menor; essas respostas não contam. Depois de deixar a liderança, ele para de enviar batimentos e espera por um líder, como os outros. A regra vale também se ele nunca recebeu resposta, se lidera pela segunda vez ou se resta só a metade dos nós.
    points: 15
    scenario: [split.yaml, bridge.yaml, echo.yaml]
    runs: 12
    fixed: [unanswered.yaml, again.yaml, four.yaml]
  - name: { en: an old vote does not count, pt: um voto antigo não conta }
    hint:
      en: The vote of node 3 for term 1 arrives three seconds late. Node 1 is a candidate in a higher term by then, and alone. Each term counts its votes anew, and a candidate of a lower term gets none, not even one with the higher term in it.
      pt: O voto do nó 3 para o mandato 1 chega três segundos atrasado. O nó 1 já é candidato em um mandato maior, e está sozinho. A contagem de votos recomeça a cada mandato, e ninguém vota em um candidato de mandato menor, nem mesmo com um voto do mandato atual.
    points: 5
    scenario: late.yaml
    runs: 2
    fixed: [terms.yaml, lower.yaml, stale.yaml, { scenario: stale.yaml, set: [faults.0.at=150ms] }]
  - name: { en: an old leader wakes up, pt: um líder antigo acorda }
    hint:
      en: Node 1 led in term 1 and was paused; node 2 leads now, in a higher term. Who follows whom when node 1 sends its next heartbeat? In another run the leader is asked for its vote in a higher term. It steps down, and waits for a leader again.
      pt: O nó 1 liderava no mandato 1 e foi pausado; agora o nó 2 lidera, em um mandato maior. Quem segue quem quando o nó 1 envia o próximo batimento? Em outra execução, o líder recebe um pedido de voto de um mandato maior. Ele deixa a liderança e volta a esperar por um líder.
    points: 5
    scenario: pause.yaml
    runs: 4
    fixed: [deposed.yaml]
    leader: agreed
  - name: { en: a node that joins late, pt: um nó que chega tarde }
    hint:
      en: Node 3 did not vote in the term of the leader. It must move to this term, and answer, because the leader needs a majority. In every second run it is still writing a vote of an earlier term, which no longer matters.
      pt: O nó 3 não votou no mandato do líder. Ele deve adotar esse mandato e responder, porque o líder precisa da maioria. Em metade das execuções, ele ainda está gravando um voto de um mandato anterior, que já não importa.
    points: 5
    scenario: [joins.yaml, busy.yaml]
    runs: 4
    leader: agreed
  - name: { en: a vote survives a crash of five nodes, pt: "um voto sobrevive a uma queda, com cinco nós" }
    hint:
      en: As the third test, with five nodes. Which votes are on disk when they are sent, and when a node is elected?
      pt: Como o terceiro teste, com cinco nós. Os votos já estão no disco quando são enviados? E quando um nó é eleito?
    points: 5
    scenario: five.yaml
    runs: 12
    hidden: true
  - name: { en: a leader hears of a higher term, pt: um líder descobre um mandato maior }
    hint:
      en: Node 3 was alone, and its term has grown. Now it hears only the leader, and asks for its vote. A leader, too, moves to a higher term, and votes.
      pt: O nó 3 estava sozinho, e seu mandato cresceu. Agora ele só se comunica com o líder, a quem pede o voto. Até o líder deve adotar o mandato maior e votar.
    points: 5
    scenario: higher.yaml
    runs: 2
    hidden: true
