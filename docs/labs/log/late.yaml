name: an old Append arrives after a newer one, and the leader crashes
until: 6s
cluster: { nodes: 3, heartbeat: 200ms, timeout: 500ms }
network: { latency: 5ms, reorder: true }
storage: { sync: 1ms }
faults:
  # a clock that jumps ends the wait for a leader
  - { at: 10ms, jump-clock: 1, by: 5s }
  - { at: 450ms, cut: 1->3, for: 200ms }
  - { at: 490ms, slow-link: 1->2, by: 80ms, for: 20ms }
  - { at: 570ms, crash: 1, for: 2500ms }
expect: { always: [one-leader-per-term, not messages(any 800)] }
