name: nodes restart with another lease, while links fail and leaders transfer
until: 20s
cluster: { algorithm: bully, safety: leased, nodes: 3, lease: 1s, timeout: 200ms, heartbeat: 50ms }
network: { latency: { uniform: [1ms, 20ms] }, reorder: true, duplicate: 5%, straggle: 2%, straggler: 1s }
clocks: { drift: 1%, skew: 10s }
workload: { app: commands, rate: 1/s }
faults:
  - { at: { uniform: [1s, 9s] }, crash: 1, for: 5ms }
  - { at: { uniform: [1s, 9s] }, crash: 2, for: 5ms }
  - { at: { uniform: [1s, 9s] }, crash: 3, for: 5ms }
  - { at: { uniform: [1s, 9s] }, cut: 3--1, for: 4s }
  - { at: { uniform: [1s, 9s] }, cut: 3--2, for: 4s }
  - { at: { uniform: [1s, 9s] }, cut: 2--1, for: 4s }
expect: { always: [one-leader-at-a-time, tokens-only-grow, one-leader-per-term, ended-lead-stays-ended] }
