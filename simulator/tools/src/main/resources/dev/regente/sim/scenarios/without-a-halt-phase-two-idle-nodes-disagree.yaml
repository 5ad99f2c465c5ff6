# The old leader returns while the new one announces itself
name: without a halt phase two idle nodes disagree
seed: 1
until: 20s
cluster: { algorithm: bully, safety: classic, nodes: 5, heartbeat: 100ms, timeout: 500ms, lease: 500ms }
network: { latency: 1ms }
faults:
  - { at: 3s, crash: 5, silent: true }
  - { match: COORDINATOR 4->2, do: hold }
  - { match: COORDINATOR 5->3, do: hold }
  - { when: elected(5), times: 2, clog: 5->3, for: 800ms }
  - { when: elected(4), after: 20ms, restart: 5 }
  - { at: 8s, release: COORDINATOR 4->2 }
  - { at: 8s, release: COORDINATOR 5->3 }
workload: { app: register, clients: 4, rate: 100/s, fencing: true }
expect:
  classic:
    sometimes: [disagree(2 5 3 4)]
    eventually: { agreed-leader(5): 3s }
  tokens:
    always: [one-leader-per-term, tokens-only-grow, no-stale-writes]
    eventually: { agreed-leader: 6s }
  leased:
    always: [one-leader-per-term, tokens-only-grow, one-leader-at-a-time, no-stale-writes]
    eventually: { agreed-leader: 6s }
