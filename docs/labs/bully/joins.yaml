name: node 5 starts while node 4 waits for its answer
until: 10s
cluster: { nodes: 5, heartbeat: 100ms, timeout: 500ms, detector: perfect, down: [5] }
network: { latency: { uniform: [1ms, 20ms] } }
faults:
  - { at: 200ms, restart: 5 }
expect:
  always: [not messages(any 400), not leads(4)]
