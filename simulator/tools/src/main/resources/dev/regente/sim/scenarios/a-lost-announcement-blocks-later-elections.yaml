# 2 misses ELECTED, stays a participant, and swallows the next token
# For the other levels: --set cluster.algorithm=ring --set cluster.heartbeat=100ms --set cluster.safety=leased.
name: a lost announcement blocks later elections
seed: 1
until: 30s
cluster: { algorithm: chang-roberts, safety: classic, ids: [1, 2, 3, 4], heartbeat: off, timeout: 500ms, lease: 500ms, down: [1], starters: [1, 4] }
network: { latency: 1ms }
faults:
  - { match: ELECTED 4->2, do: drop }
  - { at: 5s, crash: 4 }
  - { at: 6s, restart: 1 }
  - { at: 20s, restart: 4 }
workload: { app: register, clients: 4, rate: 100/s, fencing: true }
expect:
  classic:
    leader-at: { 4s: 4, 10s: none, 19s: none }
    sometimes: [received(ELECTION 1->2)]
  tokens:
    always: [one-leader-per-term, tokens-only-grow, no-stale-writes]
    eventually: { agreed-leader: 6s }
  leased:
    always: [one-leader-per-term, tokens-only-grow, one-leader-at-a-time, no-stale-writes]
    eventually: { agreed-leader: 6s }
