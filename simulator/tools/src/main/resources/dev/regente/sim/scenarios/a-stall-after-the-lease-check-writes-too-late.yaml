# Only fencing stops it; see it with --set workload.fencing=false
name: a stall after the lease check writes too late
seed: 1
until: 20s
cluster: { algorithm: bully, safety: leased, nodes: 3, heartbeat: 100ms, timeout: 500ms, lease: 500ms }
network: { latency: 1ms }
faults:
  - { at: 5s, pause: leader, for: 3s }
workload: { app: register, clients: 4, rate: 5000/s, fencing: true }
expect:
  classic:
    sometimes: [stale-write-accepted]
  tokens:
    always: [one-leader-per-term, tokens-only-grow, no-stale-writes]
    sometimes: [stale-write-refused]
    eventually: { agreed-leader: 6s }
  leased:
    always: [one-leader-per-term, tokens-only-grow, one-leader-at-a-time, no-stale-writes]
    sometimes: [stale-write-refused]
    eventually: { agreed-leader: 6s }
