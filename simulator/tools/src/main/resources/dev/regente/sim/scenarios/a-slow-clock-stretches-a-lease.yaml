# The leader's clock runs half as fast as it may, and two leases overlap
name: a slow clock stretches a lease
seed: 1
until: 20s
cluster: { algorithm: bully, safety: leased, nodes: 3, heartbeat: 100ms, timeout: 500ms, lease: 1s }
network: { latency: 1ms }
faults:
  - { at: 1s, drift-clock: 3, by: -50% }
  - { at: 5s, partition: [[3], [1, 2]], heal: 10s }
workload: { app: register, clients: 4, rate: 100/s, fencing: true }
expect:
  classic:
    sometimes: [two-self-styled-leaders]
  tokens:
    always: [one-leader-per-term, tokens-only-grow, no-stale-writes]
    eventually: { agreed-leader: 6s }
  leased:
    always: [one-leader-per-term, no-stale-writes]
    sometimes: [two-self-styled-leaders, not one-leader-at-a-time]
    eventually: { agreed-leader: 6s }
