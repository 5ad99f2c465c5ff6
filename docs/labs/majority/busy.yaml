name: node 3 hears the leader of a higher term while it writes its own vote
until: 3s
cluster: { nodes: 3, heartbeat: 100ms, timeout: 500ms }
network: { latency: 1ms }
storage: { sync: 1ms }
faults:
  - { at: 0s, slow-disk: 3, by: 300ms, for: 1s }
  - { at: 0s, cut: 1->3, for: 150ms }
  # a clock that jumps ends the wait for a leader
  - { at: 100ms, jump-clock: 3, by: 5s }
  - { at: 0s, cut: 1->2, for: 115ms }
  - { at: 110ms, jump-clock: 1, by: 5s }
  - { at: 120ms, jump-clock: 1, by: 5s }
expect:
  always: [one-leader-per-term]
  sometimes: [sent(any), agreed-leader]
  holds-at: { 50ms: [not leader-changes(1)] }
