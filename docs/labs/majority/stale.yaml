name: node 2 asks node 3 in a lower term, and is in the term of node 3 when an answer could arrive
until: 400ms
cluster: { nodes: 3, down: [2, 3], heartbeat: 100ms, timeout: 500ms }
network: { latency: 1ms }
storage: { sync: 1ms }
faults:
  # lab.yaml sets whether node 3 starts in time to vote in term 2
  - { at: 110ms, restart: 3 }
  # a clock that jumps ends the wait for a leader
  - { at: 100ms, jump-clock: 1, by: 5s }
  - { at: 120ms, jump-clock: 1, by: 5s }
  - { at: 110ms, restart: 2 }
  # node 2 begins anew, in term 0
  - { at: 250ms, cut: 1--2 }
  - { at: 250ms, crash: 2, for: 20ms }
  - { at: 260ms, wipe: 2 }
  # only its request of term 1 reaches node 3
  - { at: 270ms, slow-link: 3->2, by: 40ms }
  - { at: 280ms, jump-clock: 2, by: 5s }
  - { at: 290ms, cut: 2->3 }
  - { at: 300ms, jump-clock: 2, by: 5s }
expect:
  always: [not leads(2)]
  holds-at: { 300ms: [follows(3 1)] }
