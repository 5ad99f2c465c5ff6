# The stop rule is "the first in the list is me"
# For the other levels: --set cluster.algorithm=ring --set cluster.heartbeat=100ms --set cluster.safety=leased.
name: a dead starter lets its list circle for ever
seed: 1
until: 30s
cluster: { algorithm: list-ring, safety: classic, ids: [1, 2, 3, 4, 5], heartbeat: off, timeout: 500ms, lease: 500ms, starters: [2] }
network: { latency: 1ms }
faults:
  - { when: sent(ELECTION 2->3), crash: 2 }
  - { at: 20s, restart: all }
workload: { app: register, clients: 4, rate: 100/s, fencing: true }
expect:
  classic:
    sometimes: [messages(ELECTION 60)]
    leader-at: { 10s: none, 19s: none }
  tokens:
    always: [one-leader-per-term, tokens-only-grow, no-stale-writes]
    eventually: { agreed-leader: 6s }
  leased:
    always: [one-leader-per-term, tokens-only-grow, one-leader-at-a-time, no-stale-writes]
    eventually: { agreed-leader: 6s }
