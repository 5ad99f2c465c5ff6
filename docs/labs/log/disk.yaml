name: slow disks, and sales that reach only some of four nodes
until: 5s
cluster: { nodes: 4, heartbeat: 200ms, timeout: 500ms }
network: { latency: { uniform: [1ms, 20ms] } }
faults:
  # a clock that jumps ends the wait for a leader, and a slow clock makes it longer
  - { at: 10ms, jump-clock: 1, by: 5s }
  - { at: 400ms, slow-disk: [2, 3, 4], by: 250ms, for: 900ms }
  - { at: 1600ms, slow-disk: 1, by: 300ms, for: 600ms }
  - { at: 1690ms, cut: 1->4, for: 100ms }
  - { at: 2590ms, cut: 1->3, for: 100ms }
  - { at: 2590ms, cut: 1->4, for: 100ms }
expect: { always: [one-leader-per-term, not messages(any 800)] }
