title: { en: A ring elects a leader, pt: Um anel elege um líder }
kernel: Ring
# a node knows only its own number and the next node
knows: successor
follows: winner
tests:
  - name: { en: three nodes follow the highest, pt: três nós seguem o maior }
    hint:
      en: If nodes do not agree, does the winner tell the others, and also publish LeaderChanged for itself? If two nodes win, or one wins twice, a node passes smaller numbers on, or sends its own more than once.
      pt: Se os nós discordam, verifique se o vencedor avisa os outros e se também publica LeaderChanged para si mesmo. Se dois nós vencem, ou se um vence duas vezes, algum nó está repassando números menores ou enviando o seu mais de uma vez.
    points: 20
    set: [cluster.nodes=3]
    runs: 10
    ids: random
    leader: highest
  - name: { en: nine nodes follow the highest, pt: nove nós seguem o maior }
    hint:
      en: Several nodes start at once. What does a node do with a number that is smaller than its own? The winner, too, publishes LeaderChanged.
      pt: Vários nós começam ao mesmo tempo. O que um nó faz com um número menor que o seu? O vencedor também publica LeaderChanged.
    points: 20
    set: [cluster.nodes=9]
    runs: 20
    ids: random
    leader: highest
  - name: { en: one node starts, pt: um nó começa }
    hint:
      en: Only node 8 starts. The others must take part when the first message reaches them, each with its own number. If there are hundreds of messages, who stops the one about the winner when it has gone around? If there are too few, who tells the others that 47 has won?
      pt: Só o nó 8 começa. Os outros devem participar quando a primeira mensagem chega até eles, cada um com seu próprio número. Se houve centenas de mensagens, quem deveria reter o anúncio do vencedor depois de uma volta? Se houve poucas, quem deveria avisar os outros de que o nó 47 venceu?
    points: 20
    scenario: one.yaml
    runs: 3
    leader: highest
    messages: 13
  - name: { en: "a node alone leads, and one of three", pt: "um nó sozinho lidera, e um de três" }
    hint:
      en: On a ring of one, the next node is the node itself, and nobody sends a message to itself. It leads at once, and publishes LeaderChanged, as every winner does.
      pt: Em um anel de um nó, o nó seguinte é ele mesmo, e ninguém envia mensagens a si mesmo. Ele assume a liderança de imediato e publica LeaderChanged, como todo vencedor.
    points: 10
    set: [cluster.nodes=1|3]
    runs: 4
    ids: random
    leader: highest
  - name: { en: no more messages than needed, pt: só as mensagens necessárias }
    hint:
      en: In the worst order each number travels as far as it can, n (n + 1) / 2 messages, and n more tell who won. What does a node do with a smaller number when it has sent its own? And who stops the message about the winner?
      pt: "Na pior ordem, cada número percorre a maior distância possível: são n (n + 1) / 2 mensagens, mais n para anunciar o vencedor. O que um nó faz com um número menor depois de já ter enviado o seu? E quem retém o anúncio do vencedor?"
    points: 20
    scenario: worst.yaml
    runs: 3
    leader: highest
    messages: 20
  - name: { en: two of seven nodes start, pt: dois de sete nós começam }
    hint:
      en: Nodes 6 and 11 start, and neither is the highest. Each node sends its own number at most once, and the message about the winner goes around once.
      pt: Os nós 6 e 11 começam, e nenhum é o maior. Cada nó envia o próprio número no máximo uma vez, e o anúncio do vencedor dá uma só volta.
    points: 10
    scenario: two.yaml
    runs: 3
    leader: highest
    messages: 24
    hidden: true
