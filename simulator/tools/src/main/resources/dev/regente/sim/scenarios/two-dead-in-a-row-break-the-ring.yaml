# A successor list of length one; two neighbours crash
# For the other levels: --set cluster.algorithm=ring --set cluster.without=[] --set cluster.heartbeat=100ms --set cluster.safety=leased.
name: two dead in a row break the ring
seed: 1
until: 30s
cluster: { algorithm: chang-roberts, safety: classic, ids: [1, 2, 3, 4, 5], heartbeat: off, timeout: 500ms, lease: 500ms, starters: [1], without: [successor-list] }
network: { latency: 1ms }
faults:
  - { at: 0s, crash: [3, 4] }
  - { at: 20s, restart: all }
workload: { app: register, clients: 4, rate: 100/s, fencing: true }
expect:
  classic:
    sometimes: [explained(ring-broken)]
    leader-at: { 10s: none, 19s: none }
  tokens:
    always: [one-leader-per-term, tokens-only-grow, no-stale-writes]
    eventually: { agreed-leader: 6s }
  leased:
    always: [one-leader-per-term, tokens-only-grow, one-leader-at-a-time, no-stale-writes]
    eventually: { agreed-leader: 6s }
