name: node 3 joins late, and the leader needs its answers
until: 6s
cluster: { nodes: 3, heartbeat: 100ms, timeout: 500ms, down: [3] }
network: { latency: 1ms }
faults:
  - { when: elected, after: 200ms, restart: 3 }
  - { when: elected(1), after: 1s, crash: 2 }
  - { when: elected(2), after: 1s, crash: 1 }
expect:
  always: [not two-self-styled-leaders, not lead-without-end, not leader-changes(2)]
  sometimes: [elected, sent(any)]
  holds-at: { 50ms: [not leader-changes(1)] }
