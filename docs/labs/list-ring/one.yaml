name: one node starts an election
until: 5s
cluster: { ids: [8, 31, 12, 47, 23], starters: [23], heartbeat: 100ms, timeout: 500ms, detector: perfect }
network: { latency: { uniform: [1ms, 20ms] } }
expect:
  always: [not leader-changes(2), not sent(any 23->12), not sent(any 23->31), not sent(any 8->47), not sent(any 47->8)]
  sometimes: [sent(any 8->31), sent(any 31->12), sent(any 12->47), sent(any 47->23), sent(any 23->8)]
