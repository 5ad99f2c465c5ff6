# No pre-vote, so that the term of a node that was cut off counts (raft-like; not bully)
# For the other levels: --set cluster.algorithm=bully --set cluster.safety=leased --set cluster.heartbeat=30ms.
name: a rejoining node deposes a healthy leader
seed: 1
until: 20s
cluster: { algorithm: raft-like, safety: classic, nodes: 5, heartbeat: 50ms, timeout: 150ms }
network: { latency: 1ms }
faults:
  - { at: 5s, cut: 1--any, for: 5s }
workload: { app: register, clients: 4, rate: 100/s, fencing: true }
expect:
  classic:
    sometimes: [revoked]
  tokens:
    always: [one-leader-per-term, tokens-only-grow, not leader-changes(2)]
  leased:
    always: [one-leader-per-term, tokens-only-grow, one-leader-at-a-time, not leader-changes(2)]
