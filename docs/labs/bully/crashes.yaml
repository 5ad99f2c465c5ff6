name: node 7 crashes, and node 6 before it has won
until: 10s
cluster: { nodes: 7, heartbeat: 100ms, timeout: 500ms, detector: perfect }
network: { latency: { uniform: [1ms, 20ms] } }
faults:
  - { at: 2s, crash: 7 }
  - { at: 2450ms, crash: 6 }
expect: { always: [not messages(any 2500), not leads(1), not leads(4)] }
