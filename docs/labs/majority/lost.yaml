name: now and then the answers to one heartbeat are lost
until: 5s
cluster: { nodes: 3, heartbeat: 100ms, timeout: 500ms }
network: { latency: 1ms }
storage: { sync: 1ms }
faults:
  # a clock that jumps ends the wait for a leader
  - { at: 100ms, jump-clock: 1, by: 5s }
  - { at: 1000ms, cut: any->1, for: 90ms }
  - { at: 1730ms, cut: any->1, for: 90ms }
  - { at: 2460ms, cut: any->1, for: 90ms }
  - { at: 3190ms, cut: any->1, for: 90ms }
  - { at: 3920ms, cut: any->1, for: 90ms }
expect:
  always: [not revoked]
  sometimes: [sent(any)]
  holds-at: { 50ms: [not leader-changes(1)] }
