name: node 2 is silent for almost five timeouts, again and again
until: 27s
cluster: { nodes: 2, heartbeat: 100ms, timeout: 500ms }
network: { latency: 1ms }
faults:
  - { at: 1s, flap: 2->1, down: 2280ms, up: 320ms, for: 26s }
expect:
  # eight errors add four timeouts
  always: [not suspicions(2 9)]
  sometimes: [trusted(2)]
