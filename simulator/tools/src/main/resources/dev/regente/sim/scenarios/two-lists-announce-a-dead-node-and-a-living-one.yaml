# One list passes 5 before it dies, the other one skips it
# For the other levels: --set cluster.algorithm=ring --set cluster.heartbeat=100ms --set cluster.safety=leased.
name: two lists announce a dead node and a living one
seed: 1
until: 30s
cluster: { algorithm: list-ring, safety: classic, ids: [1, 2, 3, 4, 5], heartbeat: off, timeout: 500ms, lease: 500ms, starters: [2, 4] }
network: { latency: 1ms }
faults:
  - { match: ELECTION 4->5, nth: 1, do: drop }
  - { when: sent(ELECTION 5->1), crash: 5 }
  - { at: 20s, restart: 5 }
workload: { app: register, clients: 4, rate: 100/s, fencing: true }
expect:
  classic:
    sometimes: [dead-leader-followed, received(COORDINATOR), disagree(3 5 4 4)]
  tokens:
    always: [one-leader-per-term, tokens-only-grow, no-stale-writes]
    eventually: { agreed-leader: 6s }
  leased:
    always: [one-leader-per-term, tokens-only-grow, one-leader-at-a-time, no-stale-writes]
    eventually: { agreed-leader: 6s }
