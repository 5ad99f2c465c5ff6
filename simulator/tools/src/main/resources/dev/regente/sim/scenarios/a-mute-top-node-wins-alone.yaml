# Nothing that 5 says arrives; 4 is elected, and 5 goes on
name: a mute top node wins alone
seed: 1
until: 30s
cluster: { algorithm: bully, safety: classic, nodes: 5, heartbeat: 100ms, timeout: 500ms, lease: 500ms }
network: { latency: 1ms }
faults:
  - { at: 3s, cut: 5->any, for: 8s }
workload: { app: register, clients: 4, rate: 100/s, fencing: true }
expect:
  classic:
    holds-at: { 8s: [leads(4), leads(5)] }
    eventually: { agreed-leader(5): 3s }
  tokens:
    always: [one-leader-per-term, tokens-only-grow, no-stale-writes]
    eventually: { agreed-leader: 6s }
  leased:
    always: [one-leader-per-term, tokens-only-grow, one-leader-at-a-time, no-stale-writes]
    eventually: { agreed-leader: 6s }
