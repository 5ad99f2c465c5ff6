# All links are cut but those of node 1; the leader was 5
name: only the hub can reach a majority
seed: 1
until: 30s
cluster: { algorithm: bully, safety: classic, nodes: 5, heartbeat: 100ms, timeout: 500ms, lease: 500ms }
network: { latency: 1ms }
faults:
  - { at: 5s, cut: 2--3, for: 10s }
  - { at: 5s, cut: 2--4, for: 10s }
  - { at: 5s, cut: 2--5, for: 10s }
  - { at: 5s, cut: 3--4, for: 10s }
  - { at: 5s, cut: 3--5, for: 10s }
  - { at: 5s, cut: 4--5, for: 10s }
workload: { app: register, clients: 4, rate: 100/s, fencing: true }
expect:
  classic:
    sometimes: [two-self-styled-leaders]
    eventually: { agreed-leader(5): 3s }
  tokens:
    always: [one-leader-per-term, tokens-only-grow, no-stale-writes]
    sometimes: [elected(1)]
    eventually: { agreed-leader: 6s }
  leased:
    always: [one-leader-per-term, tokens-only-grow, one-leader-at-a-time, no-stale-writes]
    sometimes: [elected(1)]
    eventually: { agreed-leader: 6s }
