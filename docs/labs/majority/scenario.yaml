name: an election by majority
until: 6s
cluster: { nodes: 3, heartbeat: 100ms, timeout: 500ms }
network: { latency: { uniform: [1ms, 20ms] } }
expect:
  always: [not lead-without-term, not leader-changes(2), not messages(any 300)]
  sometimes: [sent(any)]
  # heartbeats or answers are sent all the time
  leads-to: [{ from: not no-leader, to: sent(any), within: 150ms }]
  holds-at: { 50ms: [not leader-changes(1)] }
