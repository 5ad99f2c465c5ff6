name: a node crashes
until: 4s
cluster: { ids: [2, 5, 1, 4, 3], heartbeat: 100ms, timeout: 500ms }
network: { latency: { uniform: [1ms, 20ms] } }
faults: [{ at: 2s, crash: 5 }]
expect:
  always: [not suspected(1), not suspected(2), not suspected(3), not suspected(4), not suspicions(5 5)]
  holds-at: { 3s: [suspects(1 5), suspects(2 5), suspects(3 5), suspects(4 5), agreed-leader(4)] }
