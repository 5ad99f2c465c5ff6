name: node 1 leads again, and node 2 no longer has what it answered for in term 1
until: 6s
cluster: { nodes: 5, heartbeat: 200ms, timeout: 500ms }
network: { latency: 5ms }
storage: { sync: 1ms }
faults:
  # a clock that jumps ends the wait for a leader
  - { at: 10ms, jump-clock: 1, by: 5s }
  - { at: 650ms, jump-clock: 3, by: 5s }
  - { at: 1500ms, jump-clock: 1, by: 5s }
  - { at: 0s, drift-clock: 2, by: -50% }
  - { at: 300ms, partition: [[1, 2], [3, 4, 5]], for: 500ms }
  - { at: 1400ms, cut: 1->2, for: 1100ms }
  - { at: 1750ms, cut: 1->4, for: 750ms }
  - { at: 1750ms, cut: 1->5, for: 750ms }
expect:
  always: [one-leader-per-term, not messages(any 1500)]
