name: all nodes but one crash
until: 8s
cluster: { nodes: 3, starters: [1], heartbeat: 100ms, timeout: 500ms, detector: perfect }
network: { latency: { uniform: [1ms, 20ms] } }
faults: [{ at: 1s, crash: [2, 3] }]
expect:
  always: [not messages(any 40)]
  sometimes: [sent(any)]
