name: node 2 comes back, and then node 5
until: 12s
cluster: { nodes: 5, starters: [1], heartbeat: 100ms, timeout: 500ms, detector: perfect }
network: { latency: { uniform: [1ms, 20ms] } }
faults:
  - { at: 500ms, crash: 2 }
  - { at: 1s, crash: 5 }
  - { at: 5s, restart: 2 }
  - { at: 8s, restart: 5 }
expect:
  always: [not messages(any 300)]
  holds-at: { 7900ms: [agreed-leader(4)] }
