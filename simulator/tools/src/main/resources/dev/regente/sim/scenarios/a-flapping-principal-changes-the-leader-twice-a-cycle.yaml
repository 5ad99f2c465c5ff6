# Up 4 s, down 1 s, for half a minute
name: a flapping principal changes the leader twice a cycle
seed: 1
until: 50s
cluster: { algorithm: bully, safety: classic, nodes: 5, heartbeat: 100ms, timeout: 500ms, lease: 500ms }
network: { latency: 1ms }
faults:
  - { at: 5s, flap: 5, up: 4s, down: 1s, for: 30s }
workload: { app: register, clients: 4, rate: 100/s, fencing: true }
expect:
  classic:
    sometimes: [leader-changes(12)]
    eventually: { agreed-leader(5): 3s }
  tokens:
    always: [one-leader-per-term, tokens-only-grow, no-stale-writes, not leader-changes(6)]
    eventually: { agreed-leader: 6s }
  leased:
    always: [one-leader-per-term, tokens-only-grow, one-leader-at-a-time, no-stale-writes, not leader-changes(6)]
    eventually: { agreed-leader: 6s }
