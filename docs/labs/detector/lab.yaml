title: { en: A failure detector, pt: Um detector de falhas }
kernel: Detector
follows: trusted
tests:
  - name: { en: nobody is suspected, pt: ninguém é suspeito }
    hint:
      en: All nodes run, and all messages arrive within 20 ms. Each node sends a heartbeat to all others every setting.heartbeatNanos(). One run has other times and other numbers. All times are nanoseconds.
      pt: Todos os nós estão ativos, e todas as mensagens chegam em até 20 ms. Cada nó envia um batimento a todos os outros a cada setting.heartbeatNanos(). Em uma das execuções, os tempos e os números dos nós são outros. Todos os tempos são dados em nanossegundos.
    points: 15
    runs: 2
    fixed: [times.yaml]
    leader: highest
  - name: { en: a crash is noticed, pt: uma queda é notada }
    hint:
      en: Each node publishes ElectionNotice.Suspected within a second, once, and follows the highest node that it does not suspect. That is the node itself if it hears nobody. A node that has never been heard is silent since the start.
      pt: Cada nó publica ElectionNotice.Suspected uma única vez, em até um segundo, e segue o maior nó que não está sob suspeita. Se não recebe mensagens de ninguém, segue a si mesmo. Para um nó que nunca enviou nada, o silêncio conta desde o início.
    points: 20
    scenario: [crash.yaml, alone.yaml]
    runs: 4
    fixed: [absent.yaml]
    leader: highest
  - name: { en: a node that returns is trusted, pt: um nó que volta deixa de ser suspeito }
    hint:
      en: A heartbeat from a suspected node shows that the suspicion was wrong, or is over. Publish ElectionNotice.Trusted, once. If the node falls silent again, it is suspected again.
      pt: Um batimento de um nó suspeito mostra que a suspeita era infundada ou que o nó voltou. Publique ElectionNotice.Trusted uma única vez. Se o nó se calar de novo, volta a ser suspeito.
    points: 15
    scenario: returns.yaml
    runs: 2
    fixed: [again.yaml]
    leader: highest
  - name: { en: it learns from its errors, pt: ele aprende com seus erros }
    hint:
      en: Node 5 is paused for 800 ms again and again. After a wrong suspicion, wait longer for that node from then on, at least half a timeout more. That holds after each error, and for whom you follow too.
      pt: O nó 5 é pausado por 800 ms várias vezes. Depois de uma suspeita errada, aumente a espera por esse nó em pelo menos meio timeout. Faça isso a cada engano, e use a nova espera também ao escolher quem seguir.
    points: 20
    scenario: slow.yaml
    runs: 2
    fixed: [longer.yaml, more.yaml]
    leader: highest
  - name: { en: one slow node makes no other slow, pt: um nó lento não torna os outros lentos }
    hint:
      en: Node 5 was cut off and wrongly suspected, and then node 3 crashes. Of node 3 nobody was wrong before, so wait for it as long as in the beginning. Suspected nodes get heartbeats too.
      pt: O nó 5 fica isolado e é tido como suspeito por engano; depois, o nó 3 cai. Como ninguém se enganou sobre o nó 3, a espera por ele continua sendo a inicial. Os nós sob suspeita também recebem batimentos.
    points: 10
    scenario: other.yaml
    runs: 2
    leader: highest
  - name: { en: some lost messages are no crash, pt: algumas mensagens perdidas não são uma queda }
    hint:
      en: Three heartbeats of node 5 in a row are lost. A node is suspected when it is silent for longer than setting.timeoutNanos(). At its start a node suspects nobody, so it follows no node but the highest.
      pt: Três batimentos seguidos do nó 5 se perdem. Um nó é suspeito quando fica em silêncio por mais de setting.timeoutNanos(). Ao iniciar, o nó não suspeita de ninguém e, por isso, só pode seguir o maior.
    points: 10
    scenario: lost.yaml
    runs: 2
    fixed: [begins.yaml]
    leader: highest
  - name: { en: two slow nodes and a crash, pt: dois nós lentos e uma queda }
    hint:
      en: Nodes 3 and 4 are paused in turn, and then node 7 crashes.
      pt: Os nós 3 e 4 são pausados alternadamente, e depois o nó 7 cai.
    points: 10
    scenario: seven.yaml
    runs: 2
    leader: highest
    hidden: true
