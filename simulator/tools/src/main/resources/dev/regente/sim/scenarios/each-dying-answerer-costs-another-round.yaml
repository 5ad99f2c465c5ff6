# 4 answers OK and dies, then 3 does
name: each dying answerer costs another round
seed: 1
until: 30s
cluster: { algorithm: bully, safety: classic, nodes: 5, heartbeat: 100ms, timeout: 500ms, lease: 500ms }
network: { latency: 1ms }
faults:
  - { at: 3s, crash: 5, silent: true }
  - { when: sent(OK 4->1), crash: 4, silent: true }
  - { when: sent(OK 3->1), crash: 3, silent: true }
  - { at: 15s, restart: all }
workload: { app: register, clients: 4, rate: 100/s, fencing: true }
expect:
  classic:
    leader-at: { 4s: none, 10s: 2 }
    eventually: { agreed-leader(5): 3s }
  tokens:
    always: [one-leader-per-term, tokens-only-grow, no-stale-writes]
    eventually: { agreed-leader: 6s }
  leased:
    always: [one-leader-per-term, tokens-only-grow, one-leader-at-a-time, no-stale-writes]
    eventually: { agreed-leader: 6s }
