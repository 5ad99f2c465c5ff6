# Only the link 2-3 is cut; node 1 hears both
name: a cut between two of three makes the third flip
seed: 1
until: 30s
cluster: { algorithm: bully, safety: classic, nodes: 3, heartbeat: 100ms, timeout: 500ms, lease: 500ms }
network: { latency: 1ms }
faults:
  - { at: 3s, cut: 2--3, for: 8s }
workload: { app: register, clients: 4, rate: 100/s, fencing: true }
expect:
  classic:
    holds-at: { 8s: [leads(2), leads(3)] }
    sometimes: [disagree(1 2 3 3), disagree(1 3 2 2)]
    eventually: { agreed-leader(3): 3s }
  tokens:
    always: [one-leader-per-term, tokens-only-grow, no-stale-writes]
    eventually: { agreed-leader: 6s }
  leased:
    always: [one-leader-per-term, tokens-only-grow, one-leader-at-a-time, no-stale-writes]
    eventually: { agreed-leader: 6s }
