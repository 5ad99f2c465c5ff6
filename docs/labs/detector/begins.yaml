name: the first heartbeats are lost, also after a restart
until: 2500ms
cluster: { nodes: 3, heartbeat: 100ms, timeout: 500ms }
network: { latency: 1ms }
faults:
  - { at: 0s, cut: any->any, for: 250ms }
  - { at: 1050ms, crash: 1, for: 50ms }
  - { at: 1050ms, cut: any->1, for: 300ms }
expect:
  always: [not suspected, not trusted, not leads(1), not leads(2), not follows(1 2)]
  holds-at: { 2490ms: [agreed-leader(3)] }
