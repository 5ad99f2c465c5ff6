title: { en: A partition, and why two nodes lead, pt: Uma partição, e por que dois nós lideram }
kernel: Partition
follows: heard
tests:
  - name: { en: all follow the highest, pt: todos seguem o maior }
    hint:
      en: All nodes send a heartbeat to all others every setting.heartbeatNanos(), no more and no less. After a timeout, node 5 leads. One run has other times and other numbers. All times are nanoseconds.
      pt: Cada nó envia um batimento a todos os outros a cada setting.heartbeatNanos(), nem mais nem menos. Depois de um timeout, o nó 5 lidera. Em uma das execuções, os tempos e os números dos nós são outros. Todos os tempos são dados em nanossegundos.
    points: 15
    runs: 2
    fixed: [times.yaml]
    leader: highest
  - name: { en: listen before you lead, pt: escute antes de liderar }
    hint:
      en: The first heartbeats of node 5 are lost, and node 1 starts again later. A node that has just started has heard nobody yet; it listens for one timeout before it leads. So does the highest node, at each start, and it sends heartbeats meanwhile.
      pt: Os primeiros batimentos do nó 5 se perdem, e o nó 1 reinicia mais tarde. Um nó recém-iniciado ainda não sabe quem está ativo, por isso espera um timeout antes de liderar. Isso vale também para o maior nó, sempre que ele inicia; durante a espera, ele já envia batimentos.
    points: 15
    scenario: starts.yaml
    runs: 2
    fixed: [listens.yaml]
    leader: highest
  - name: { en: the leader crashes, pt: o líder cai }
    hint:
      en: Nobody tells a node that another one crashed. What does it no longer hear, and after which time? A node that never starts has never been heard.
      pt: Ninguém avisa um nó de que outro caiu. Quais mensagens deixam de chegar, e quanto tempo ele deve esperar por elas? Lembre que um nó pode nem chegar a iniciar.
    points: 15
    scenario: crash.yaml
    runs: 2
    fixed: [absent.yaml]
    leader: highest
  - name: { en: each side has a leader, pt: cada lado tem um líder }
    hint:
      en: "{1, 2} and {3, 4, 5} do not hear each other. To each side the others look as if they had crashed."
      pt: "{1, 2} e {3, 4, 5} não se comunicam. Para cada lado, os outros parecem ter caído."
    points: 15
    scenario: split.yaml
    runs: 2
    leader: highest
  - name: { en: a node that hears nobody, pt: um nó que não ouve ninguém }
    hint:
      en: No message reaches node 1 any more. When does it look whom it has heard, if not when a message arrives? In another run it hears nobody from the start, and later only node 2.
      pt: Nenhuma mensagem chega mais ao nó 1. Se nada chega, em que momento ele verifica quem ainda está ativo? Em outra execução, ele começa sem receber nada e, mais tarde, só recebe mensagens do nó 2.
    points: 15
    scenario: alone.yaml
    runs: 2
    fixed: [deaf.yaml]
    leader: highest
  - name: { en: some lost messages change nothing, pt: algumas mensagens perdidas não mudam nada }
    hint:
      en: Three heartbeats of node 5 in a row are lost. How many fit into a timeout?
      pt: Três batimentos seguidos do nó 5 se perdem. Quantos cabem em um timeout?
    points: 15
    scenario: lost.yaml
    runs: 2
    leader: highest
  - name: { en: three sides, pt: três lados }
    hint:
      en: "{1, 2}, {3, 4} and {5, 6, 7} do not hear each other. Each side has a leader, until the network heals."
      pt: "{1, 2}, {3, 4} e {5, 6, 7} não se comunicam. Cada lado tem um líder, até a rede voltar."
    points: 10
    scenario: three.yaml
    runs: 2
    leader: highest
    hidden: true
