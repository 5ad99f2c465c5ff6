name: an election with Bully
until: 10s
cluster: { nodes: 5, heartbeat: 100ms, timeout: 500ms, detector: perfect }
network: { latency: { uniform: [1ms, 20ms] } }
expect:
  always: [not messages(any 150)]
  sometimes: [sent(any 1->5), sent(any 5->1)]
  holds-at: { 400ms: [leads(5)] }
