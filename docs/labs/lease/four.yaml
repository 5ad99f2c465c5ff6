name: the leader of four nodes hears only one other
until: 4s
cluster: { nodes: 4, heartbeat: 100ms, timeout: 500ms }
network: { latency: 1ms }
storage: { sync: 1ms }
faults:
  # whoever leads, two others crash
  - { when: elected(1), after: 250ms, crash: [2, 3] }
  - { when: elected(2), after: 250ms, crash: [3, 4] }
  - { when: elected(3), after: 250ms, crash: [4, 1] }
  - { when: elected(4), after: 250ms, crash: [1, 2] }
expect:
  always: [not two-self-styled-leaders, not lead-without-end]
  leads-to: [{ from: crashed, to: no-leader, within: 700ms }]
