name: the nodes that answer node 1 crash one after the other, and none has led
until: 20s
cluster: { nodes: 4, down: [3, 4], heartbeat: 100ms, timeout: 500ms, detector: perfect }
network: { latency: 10ms }
faults:
  - { at: 200ms, crash: 2 }
  # node 3 starts when node 1 asks again, answers, and crashes too
  - { when: sent(any 1->3), times: 2, restart: 3 }
  - { when: started(3), after: 200ms, crash: 3 }
expect:
  always: [not messages(any 400)]
  holds-at: { 19900ms: [leads(1)] }
