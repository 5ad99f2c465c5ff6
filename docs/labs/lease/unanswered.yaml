name: a leader never gets an answer
until: 2s
cluster: { nodes: 3, down: [3], heartbeat: 100ms, timeout: 500ms }
network: { latency: 1ms }
storage: { sync: 1ms }
faults:
  # a clock that jumps ends the wait for a leader
  - { at: 700ms, jump-clock: 1, by: 5s }
  - { when: elected(1), crash: 2 }
expect:
  always: [not two-self-styled-leaders, not lead-without-end]
  leads-to: [{ from: elected(1), to: leaderless(1), within: 1100ms }]
