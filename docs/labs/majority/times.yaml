name: other numbers, a shorter heartbeat and a shorter timeout
until: 1500ms
cluster: { ids: [12, 30, 4], heartbeat: 40ms, timeout: 200ms }
network: { latency: 1ms }
storage: { sync: 1ms }
faults:
  # a clock that jumps ends the wait for a leader
  - { at: 50ms, jump-clock: 12, by: 5s }
  - { at: 1s, crash: [4, 30] }
expect:
  always: [not leader-changes(2)]
  holds-at:
    990ms: [agreed-leader(12), messages(any 80), not messages(any 130)]
    1480ms: [not leads(12)]
