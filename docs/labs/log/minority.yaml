name: node 3 is down, and answers of node 2 are lost
until: 4s
cluster: { nodes: 3, heartbeat: 200ms, timeout: 500ms, down: [3] }
network: { latency: { uniform: [1ms, 20ms] } }
faults:
  # a clock that jumps ends the wait for a leader
  - { at: 10ms, jump-clock: 1, by: 5s }
  - { at: 1990ms, cut: 2->1, for: 250ms }
expect:
  always: [one-leader-per-term, not messages(any 400)]
