name: node 3 starts with an empty log, under a leader that has inherited several entries
until: 5s
cluster: { nodes: 3, down: [3], heartbeat: 200ms, timeout: 500ms }
network: { latency: 5ms }
storage: { sync: 1ms }
faults:
  # a clock that jumps ends the wait for a leader
  - { at: 10ms, jump-clock: 1, by: 5s }
  - { at: 1100ms, jump-clock: 2, by: 5s }
  - { at: 1500ms, restart: 3 }
expect:
  always: [one-leader-per-term, not messages(any 800)]
