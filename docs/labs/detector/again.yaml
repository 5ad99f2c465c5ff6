name: node 2 is wrongly suspected, and then it crashes and returns
until: 10s
cluster: { nodes: 2, heartbeat: 100ms, timeout: 500ms }
network: { latency: 1ms }
faults:
  - { at: 1s, cut: 2->1, for: 800ms }
  - { at: 3s, crash: 2, for: 6s }
expect:
  always: [not suspected(1)]
  holds-at:
    2900ms: [not suspects(1 2), agreed-leader(2)]
    8900ms: [suspects(1 2), leads(1)]
    9990ms: [not suspects(1 2), agreed-leader(2)]
