# 4 cannot send to 5, skips it, and is announced beside it
# For the other levels: --set cluster.algorithm=ring --set cluster.heartbeat=100ms --set cluster.safety=leased.
name: a one way cut hides the best from the list
seed: 1
until: 30s
cluster: { algorithm: list-ring, safety: classic, ids: [1, 2, 3, 4, 5], heartbeat: off, timeout: 500ms, lease: 500ms, down: [3], starters: [1, 3] }
network: { latency: 1ms }
faults:
  - { at: 4s, cut: 4->5, for: 16s }
  - { at: 5s, restart: 3 }
workload: { app: register, clients: 4, rate: 100/s, fencing: true }
expect:
  classic:
    leader-at: { 3s: 5 }
    holds-at: { 10s: [leads(4), leads(5)] }
  tokens:
    always: [one-leader-per-term, tokens-only-grow, no-stale-writes]
    eventually: { agreed-leader: 6s }
  leased:
    always: [one-leader-per-term, tokens-only-grow, one-leader-at-a-time, no-stale-writes]
    eventually: { agreed-leader: 6s }
