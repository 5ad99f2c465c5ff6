name: node 2 is wrongly suspected, and much later it is silent for less than one and a half timeouts
until: 9500ms
cluster: { nodes: 2, heartbeat: 50ms, timeout: 1s }
network: { latency: 1ms }
faults:
  - { at: 1s, cut: 2->1, for: 1275ms }
  - { at: 8s, cut: 2->1, for: 1375ms }
expect:
  always: [not suspicions(2 2)]
  holds-at: { 9390ms: [follows(1 2)] }
