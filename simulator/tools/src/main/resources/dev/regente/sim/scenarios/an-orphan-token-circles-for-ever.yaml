# The starter dies, and nobody takes its token out of the ring
# For the other levels: --set cluster.algorithm=ring --set cluster.heartbeat=100ms --set cluster.safety=leased.
name: an orphan token circles for ever
seed: 1
until: 30s
cluster: { algorithm: chang-roberts, safety: classic, ids: [3, 1, 2], heartbeat: off, timeout: 500ms, lease: 500ms, starters: [3] }
network: { latency: 1ms }
faults:
  - { when: sent(ELECTION 1->2), crash: 3 }
  - { at: 20s, restart: all }
workload: { app: register, clients: 4, rate: 100/s, fencing: true }
expect:
  classic:
    sometimes: [messages(ELECTION 40)]
    leader-at: { 2s: none, 19s: none }
  tokens:
    always: [one-leader-per-term, tokens-only-grow, no-stale-writes]
    eventually: { agreed-leader: 6s }
  leased:
    always: [one-leader-per-term, tokens-only-grow, one-leader-at-a-time, no-stale-writes]
    eventually: { agreed-leader: 6s }
