name: the leader crashes, and later the next one
until: 9s
cluster: { nodes: 4, heartbeat: 100ms, timeout: 500ms, detector: perfect }
network: { latency: 10ms }
faults:
  - { at: 2s, crash: 4 }
  - { at: 5s, crash: 3 }
expect:
  always: [not messages(any 400), not leads(1)]
  holds-at: { 4900ms: [agreed-leader(3)], 8900ms: [agreed-leader(2)] }
