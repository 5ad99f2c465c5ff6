name: node 4 never starts; node 2 crashes, and then the leader
until: 3200ms
cluster: { nodes: 4, down: [4], heartbeat: 100ms, timeout: 500ms }
network: { latency: 1ms }
faults:
  - { at: 1300ms, crash: 2 }
  - { at: 2s, crash: 3 }
expect:
  holds-at:
    300ms: [not follows(1 4), not follows(2 4), not follows(3 4)]
    1200ms: [agreed-leader(3)]
    2300ms: [follows(1 3)]
    3190ms: [leads(1)]
