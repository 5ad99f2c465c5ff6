title: { en: Bully, and nodes that crash, pt: Bully e nós que caem }
kernel: Bully
follows: leader
tests:
  - name: { en: all start, pt: todos começam }
    hint:
      en: Each node asks all higher ones. The highest knows at once that nobody is above it, and tells all others. When it leads, nobody asks any more.
      pt: Cada nó consulta todos os nós de número maior. O maior deles sabe de imediato que não há ninguém acima, e se anuncia aos demais. Depois que ele assume, as consultas cessam.
    points: 10
    runs: 5
    leader: highest
  - name: { en: the lowest starts, pt: o menor começa }
    hint:
      en: Only node 1 starts an election. Who else must start one, when node 1 asks?
      pt: Só o nó 1 inicia uma eleição. Quais outros nós devem iniciar a sua ao serem consultados por ele?
    points: 15
    scenario: lowest.yaml
    runs: 5
    leader: highest
  - name: { en: the highest is down, pt: o maior está fora do ar }
    hint:
      en: Nobody above 4 answers, so 4 leads. Nodes 1 to 3 get an answer, which takes up to 300 ms, and never lead. A node that has an answer waits, and does not ask again. One run has other times and other numbers. Only a timer wakes a node that gets no message (host.startTimer). All times are nanoseconds.
      pt: Como nenhum nó acima do 4 responde, o nó 4 assume a liderança. Os nós 1 a 3 recebem uma resposta, que leva até 300 ms, e nunca lideram. Quem já recebeu uma resposta fica esperando, sem repetir a consulta. Em uma das execuções, os tempos e os números dos nós são outros. Se nenhuma mensagem chega, só um temporizador (host.startTimer) faz o nó agir. Todos os tempos são dados em nanossegundos.
    points: 15
    scenario: down.yaml
    runs: 5
    fixed: [times.yaml]
    leader: highest
    messages: 60
  - name: { en: the leader crashes, pt: o líder cai }
    hint:
      en: Every node is told by linkDown when another one crashed. Who starts an election then? And when the next leader crashes?
      pt: Quando um nó cai, os outros são avisados por linkDown. Quem deve iniciar a eleição nesse caso? E se o novo líder também cair?
    points: 15
    scenario: crash.yaml
    runs: 5
    fixed: [twice.yaml]
    leader: highest
  - name: { en: the node that answered crashes, pt: o nó que respondeu cai }
    hint:
      en: Node 4 answers "I take over", and crashes before it leads. The others must not wait for ever, and node 3 leads, not 1 or 2. That may happen twice. Only a timer wakes a node that gets no message (host.startTimer). All times are nanoseconds.
      pt: O nó 4 responde "eu assumo" e cai antes de liderar. Os outros não podem esperar para sempre, e quem deve liderar é o nó 3, e não o 1 nem o 2. Isso pode acontecer duas vezes. Se nenhuma mensagem chega, só um temporizador (host.startTimer) faz o nó agir. Todos os tempos são dados em nanossegundos.
    points: 15
    scenario: answered.yaml
    runs: 5
    fixed: [waits.yaml]
    leader: highest
  - name: { en: the highest returns, pt: o maior volta }
    hint:
      en: A node that starts again is told to start an election, and takes the lead back. Does the old leader follow it? In every second run, node 5 starts while node 4 waits for its answer; then node 4 must stop waiting.
      pt: Ao voltar, o nó recebe a ordem de iniciar uma eleição e retoma a liderança. O líder anterior passa a segui-lo? Em metade das execuções, o nó 5 volta enquanto o nó 4 espera a resposta dele; nesse caso, o nó 4 deve parar de esperar.
    points: 10
    scenario: [returns.yaml, joins.yaml]
    runs: 10
    leader: highest
  - name: { en: a lower node returns, pt: um nó menor volta }
    hint:
      en: Node 3 returns and asks 4 and 5. How does it learn that 5 leads? Node 5 has won an election before; may it start another one?
      pt: O nó 3 volta e consulta os nós 4 e 5. Como ele fica sabendo que o nó 5 é o líder? O nó 5, que já venceu uma eleição, pode iniciar outra?
    points: 10
    scenario: lower.yaml
    runs: 5
    leader: highest
  - name: { en: two winners, pt: dois vencedores }
    hint:
      en: Node 4 wins, and node 5 returns before it gets the message of node 4. Both say that they lead. Who follows whom?
      pt: O nó 4 vence, e o nó 5 volta antes de receber a mensagem do nó 4. Os dois dizem que lideram. Quem segue quem?
    points: 5
    scenario: winners.yaml
    runs: 5
    leader: highest
  - name: { en: seven nodes and two crashes, pt: sete nós e duas quedas }
    hint:
      en: Node 7 leads and crashes. Node 6 crashes too, before it has won.
      pt: O nó 7 lidera e cai. O nó 6 cai também, antes de vencer.
    points: 5
    scenario: crashes.yaml
    runs: 5
    leader: highest
    hidden: true
