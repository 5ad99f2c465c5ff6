# Bully ended its pre-vote after half the timeout and ignored later answers, so it elected nobody on links that L1 allows.
name: a round trip longer than half the timeout
system: election
until: 20s
cluster: { algorithm: bully, safety: tokens, nodes: 3, heartbeat: 100ms, timeout: 500ms }
network: { latency: 150ms }
faults:
  - { at: 10s, crash: 3 }
expect:
  leader-at: { 9s: 3, 19s: 2 }
