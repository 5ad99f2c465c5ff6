name: a client retries at a leader that has its sale from the last leader, and then at one that has it from its disk
until: 4s
cluster: { nodes: 3, heartbeat: 200ms, timeout: 500ms }
network: { latency: 5ms }
storage: { sync: 1ms }
faults:
  # a clock that jumps ends the wait for a leader
  - { at: 10ms, jump-clock: 1, by: 5s }
  - { at: 600ms, jump-clock: 2, by: 5s }
  - { at: 1600ms, jump-clock: 2, by: 5s }
  - { at: 507ms, crash: 1, for: 200ms }
  - { at: 1507ms, crash: all, for: 10ms }
expect:
  always: [one-leader-per-term, not messages(any 800)]
