name: node 2 has more entries of term 1 than the leader of term 2 sends it, and then node 1 asks for its vote
until: 7s
cluster: { nodes: 5, heartbeat: 200ms, timeout: 500ms }
network: { latency: 5ms }
storage: { sync: 1ms }
faults:
  # a clock that jumps ends the wait for a leader, and a slow clock makes it longer
  - { at: 10ms, jump-clock: 1, by: 5s }
  - { at: 0s, drift-clock: 5, by: -50% }
  - { at: 300ms, partition: [[1, 2], [3, 4, 5]], for: 500ms }
  - { at: 790ms, crash: 1, for: 800ms }
  # node 3 commits a sale with nodes 2 and 4
  - { at: 650ms, jump-clock: 3, by: 5s }
  - { at: 660ms, cut: 3->5, for: 1s }
  - { at: 1500ms, crash: [3, 4], for: 1500ms }
  - { at: 1600ms, jump-clock: 1, by: 5s }
  - { at: 1620ms, jump-clock: 1, by: 5s }
expect: { always: [one-leader-per-term, not messages(any 1500)] }
