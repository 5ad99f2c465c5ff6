name: node 3 has answered a heartbeat, and hears no more
until: 4s
cluster: { nodes: 5, heartbeat: 100ms, timeout: 500ms, down: [3, 5] }
network: { latency: 1ms }
faults:
  - { when: elected, after: 200ms, restart: 3 }
  - { when: received(any any->3), times: 3, cut: any->3 }
  - { when: received(any any->3), times: 3, after: 490ms, crash: all }
expect:
  # only a candidate sends to node 5, which is down
  always: [not two-self-styled-leaders, not lead-without-end, not sent(any 3->5)]
  holds-at: { 50ms: [not leader-changes(1)] }
