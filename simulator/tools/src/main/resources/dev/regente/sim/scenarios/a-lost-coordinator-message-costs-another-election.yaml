# COORDINATOR to node 2 is lost, and 2 elects again: (n-2)^2 + n-2 messages more
# For the other levels: --set cluster.heartbeat=100ms --set cluster.safety=tokens (or leased).
name: a lost coordinator message costs another election
seed: 1
until: 20s
cluster: { algorithm: bully, safety: classic, nodes: 5, heartbeat: off, timeout: 500ms, lease: 500ms, down: [5], starters: [2] }
network: { latency: 1ms }
faults:
  - { match: COORDINATOR 4->2, nth: 1, do: drop }
workload: { app: register, clients: 4, rate: 100/s, fencing: true }
expect:
  classic:
    sometimes: [messages(ELECTION 12), messages(OK 6), messages(COORDINATOR 6)]
    always: [not messages(ELECTION 13), not messages(OK 7), not messages(COORDINATOR 7)]
    holds-at: { 900ms: [follows(1 4), leaderless(2)], 5s: follows(2 4) }
  tokens:
    always: [one-leader-per-term, tokens-only-grow, no-stale-writes]
    eventually: { agreed-leader: 6s }
  leased:
    always: [one-leader-per-term, tokens-only-grow, one-leader-at-a-time, no-stale-writes]
    eventually: { agreed-leader: 6s }
