name: node 3 has a slow disk, and its candidate crashes
until: 4s
cluster: { nodes: 3, heartbeat: 100ms, timeout: 500ms, down: [2] }
network: { latency: 1ms }
faults:
  - { at: 0s, slow-disk: 3, by: 400ms, for: 1s }
  # a clock that jumps ends the wait for a leader
  - { at: 560ms, jump-clock: 1, by: 5s }
  - { at: 600ms, crash: 1 }
expect:
  always: [not two-self-styled-leaders, not lead-without-end]
  # only a candidate sends to node 2, which is down
  sometimes: [sent(any 3->2)]
  holds-at: { 50ms: [not leader-changes(1)] }
