name: a leader loses a sale, and leads again before the client retries
until: 5s
cluster: { nodes: 3, heartbeat: 200ms, timeout: 500ms }
network: { latency: 5ms }
storage: { sync: 1ms }
faults:
  # a clock that jumps ends the wait for a leader
  - { at: 10ms, jump-clock: 1, by: 5s }
  - { at: 900ms, jump-clock: 2, by: 5s }
  - { at: 1250ms, jump-clock: 1, by: 5s }
  - { at: 800ms, partition: [[1], [2, 3]], for: 200ms }
expect:
  always: [one-leader-per-term, not messages(any 800)]
