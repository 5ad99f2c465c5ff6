name: node 3 hears the leader of a higher term while it writes its own vote
until: 1500ms
cluster: { nodes: 3, heartbeat: 100ms, timeout: 500ms }
network: { latency: 1ms }
storage: { sync: 1ms }
faults:
  - { at: 0s, slow-disk: 3, by: 300ms, for: 1s }
  - { at: 0s, cut: 1->3, for: 610ms }
  # a clock that jumps ends the wait for a leader
  - { at: 560ms, jump-clock: 3, by: 5s }
  - { at: 0s, cut: 1->2, for: 575ms }
  - { at: 570ms, jump-clock: 1, by: 5s }
  - { at: 580ms, jump-clock: 1, by: 5s }
expect:
  always: [not two-self-styled-leaders, not lead-without-end]
  holds-at: { 50ms: [not leader-changes(1)] }
