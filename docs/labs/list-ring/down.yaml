name: nodes 7 and 8 are down, and two lists go round
until: 8s
cluster: { nodes: 8, down: [7, 8], starters: [2, 5], heartbeat: 100ms, timeout: 500ms, detector: perfect }
network: { latency: { uniform: [1ms, 20ms] } }
expect:
  always: [not leader-changes(2), not sent(any 6->2), not messages(any 200)]
  sometimes: [sent(any 6->1)]
  # two lists and two announcements pass six nodes, and each is acknowledged
  holds-at: { 7900ms: [messages(any 48)] }
