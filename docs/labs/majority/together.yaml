name: nodes 2 and 3 are candidates in the same term, and node 3 asks node 1 first
until: 1200ms
cluster: { nodes: 3, heartbeat: 100ms, timeout: 500ms }
network: { latency: 1ms }
storage: { sync: 1ms }
faults:
  # a clock that jumps ends the wait for a leader
  - { at: 100ms, jump-clock: [2, 3], by: 5s }
  - { at: 0s, slow-link: 2->1, by: 5ms }
expect:
  always: [one-leader-per-term, not leads(2), not leader-changes(2)]
  holds-at: { 290ms: [agreed-leader(3)] }
