name: a node crashes that does not lead
until: 4s
cluster: { nodes: 4, starters: [1], heartbeat: 100ms, timeout: 500ms, detector: perfect }
network: { latency: 5ms }
faults: [{ at: 1s, crash: 2 }]
expect:
  always: [not messages(any 17)]
  holds-at: { 3s: [agreed-leader(4)] }
