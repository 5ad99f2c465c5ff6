# An empty disk with the same id announces itself while 4 does
name: a replacement takes the id of the dead leader
seed: 1
until: 20s
cluster: { algorithm: bully, safety: classic, nodes: 5, heartbeat: 100ms, timeout: 500ms, lease: 500ms }
network: { latency: 1ms }
faults:
  - { at: 3s, crash: 5, silent: true }
  - { at: 3200ms, wipe: 5 }
  - { when: elected(4), after: 1ms, restart: 5 }
  - { match: COORDINATOR 4->1, do: hold }
  - { match: COORDINATOR 5->2, do: hold }
  - { when: elected(5), times: 2, clog: 5->2, for: 800ms }
  - { at: 8s, release: COORDINATOR 4->1 }
  - { at: 8s, release: COORDINATOR 5->2 }
workload: { app: register, clients: 4, rate: 100/s, fencing: true }
expect:
  classic:
    sometimes: [disagree(1 5 2 4)]
    eventually: { agreed-leader(5): 3s }
  tokens:
    always: [one-leader-per-term, tokens-only-grow, no-stale-writes]
    eventually: { agreed-leader: 6s }
  leased:
    always: [one-leader-per-term, tokens-only-grow, one-leader-at-a-time, no-stale-writes]
    eventually: { agreed-leader: 6s }
