# The leader stands still for longer than detection takes
name: a paused leader wakes up and still leads
seed: 1
until: 20s
cluster: { algorithm: bully, safety: classic, nodes: 5, heartbeat: 100ms, timeout: 500ms, lease: 500ms }
network: { latency: 1ms }
faults:
  - { at: 3s, pause: 5, for: 2s }
workload: { app: register, clients: 4, rate: 100/s, fencing: true }
expect:
  classic:
    sometimes: [elected(4), two-self-styled-leaders]
    holds-at: { 5s: [leads(4), leads(5)] }
    eventually: { agreed-leader(5): 3s }
  tokens:
    always: [one-leader-per-term, tokens-only-grow, no-stale-writes]
    eventually: { agreed-leader: 6s }
  leased:
    always: [one-leader-per-term, tokens-only-grow, one-leader-at-a-time, no-stale-writes]
    eventually: { agreed-leader: 6s }
