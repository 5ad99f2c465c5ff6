name: an election with leases
until: 5s
cluster: { nodes: 5, heartbeat: 100ms, timeout: 500ms }
network: { latency: { uniform: [1ms, 20ms] } }
clocks: { drift: 10000ppm, skew: 5s }
expect:
  always: [not two-self-styled-leaders, not lead-without-end, not leader-changes(3), not messages(any 520)]
  sometimes: [sent(any)]
  # heartbeats or answers are sent all the time
  leads-to: [{ from: not no-leader, to: sent(any), within: 150ms }]
  holds-at: { 50ms: [not leader-changes(1)], 4500ms: [not no-leader], 4600ms: [not no-leader], 4700ms: [not no-leader], 4800ms: [not no-leader], 4900ms: [not no-leader] }
