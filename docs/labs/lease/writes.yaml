name: node 3 has two votes to write, and crashes when node 2 is elected
until: 6s
cluster: { nodes: 3, heartbeat: 100ms, timeout: 500ms }
network: { latency: 1ms }
storage: { sync: 1ms }
faults:
  - { at: 0s, cut: 1--2, for: 1s }
  - { at: 0s, slow-disk: 3, by: 100ms, for: 900ms }
  # a clock that jumps ends the wait for a leader: node 1 is a candidate once, and node 2 twice
  - { at: 560ms, jump-clock: 1, by: 5s }
  - { at: 570ms, jump-clock: 2, by: 5s }
  - { at: 580ms, jump-clock: 2, by: 5s }
  - { when: elected(2), crash: [2, 3], for: 5ms }
  - { when: leader-changes(2), after: 10ms, crash: all }
expect:
  always: [one-leader-per-term, not lead-without-end]
  holds-at: { 50ms: [not leader-changes(1)] }
