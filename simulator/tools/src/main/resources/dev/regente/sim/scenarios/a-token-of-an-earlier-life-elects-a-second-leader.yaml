# 3 crashes, 2 is elected, 3 returns and meets its old token
# For the other levels: --set cluster.algorithm=ring --set cluster.heartbeat=100ms --set cluster.safety=leased.
name: a token of an earlier life elects a second leader
seed: 1
until: 30s
cluster: { algorithm: chang-roberts, safety: classic, ids: [1, 2, 3], heartbeat: off, timeout: 500ms, lease: 500ms, starters: [2, 3] }
network: { latency: 1ms }
faults:
  - { match: ELECTION 2->3, nth: 1, do: drop }
  - { match: ELECTION 2->3, nth: 2, do: hold }
  - { when: sent(ELECTION 2->3), times: 2, crash: 3 }
  - { at: 5s, restart: 3 }
  - { at: 6s, release: ELECTION 2->3 }
workload: { app: register, clients: 4, rate: 100/s, fencing: true }
expect:
  classic:
    holds-at: { 4s: leads(2) }
    sometimes: [elected(3)]
  tokens:
    always: [one-leader-per-term, tokens-only-grow, no-stale-writes]
    eventually: { agreed-leader: 6s }
  leased:
    always: [one-leader-per-term, tokens-only-grow, one-leader-at-a-time, no-stale-writes]
    eventually: { agreed-leader: 6s }
