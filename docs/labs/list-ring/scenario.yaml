name: an election on a ring with a list
until: 5s
cluster: { nodes: 5, heartbeat: 100ms, timeout: 500ms, detector: perfect }
network: { latency: { uniform: [1ms, 20ms] } }
expect:
  always: [not leader-changes(2), not messages(any 101)]
  sometimes: [sent(any)]
