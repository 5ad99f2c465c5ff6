# Each arc skips what it cannot reach
# For the other levels: --set cluster.algorithm=ring --set cluster.safety=leased.
name: a cut ring closes into two
seed: 1
until: 30s
cluster: { algorithm: list-ring, safety: classic, ids: [1, 2, 3, 4, 5], heartbeat: 100ms, timeout: 500ms, lease: 500ms, starters: all }
network: { latency: 1ms }
faults:
  - { at: 3s, partition: [[1, 2], [3, 4, 5]], heal: 10s }
workload: { app: register, clients: 4, rate: 100/s, fencing: true }
expect:
  classic:
    holds-at: { 9s: [leads(2), leads(5)] }
  tokens:
    always: [one-leader-per-term, tokens-only-grow, no-stale-writes]
    eventually: { agreed-leader: 6s }
  leased:
    always: [one-leader-per-term, tokens-only-grow, one-leader-at-a-time, no-stale-writes]
    eventually: { agreed-leader: 6s }
