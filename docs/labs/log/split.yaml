name: the old leader takes sales that no majority gets
until: 7s
cluster: { nodes: 5, heartbeat: 200ms, timeout: 500ms }
network: { latency: { uniform: [1ms, 20ms] } }
faults:
  # a clock that jumps ends the wait for a leader, and a slow clock makes it longer
  - { at: 10ms, jump-clock: 1, by: 5s }
  - { at: 800ms, partition: [[1, 2], [3, 4, 5]], for: 3s }
  - { at: 850ms, jump-clock: 3, by: 5s }
  - { at: 2200ms, crash: 3, for: 100ms }
  - { at: 2250ms, jump-clock: 4, by: 5s }
expect: { always: [one-leader-per-term, not messages(any 1500)] }
