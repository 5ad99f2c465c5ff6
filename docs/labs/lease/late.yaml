name: a vote arrives three seconds late
until: 4500ms
cluster: { nodes: 3, heartbeat: 100ms, timeout: 500ms, down: [2] }
network: { latency: 1ms }
faults:
  - { at: 0s, slow-link: 3->1, by: 3s, for: 1s }
  # a clock that jumps ends the wait for a leader
  - { at: 560ms, jump-clock: 1, by: 5s }
  - { at: 700ms, crash: 3 }
expect:
  always: [not two-self-styled-leaders, not lead-without-end]
  holds-at: { 4400ms: [not leader-changes(1)] }
