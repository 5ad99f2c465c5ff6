name: the leader is paused
until: 8s
cluster: { nodes: 5, heartbeat: 100ms, timeout: 500ms }
network: { latency: { uniform: [1ms, 20ms] } }
clocks: { drift: 10000ppm, skew: 5s }
faults: [{ at: 2s, pause: leader, for: 3s }]
expect:
  always: [not two-self-styled-leaders, not lead-without-end]
  sometimes: [sent(any)]
  holds-at: { 50ms: [not leader-changes(1)], 5100ms: [not no-leader] }
