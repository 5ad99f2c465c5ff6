name: only node 1 starts an election
until: 10s
cluster: { nodes: 5, heartbeat: 100ms, timeout: 500ms, detector: perfect, starters: [1] }
network: { latency: { uniform: [1ms, 20ms] } }
expect:
  always: [not messages(any 400), not leads(1)]
  sometimes: [sent(any 1->2), sent(any 1->5), sent(any 2->1)]
  # no message has arrived yet, so only node 1 has sent any
  holds-at: { 500us: [not messages(any 5)] }
