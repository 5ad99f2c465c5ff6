# Every fsync takes three seconds longer; a follower that restarts waits for its disk, but the leader's heartbeats do not
name: a slow disk is no dead leader
seed: 1
until: 30s
cluster: { algorithm: bully, safety: leased, nodes: 5, heartbeat: 100ms, timeout: 500ms, lease: 500ms }
network: { latency: 1ms }
faults:
  - { at: 3s, slow-disk: all, by: 3s, for: 12s }
  - { at: 4s, crash: 1, for: 1s }
workload: { app: register, clients: 4, rate: 100/s, fencing: true }
expect:
  always: [one-leader-at-a-time, one-leader-per-term, no-stale-writes, not leader-changes(2)]
  eventually: { agreed-leader: 4s }
