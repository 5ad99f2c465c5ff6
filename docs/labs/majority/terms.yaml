name: two of five nodes run; node 2 votes for node 1 in one term, and node 3 in the next
until: 500ms
cluster: { nodes: 5, down: [3, 4, 5], heartbeat: 100ms, timeout: 500ms }
network: { latency: 1ms }
storage: { sync: 1ms }
faults:
  # a clock that jumps ends the wait for a leader
  - { at: 100ms, jump-clock: 1, by: 5s }
  - { at: 250ms, jump-clock: 1, by: 5s }
  - { at: 200ms, crash: 2 }
  - { at: 249ms, restart: 3 }
expect:
  always: [not leader-changes(1)]
