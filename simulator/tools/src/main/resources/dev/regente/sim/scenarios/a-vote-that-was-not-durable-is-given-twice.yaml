# A voter forgets its promise and helps a second node to the same term
name: a vote that was not durable is given twice
seed: 1
until: 20s
cluster: { algorithm: bully, safety: tokens, nodes: 3, heartbeat: 100ms, timeout: 500ms, lease: 500ms, without: [known-identity, mute-when-new] }
network: { latency: 1ms }
faults:
  - { at: 0s, cut: 2--3 }
  - { match: VOTE 3->1, do: hold }
  - { when: received(ACK 1->2), crash: 1, silent: true }
  - { when: crashed(1), wipe: 1 }
  - { when: crashed(1), cut: 1--2 }
  - { when: crashed(1), after: 2ms, restart: 1 }
  - { when: started(1), times: 2, after: 20ms, release: VOTE 3->1 }
workload: { app: register, clients: 4, rate: 100/s, fencing: true }
expect:
  tokens:
    sometimes: [not one-leader-per-term]
