name: node 1 brings its entries of term 1 to node 2 in term 3, and is cut off after some answers
until: 8s
cluster: { nodes: 3, heartbeat: 200ms, timeout: 500ms }
network: { latency: 10ms }
storage: { sync: 1ms }
faults:
  # a clock that jumps ends the wait for a leader
  - { at: 10ms, jump-clock: 1, by: 5s }
  # lab.yaml sets after how many messages
  - { when: sent(any 2->1), times: 3, cut: 1->2, for: 1500ms }
  # a slow clock makes the wait for a leader longer
  - { at: 0s, drift-clock: 2, by: -50% }
  - { at: 2s, drift-clock: 2, by: 0% }
  # only node 1 has the entries of term 1
  - { at: 25ms, cut: 1->any, for: 475ms }
  - { at: 340ms, crash: 1, for: 100ms }
  # node 3 wins term 2, and only it has the entry of that term
  - { at: 400ms, jump-clock: 3, by: 5s }
  - { at: 415ms, cut: 3->any, for: 100ms }
  - { at: 500ms, crash: 3, for: 1500ms }
  # node 1 wins term 3
  - { at: 520ms, jump-clock: 1, by: 5s }
  - { at: 560ms, jump-clock: 1, by: 5s }
  - { at: 2s, crash: 1, for: 2s }
  # node 3 wins, unless node 2 has an entry of term 3
  - { at: 2050ms, jump-clock: 3, by: 5s }
  - { at: 2100ms, jump-clock: 3, by: 5s }
  - { at: 2150ms, jump-clock: 3, by: 5s }
expect:
  always: [one-leader-per-term, not messages(any 800)]
