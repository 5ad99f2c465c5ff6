name: node 1 loses its majority, leads again, and loses it again
until: 3700ms
cluster: { nodes: 3, down: [3], heartbeat: 100ms, timeout: 500ms }
network: { latency: 1ms }
storage: { sync: 1ms }
faults:
  # a clock that jumps ends the wait for a leader
  - { at: 100ms, jump-clock: 1, by: 5s }
  - { at: 1950ms, jump-clock: 1, by: 5s }
  - { at: 650ms, crash: 2, for: 1299ms }
  - { at: 2400ms, crash: 2 }
expect:
  holds-at: { 1900ms: [not leads(1)], 2390ms: [leads(1)], 3690ms: [not leads(1)] }
