name: node 1 has stepped down, and node 2 asks for its vote in the term in which it led
until: 1500ms
cluster: { nodes: 3, down: [2], heartbeat: 100ms, timeout: 500ms }
network: { latency: 1ms }
storage: { sync: 1ms }
faults:
  # a clock that jumps ends the wait for a leader
  - { at: 100ms, jump-clock: 1, by: 5s }
  - { when: revoked(1), after: 20ms, jump-clock: 2, by: 5s }
  - { when: revoked(1), after: 10ms, restart: 2 }
  - { at: 250ms, crash: 3 }
expect:
  always: [one-leader-per-term]
  sometimes: [elected]
