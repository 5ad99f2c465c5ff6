name: node 3 is asked twice while it writes its vote
until: 250ms
cluster: { nodes: 3, down: [2], heartbeat: 100ms, timeout: 500ms }
network: { latency: 1ms, duplicate: 100% }
storage: { sync: 1ms }
faults:
  # a clock that jumps ends the wait for a leader
  - { at: 100ms, jump-clock: 1, by: 5s }
  - { at: 0s, slow-disk: 3, by: 150ms }
expect:
  always: [not leader-changes(1)]
