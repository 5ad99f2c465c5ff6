# Two senders, so that order on each link does not help
# For the other levels: --set cluster.heartbeat=100ms --set cluster.safety=tokens (or leased).
name: a stale coordinator message turns one node back
seed: 1
until: 20s
cluster: { algorithm: bully, safety: classic, nodes: 5, heartbeat: off, timeout: 500ms, lease: 500ms, starters: [3] }
network: { latency: 1ms }
faults:
  - { at: 0s, crash: [4, 5] }
  - { match: COORDINATOR 3->1, nth: 1, do: hold }
  - { at: 2s, restart: 4 }
  - { at: 5s, release: COORDINATOR 3->1 }
workload: { app: register, clients: 4, rate: 100/s, fencing: true }
expect:
  classic:
    holds-at: { 4s: follows(1 4), 15s: [follows(1 3), follows(2 4), follows(3 4), leads(4)] }
  tokens:
    always: [one-leader-per-term, tokens-only-grow, no-stale-writes]
    eventually: { agreed-leader: 6s }
  leased:
    always: [one-leader-per-term, tokens-only-grow, one-leader-at-a-time, no-stale-writes]
    eventually: { agreed-leader: 6s }
