name: all nodes start again
until: 700ms
cluster: { nodes: 3, heartbeat: 100ms, timeout: 500ms }
network: { latency: 1ms }
storage: { sync: 1ms }
faults:
  # a clock that jumps ends the wait for a leader
  - { at: 100ms, jump-clock: 1, by: 5s }
  - { at: 450ms, jump-clock: 2, by: 5s }
  - { at: 400ms, crash: all, for: 10ms }
expect:
  always: [one-leader-per-term]
  holds-at: { 440ms: [no-leader], 690ms: [agreed-leader(2)] }
