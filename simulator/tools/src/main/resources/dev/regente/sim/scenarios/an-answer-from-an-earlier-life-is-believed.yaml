# 4 crashes, is back at once, and an OK of its first life still counts
# For the other levels: --set cluster.heartbeat=100ms --set cluster.safety=tokens (or leased).
name: an answer from an earlier life is believed
seed: 1
until: 20s
cluster: { algorithm: bully, safety: classic, nodes: 5, heartbeat: off, timeout: 500ms, lease: 500ms, down: [5], starters: [3] }
network: { latency: 1ms }
faults:
  - { match: OK 4->3, nth: 1, do: hold }
  - { when: sent(OK 4->3), crash: 4, for: 100ms }
  - { when: started(4), times: 2, after: 100ms, release: OK 4->3 }
workload: { app: register, clients: 4, rate: 100/s, fencing: true }
expect:
  classic:
    sometimes: [received(OK 4->3)]
    always: [not elected(3)]
    eventually: { agreed-leader(4): 3s }
  tokens:
    always: [one-leader-per-term, tokens-only-grow, no-stale-writes]
    eventually: { agreed-leader: 6s }
  leased:
    always: [one-leader-per-term, tokens-only-grow, one-leader-at-a-time, no-stale-writes]
    eventually: { agreed-leader: 6s }
