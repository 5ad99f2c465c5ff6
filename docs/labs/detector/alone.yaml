name: node 1 hears nobody
until: 4s
cluster: { nodes: 5, heartbeat: 100ms, timeout: 500ms }
network: { latency: { uniform: [1ms, 20ms] } }
faults:
  - { at: 1s, cut: any->1, for: 1500ms }
expect:
  holds-at: { 2s: [suspects(1 2), suspects(1 5), leads(1)] }
