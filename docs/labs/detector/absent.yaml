name: nodes 1 and 4 are silent from the start, and node 4 starts late
until: 2200ms
cluster: { nodes: 4, down: [1, 4], heartbeat: 100ms, timeout: 500ms }
network: { latency: 1ms }
faults:
  - { at: 1500ms, restart: 4 }
expect:
  always: [not suspected(2), not suspected(3), not leads(2)]
  holds-at:
    350ms: [not leads(3), not follows(2 3)]
    1250ms: [suspects(2 1), suspects(3 1), suspects(2 4), suspects(3 4)]
    1490ms: [agreed-leader(3)]
    2190ms: [not suspects(2 4), not suspects(3 4), agreed-leader(4)]
