name: a node crashes and returns
until: 5s
cluster: { nodes: 5, heartbeat: 100ms, timeout: 500ms }
network: { latency: { uniform: [1ms, 20ms] } }
faults: [{ at: 1500ms, crash: 5, for: 2s }]
expect:
  always: [not suspicions(5 5), not suspected(1), not suspected(4)]
  sometimes: [trusted(5)]
  holds-at:
    3400ms: [suspects(1 5), suspects(4 5), agreed-leader(4)]
    4s: [not suspects(1 5), not suspects(2 5), not suspects(3 5), not suspects(4 5), agreed-leader(5)]
