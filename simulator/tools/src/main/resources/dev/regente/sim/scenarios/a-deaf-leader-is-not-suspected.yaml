# All links into 5 are dead, its heartbeats arrive, it hears no request
name: a deaf leader is not suspected
seed: 1
until: 30s
cluster: { algorithm: bully, safety: classic, nodes: 5, heartbeat: 100ms, timeout: 500ms, lease: 500ms }
network: { latency: 1ms }
faults:
  - { at: 3s, cut: any->5, for: 10s }
workload: { app: register, clients: 4, rate: 100/s, fencing: true }
expect:
  classic:
    holds-at: { 6s: leads(5), 12s: leads(5) }
    always: [not elected(4), not elected(3)]
    eventually: { agreed-leader(5): 3s }
  tokens:
    always: [one-leader-per-term, tokens-only-grow, no-stale-writes]
    sometimes: [revoked(5)]
    eventually: { agreed-leader: 6s }
  leased:
    always: [one-leader-per-term, tokens-only-grow, one-leader-at-a-time, no-stale-writes]
    sometimes: [revoked(5)]
    eventually: { agreed-leader: 6s }
