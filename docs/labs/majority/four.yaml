name: the leader of four nodes hears only one other
until: 1700ms
cluster: { nodes: 4, heartbeat: 100ms, timeout: 500ms }
network: { latency: 1ms }
storage: { sync: 1ms }
faults:
  # a clock that jumps ends the wait for a leader
  - { at: 100ms, jump-clock: 1, by: 5s }
  - { at: 450ms, crash: [3, 4] }
expect:
  holds-at: { 440ms: [leads(1)], 1690ms: [not leads(1)] }
