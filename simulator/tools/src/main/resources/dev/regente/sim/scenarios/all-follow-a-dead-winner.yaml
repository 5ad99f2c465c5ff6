# The winner dies while it announces itself
# For the other levels: --set cluster.algorithm=ring --set cluster.heartbeat=100ms --set cluster.safety=leased.
name: all follow a dead winner
seed: 1
until: 30s
cluster: { algorithm: chang-roberts, safety: classic, ids: [1, 2, 3, 4, 5], heartbeat: off, timeout: 500ms, lease: 500ms, starters: all }
network: { latency: 1ms }
faults:
  - { when: elected(5), crash: 5 }
  - { at: 20s, restart: 5 }
workload: { app: register, clients: 4, rate: 100/s, fencing: true }
expect:
  classic:
    holds-at: { 10s: [follows(1 5), follows(4 5), no-leader, dead-leader-followed] }
  tokens:
    always: [one-leader-per-term, tokens-only-grow, no-stale-writes]
    eventually: { agreed-leader: 6s }
  leased:
    always: [one-leader-per-term, tokens-only-grow, one-leader-at-a-time, no-stale-writes]
    eventually: { agreed-leader: 6s }
