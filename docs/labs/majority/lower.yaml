name: node 3 has not voted in the term of its leader, and is asked for a vote in a lower one
until: 400ms
cluster: { nodes: 3, down: [3], heartbeat: 100ms, timeout: 500ms }
network: { latency: 1ms }
storage: { sync: 1ms }
faults:
  # a clock that jumps ends the wait for a leader
  - { at: 100ms, jump-clock: 1, by: 5s }
  - { at: 120ms, jump-clock: 1, by: 5s }
  - { at: 280ms, jump-clock: 2, by: 5s }
  - { at: 0s, cut: 1->2, for: 115ms }
  - { at: 150ms, restart: 3 }
  # node 2 begins anew, in term 0
  - { at: 250ms, cut: 1--2 }
  - { at: 250ms, crash: 2, for: 20ms }
  - { at: 260ms, wipe: 2 }
expect:
  always: [not leads(2), not revoked]
  holds-at: { 300ms: [follows(3 1)] }
