name: node 1 is cut off from the start; later it hears node 2 only
until: 4s
cluster: { nodes: 3, heartbeat: 100ms, timeout: 500ms }
network: { latency: 1ms }
faults:
  - { at: 0s, partition: [[1], [2, 3]], for: 1300ms }
  - { at: 2s, cut: 3->1, for: 1300ms }
expect:
  holds-at:
    490ms: [not leads(1)]
    1200ms: [leads(1), leads(3)]
    1950ms: [agreed-leader(3)]
    3200ms: [follows(1 2), follows(2 3)]
    3950ms: [agreed-leader(3)]
