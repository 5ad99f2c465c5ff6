title: { en: A replicated log, pt: Um log replicado }
kernel: Log
follows: leader
tests:
  - name: { en: all nodes record each sale once, pt: todos os nós registram cada venda uma vez }
    hint:
      en: The leader appends a sale and sends it; the followers store it and answer. How do they learn that it is committed? Clients send each sale more than once. Two of three nodes are enough, even if an answer is lost. A new leader must know the sales that are in its log already.
      pt: O líder acrescenta a venda ao log e a envia aos seguidores, que a gravam e respondem. Como eles ficam sabendo que ela foi confirmada? Os clientes enviam cada venda mais de uma vez. Dois de três nós bastam, mesmo que uma resposta se perca. Um novo líder deve conhecer as vendas que já estão no seu log.
    points: 15
    scenario: [scenario.yaml, minority.yaml]
    runs: 6
    fixed:
      - { scenario: inherited.yaml, sales: [500ms, 1500ms] }
    sales: [1200ms, 1201ms, 1500ms, 2s]
  - name: { en: a majority has it on disk, pt: a venda está no disco da maioria }
    hint:
      en: A follower answers only for what is on its disk, and the leader counts itself only for what is on its own. Two of four nodes are no majority.
      pt: O seguidor só confirma o que já gravou em disco, e o líder só entra na contagem depois de gravar também. Dois nós em quatro não formam maioria.
    points: 15
    scenario: disk.yaml
    runs: 3
    sales: [500ms, 620ms, 1700ms, 2600ms]
  - name: { en: sales survive a restart, pt: as vendas sobrevivem a um reinício }
    hint:
      en: Node 3 lacks entries that the new leader expects. Later all nodes restart, and no new sale comes. Which entry lets the new leader commit the old ones? A follower may lack all entries, even the first.
      pt: Faltam ao nó 3 entradas que o novo líder espera. Depois todos os nós reiniciam, e não chega nenhuma venda nova. Qual entrada permite ao novo líder confirmar as antigas? A um seguidor podem faltar todas as entradas, até a primeira.
    points: 15
    scenario: restart.yaml
    runs: 4
    fixed:
      - { scenario: empty.yaml, sales: [300ms, 400ms, 500ms] }
    sales: [200ms, 600ms, 800ms, 3s]
  - name: { en: entries of an old leader are replaced, pt: as entradas de um líder antigo são substituídas }
    hint:
      en: Nodes 1 and 2 have sales that were never committed, where the new leader has others. A follower compares terms, drops what conflicts, and commits and acknowledges only what it has compared in this term. A sale whose entry was replaced is accepted again.
      pt: Os nós 1 e 2 têm vendas nunca confirmadas em posições nas quais o novo líder tem outras. O seguidor compara os mandatos, descarta as entradas em conflito e só confirma as que comparou neste mandato, inclusive ao responder ao líder. Uma venda cuja entrada foi substituída é aceita de novo.
    points: 15
    scenario: split.yaml
    runs: 3
    fixed:
      - { scenario: retry.yaml, sales: [850ms] }
      - { scenario: tail.yaml, sales: [320ms to 1, 330ms to 1, 340ms to 1, 350ms to 1, 900ms to 3, 4s] }
      - { scenario: tail.yaml, sales: [320ms to 1, 330ms to 1, 340ms to 1, 350ms to 1, 700ms to 3, 4s] }
      - { scenario: matched.yaml, sales: [320ms to 1, 330ms to 1, 340ms to 1, 350ms to 1, 1220ms to 3] }
    sales: [400ms, 900ms to 1, 950ms to 1, 1s to 1, 1050ms to 1, 1100ms to 1, 1200ms to 3, 1300ms to 3, 2600ms]
  - name: { en: lost and doubled messages, pt: mensagens perdidas e duplicadas }
    hint:
      en: What is lost must be sent again, and an answer that comes twice counts once.
      pt: As mensagens perdidas devem ser reenviadas, e uma resposta duplicada conta uma só vez.
    points: 5
    scenario: network.yaml
    runs: 8
    sales: [1500ms, 1510ms, 1520ms, 1550ms, 1600ms, 2500ms, 2510ms, 2520ms, 2550ms, 2600ms]
  - name: { en: an entry of an old term, pt: uma entrada de um mandato antigo }
    hint:
      en: Node 1 brings its entry of term 1 to a majority in term 3. Node 3, with an entry of term 2, can still win and replace it, unless a majority also has an entry of term 3. Count disks only for entries of your own term.
      pt: No mandato 3, o nó 1 leva sua entrada do mandato 1 a uma maioria. O nó 3, com uma entrada do mandato 2, ainda pode vencer e substituí-la, a menos que uma maioria tenha também uma entrada do mandato 3. O líder só deve contar as cópias das entradas do seu próprio mandato.
    points: 5
    scenario: old.yaml
    runs: 2
    fixed:
      - { scenario: counted.yaml, set: [faults.1.times=3], sales: [320ms to 1, 3s] }
      - { scenario: counted.yaml, set: [faults.1.times=4], sales: [320ms to 1, 3s] }
      - { scenario: counted.yaml, set: [faults.1.times=5], sales: [320ms to 1, 3s] }
      - { scenario: counted.yaml, set: [faults.1.times=6], sales: [320ms to 1, 3s] }
    sales: [320ms to 1, 450ms to 3, 4s]
  - name: { en: every order of events, pt: todas as ordens de eventos }
    hint:
      en: The search saves and restores your nodes, so fields() must list every field that changes. It prints the shortest steps that break a rule.
      pt: A busca salva e restaura os nós; por isso fields() deve listar todo campo que muda. Ela mostra a menor sequência de passos que viola uma regra.
    points: 10
    search: { states: 20000, values: 2, timers: 1 }
  - name: { en: random faults, pt: falhas aleatórias }
    hint:
      en: Leaders crash or are cut off at random moments. What does a node still believe from an earlier term? Answers of an earlier term do not count.
      pt: Os líderes caem ou ficam isolados em momentos aleatórios. Quais informações de um mandato anterior o nó ainda está usando? Respostas de um mandato anterior não contam.
    points: 10
    scenario: faults.yaml
    runs: 15
    fixed:
      - { scenario: again.yaml, sales: [320ms to 1, 330ms to 1, 340ms to 1, 1800ms to 1, 3s] }
    sales: [1s, 1400ms, 1800ms, 2200ms, 2600ms, 3s, 3400ms, 3800ms, 4200ms, 4600ms, 5s, 5400ms]
  - name: { en: a late Append, pt: um Append atrasado }
    hint:
      en: Node 2 has answered for two sales. Then it gets an older Append with only the first one. Does the second conflict with anything?
      pt: O nó 2 confirmou o recebimento de duas vendas. Depois recebe um Append mais antigo, só com a primeira. A segunda conflita com alguma coisa?
    points: 5
    scenario: late.yaml
    runs: 2
    sales: [500ms to 1, 520ms to 1, 2s]
  - name: { en: five nodes and random faults, pt: cinco nós e falhas aleatórias }
    hint:
      en: Random faults, with five nodes. Which answers does the leader count, and in which term were they given?
      pt: Falhas aleatórias, com cinco nós. Quais respostas o líder conta, e em qual mandato elas foram dadas?
    points: 5
    scenario: five.yaml
    runs: 6
    fixed:
      - { scenario: again.yaml, sales: [320ms to 1, 330ms to 1, 340ms to 1, 1800ms to 1, 3s] }
    sales: [1s, 1400ms, 1800ms, 2200ms, 2600ms, 3s, 3400ms, 3800ms, 4200ms, 4600ms, 5s, 5400ms]
    hidden: true
