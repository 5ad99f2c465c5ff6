name: the first message of node 23 goes to the next node
until: 15ms
cluster: { ids: [8, 31, 12, 47, 23], starters: [23], heartbeat: 100ms, timeout: 500ms, detector: perfect }
network: { latency: 20ms }
expect:
  always: [not sent(any 23->47)]
  sometimes: [sent(any 23->8)]
