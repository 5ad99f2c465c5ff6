title: { en: "A ring with a list, and nodes that crash", pt: "Anel com lista, e nós que caem" }
kernel: Ring
ring: true
tests:
  - name: { en: five nodes follow the highest, pt: cinco nós seguem o maior }
    hint:
      en: All nodes start at once, and each list goes round by itself. The highest number in a complete list wins. The winner leads, and every other node follows it.
      pt: Todos os nós começam ao mesmo tempo, e cada lista dá a sua própria volta. Vence o maior número da lista completa. O vencedor assume a liderança, e todos os outros passam a segui-lo.
    points: 15
    runs: 6
    ids: random
    leader: highest
  - name: { en: "one list, and one announcement", pt: uma lista e um anúncio }
    hint:
      en: Only node 23 starts. Its list goes round once, in the order of the ring, and so does the announcement. With their acknowledgements that makes 20 messages. Does a node wait a whole timeout for an acknowledgement, and send nothing again once that has come?
      pt: Só o nó 23 começa. A lista dele dá uma volta, na ordem do anel, e o anúncio dá outra. Contando as confirmações, são 20 mensagens. O nó espera um timeout inteiro pela confirmação, e deixa de reenviar a mensagem quando ela chega?
    points: 15
    scenario: one.yaml
    fixed: [first.yaml, slow.yaml]
    runs: 3
    leader: highest
    messages: 20
  - name: { en: crashed nodes are skipped, pt: os nós que caíram são pulados }
    hint:
      en: Nodes 7 and 8 are down, one after the other, and nodes 2 and 5 start. Node 6 must try one node after the other, for the announcement too. It waits for two messages at once, so each needs its own timer.
      pt: Os nós 7 e 8, vizinhos no anel, estão fora do ar, e os nós 2 e 5 começam. O nó 6 precisa tentar um nó após o outro, inclusive ao repassar o anúncio. Como ele espera por duas confirmações ao mesmo tempo, cada mensagem precisa de um temporizador próprio.
    points: 20
    scenario: down.yaml
    runs: 3
    leader: highest
    messages: 56
  - name: { en: the leader crashes twice, pt: o líder cai duas vezes }
    hint:
      en: A node that learns of the crash of its leader starts an election, each time. The crash of another node is no reason for one.
      pt: Sempre que um nó fica sabendo da queda do seu líder, ele começa uma eleição. A queda de outro nó não é motivo para isso.
    points: 15
    scenario: crash.yaml
    runs: 3
    fixed: [follower.yaml]
    leader: highest
  - name: { en: the last node leads, pt: o último nó lidera }
    hint:
      en: All other nodes are down. A node cannot send a message to itself, so when it has tried all others, it handles the message as if it had come round.
      pt: Todos os outros nós estão fora do ar. Como um nó não pode enviar mensagens a si mesmo, depois de tentar todos os outros ele trata a mensagem como se ela tivesse completado a volta.
    points: 10
    scenario: last.yaml
    runs: 2
    leader: highest
  - name: { en: the starter crashes, pt: o nó que começou cai }
    hint:
      en: Node 2 starts, and crashes while its list or its announcement is under way. A message that waits to come back to node 2 goes round for ever. How can another node see that the message has been with it before?
      pt: O nó 2 começa a eleição e cai enquanto a lista ou o anúncio ainda circula. Se a mensagem só parar ao voltar ao nó 2, ela vai circular para sempre. Como outro nó pode perceber que ela já passou por ele?
    points: 10
    scenario: starter.yaml
    set: ["faults.0.at=30ms|130ms"]
    runs: 2
    leader: highest
  - name: { en: a node comes back, pt: um nó se recupera }
    hint:
      en: First a low node comes back, and then the highest. Each starts an election. Nodes that were skipped before must get messages again, and a leader follows the new winner.
      pt: Primeiro se recupera um nó de número baixo e, depois, o maior de todos. Cada um começa uma eleição. Os nós que foram pulados antes precisam voltar a receber mensagens, e o líder passa a seguir o novo vencedor.
    points: 10
    scenario: returns.yaml
    runs: 3
    leader: highest
  - name: { en: a node crashes while a message is on its way to it, pt: um nó cai com uma mensagem a caminho }
    hint:
      en: The next node ran when the list or the announcement was sent, and crashed before it arrived. Only the missing acknowledgement shows that the message must be sent again, after one timeout.
      pt: O nó seguinte estava ativo quando a lista ou o anúncio foi enviado, mas caiu antes de a mensagem chegar. Só a falta da confirmação, ao fim de um timeout, mostra que é preciso reenviá-la.
    points: 5
    scenario: underway.yaml
    set: ["faults.0.at=10ms|110ms"]
    runs: 2
    leader: highest
    hidden: true
