name: two of five nodes run; node 2 votes for node 1 in one term, and node 3 in the next
until: 2s
cluster: { nodes: 5, heartbeat: 100ms, timeout: 500ms, down: [3, 4, 5] }
network: { latency: 1ms }
faults:
  # a clock that jumps ends the wait for a leader
  - { at: 560ms, jump-clock: 1, by: 5s }
  - { at: 700ms, crash: 2 }
  - { at: 700ms, restart: 3 }
  # a candidate that asks again must not reach node 3 in the first term
  - { at: 0s, cut: 1->3, for: 1260ms }
  - { at: 1260ms, jump-clock: 1, by: 5s }
expect:
  always: [not two-self-styled-leaders, not lead-without-end]
  holds-at: { 1990ms: [not leader-changes(1)] }
