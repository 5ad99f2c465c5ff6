name: now and then a heartbeat or its answers are lost
until: 6s
cluster: { nodes: 3, heartbeat: 100ms, timeout: 500ms }
network: { latency: 1ms }
storage: { sync: 1ms }
faults:
  - { when: elected, after: 470ms, cut: any->any, for: 90ms }
  - { when: elected, after: 1200ms, cut: any->any, for: 90ms }
  - { when: elected, after: 1930ms, cut: any->any, for: 90ms }
  - { when: elected, after: 2660ms, cut: any->any, for: 90ms }
  - { when: elected, after: 3390ms, cut: any->any, for: 90ms }
expect:
  always: [not two-self-styled-leaders, not lead-without-end, not leader-changes(3)]
  holds-at: { 50ms: [not leader-changes(1)] }
