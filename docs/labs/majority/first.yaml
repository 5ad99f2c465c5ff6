name: the answers to the first heartbeats of a leader are lost
until: 1300ms
cluster: { nodes: 3, heartbeat: 100ms, timeout: 500ms }
network: { latency: 1ms }
storage: { sync: 1ms }
faults:
  # a clock that jumps ends the wait for a leader
  - { at: 100ms, jump-clock: 1, by: 5s }
  - { when: elected(1), cut: any->1, for: 150ms }
expect:
  always: [not revoked]
  sometimes: [agreed-leader]
