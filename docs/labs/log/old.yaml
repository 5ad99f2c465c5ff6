name: an entry of an old term reaches a majority, and is replaced all the same
until: 7s
cluster: { nodes: 3, heartbeat: 200ms, timeout: 500ms }
network: { latency: 10ms }
storage: { sync: 1ms }
faults:
  # a clock that jumps ends the wait for a leader, and a slow clock makes it longer
  - { at: 0s, drift-clock: 2, by: -50% }
  - { at: 10ms, jump-clock: 1, by: 5s }
  # only node 1 gets the first sale
  - { at: 300ms, partition: [[1], [2, 3]], for: 200ms }
  - { at: 340ms, crash: 1, for: 100ms }
  # node 3 wins term 2, and only it gets the second sale
  - { at: 400ms, jump-clock: 3, by: 5s }
  - { at: 415ms, cut: 3->any, for: 1s }
  # node 1 wins term 3, replicates the first sale, and crashes
  - { at: 520ms, jump-clock: 1, by: 5s }
  - { at: 560ms, jump-clock: 1, by: 5s }
  - { at: 600ms, crash: 3, for: 600ms }
  - { at: 1100ms, crash: 1, for: 2500ms }
  - { at: 1450ms, jump-clock: 3, by: 5s }
  - { at: 1500ms, jump-clock: 3, by: 5s }
expect: { always: [one-leader-per-term, not messages(any 800)] }
