title: { en: Leases and fencing tokens, pt: Concessões (leases) e tokens de fencing }
kernel: Lease
follows: leader
tests:
  - name: { en: one leads and stays, pt: um nó lidera e permanece }
    hint:
      en: Publish LeadUntil after each lead(term) and after each answer, so that the lease is extended long before it ends. Heartbeats go out every setting.heartbeatNanos(), and one lost answer does not end a lease. All times are nanoseconds.
      pt: Publique LeadUntil depois de cada lead(term) e de cada resposta, para que a concessão seja estendida muito antes de acabar. Os batimentos saem a cada setting.heartbeatNanos(), e uma resposta perdida não encerra uma concessão. Todos os tempos são dados em nanossegundos.
    points: 10
    scenario: [scenario.yaml, lost.yaml]
    runs: 10
    leader: agreed
  - name: { en: an answer is a promise, pt: uma resposta é uma promessa }
    hint:
      en: Node 3 answers the heartbeats of node 1, which node 2 does not hear. What does node 3 do when node 2 asks for its vote? And may it be a candidate itself while its promise lasts?
      pt: O nó 3 responde aos batimentos do nó 1, mas eles não chegam ao nó 2. O que faz o nó 3 quando o nó 2 pede seu voto? E ele mesmo pode se candidatar enquanto sua promessa vale?
    points: 15
    scenario: [answer.yaml, bound.yaml]
    runs: 24
  - name: { en: a vote is a promise, pt: um voto é uma promessa }
    hint:
      en: Node 3 has voted for node 1, and hears no heartbeat after that. Its vote takes 200 ms to arrive. From which moment on does it count for node 1, and how long may node 3 vote for nobody else? In other runs, votes are from an earlier term, and do not count at all.
      pt: O nó 3 votou no nó 1, e depois não ouve nenhum batimento. Seu voto leva 200 ms para chegar. A partir de que momento ele conta para o nó 1, e por quanto tempo o nó 3 não pode votar em mais ninguém? Em outras execuções, os votos são de um mandato anterior, e não contam.
    points: 10
    scenario: [vote.yaml, terms.yaml, late.yaml]
    runs: 18
  - name: { en: an answer that took long, pt: uma resposta que demorou }
    hint:
      en: The answers of node 3 take 200 ms. Its promise began before that. When did node 1 send the heartbeat that was answered?
      pt: As respostas do nó 3 levam 200 ms. A promessa dele começou antes de a resposta chegar. Em que instante o nó 1 enviou o batimento correspondente?
    points: 15
    scenario: slow.yaml
    runs: 5
  - name: { en: a restarted voter keeps its promise, pt: um votante que volta mantém sua promessa }
    hint:
      en: A promise is not on disk. How long must a node that starts wait before it votes? A candidate votes for itself, so it must wait as well.
      pt: As promessas não são gravadas em disco. Quanto tempo um nó recém-iniciado deve esperar antes de votar? Como o candidato vota em si mesmo, ele também deve esperar.
    points: 10
    scenario: [restart.yaml, silent.yaml]
    runs: 12
  - name: { en: three of five are a majority, pt: três de cinco são uma maioria }
    hint:
      en: Two nodes crash. The leader still has the promises of three nodes, its own included, and leads on. A node that joins late moves to the term of the leader and answers.
      pt: Dois nós caem. O líder ainda tem as promessas de três nós, contando a sua, e continua liderando. Um nó que entra depois adota o mandato do líder e responde.
    points: 5
    scenario: [majority.yaml, joins.yaml]
    runs: 6
    leader: agreed
  - name: { en: two of five are none, pt: dois de cinco não são maioria }
    hint:
      en: The leader hears only one other node. Until when do the promises of a majority last? When they have run out, it steps down, and waits for a leader like any node. It also steps down if it has never had an answer, and if only half of the nodes are left.
      pt: O líder só recebe respostas de um nó. Até quando duram as promessas de uma maioria? Quando elas vencem, ele deixa a liderança e passa a esperar por um líder, como os outros. O mesmo vale se ele nunca recebeu resposta ou se resta só a metade dos nós.
    points: 10
    scenario: [split.yaml, alone.yaml]
    runs: 24
    fixed: [unanswered.yaml, four.yaml]
  - name: { en: clocks that are wrong by 1 %, pt: relógios com erro de 1 % }
    hint:
      en: The clock of the leader is 1 % too slow, and that of a voter 1 % too fast. Whose timeout ends first?
      pt: O relógio do líder anda 1 % mais devagar, e o de um votante, 1 % mais depressa. Qual dos dois timeouts termina primeiro?
    points: 10
    scenario: clocks.yaml
    runs: 4
  - name: { en: a paused leader wakes up, pt: um líder pausado acorda }
    hint:
      en: When it continues after three seconds, it must know at once that it no longer leads. LeadUntil is for this.
      pt: Ao voltar de uma pausa de três segundos, o líder deve saber de imediato que perdeu a liderança. É para isso que serve LeadUntil.
    points: 5
    scenario: pause.yaml
    runs: 3
    leader: agreed
  - name: { en: a vote is on disk before it is sent, pt: um voto está no disco antes de ser enviado }
    hint:
      en: Nodes 1 and 3 vote, and crash. A new process waits until its promises have ended, and then it must still know in which term it voted. With a slow disk, which vote does durable mean, and is it still of this term? And does a node still become a candidate if its timer fired during a promise?
      pt: Os nós 1 e 3 votam e caem. Ao reiniciar, o nó espera as promessas vencerem, e ainda precisa saber em qual mandato votou. Com um disco lento, a qual voto durable se refere? Esse voto ainda é do mandato atual? E, se o temporizador disparar durante uma promessa, o nó chega a se candidatar depois?
    points: 5
    scenario: [disk.yaml, writes.yaml, stalled.yaml, busy.yaml]
    runs: 64
  - name: { en: other times and other numbers, pt: outros tempos e outros números }
    hint:
      en: A voter starts again, and the timeout is twice as long. setting.timeoutNanos() says how long a promise lasts.
      pt: Um votante reinicia, e o timeout é o dobro do habitual. setting.timeoutNanos() diz quanto dura uma promessa.
    points: 5
    scenario: other.yaml
    runs: 5
    hidden: true
