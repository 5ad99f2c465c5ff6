name: node 2 matched five entries of term 1, and its answers in term 2 arrive after a new sale
until: 5s
cluster: { nodes: 5, heartbeat: 200ms, timeout: 500ms }
network: { latency: 5ms }
storage: { sync: 1ms }
faults:
  # a clock that jumps ends the wait for a leader, and a slow clock makes it longer
  - { at: 10ms, jump-clock: 1, by: 5s }
  - { at: 0s, drift-clock: [2, 5], by: -50% }
  - { at: 300ms, partition: [[1, 2], [3, 4, 5]], for: 500ms }
  - { at: 650ms, jump-clock: 3, by: 5s }
  - { at: 790ms, crash: 1, for: 1500ms }
  # only nodes 3 and 4 get the sale, which is no majority
  - { at: 800ms, slow-link: 2->3, by: 500ms, for: 400ms }
  - { at: 1200ms, cut: 3->2, for: 600ms }
  - { at: 1200ms, cut: 3->5, for: 600ms }
expect: { always: [one-leader-per-term, not messages(any 1500)] }
