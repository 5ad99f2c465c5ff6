name: every acknowledgement takes most of the timeout
until: 4s
cluster: { nodes: 3, starters: [1], heartbeat: 100ms, timeout: 500ms, detector: perfect }
network: { latency: 200ms }
expect:
  always: [not messages(any 13)]
  holds-at: { 3s: [agreed-leader(3)] }
