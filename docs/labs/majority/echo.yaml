name: node 1 leads again, and gets only answers from its earlier term
until: 7s
cluster: { nodes: 3, heartbeat: 100ms, timeout: 500ms }
network: { latency: 1ms, reorder: true }
storage: { sync: 1ms }
faults:
  # a clock that jumps ends the wait for a leader
  - { at: 100ms, jump-clock: 1, by: 5s }
  - { at: 200ms, slow-link: 3->1, by: 2500ms, for: 2s }
  - { at: 2200ms, crash: 1, for: 10ms }
  - { at: 2250ms, jump-clock: 1, by: 5s }
  - { at: 2500ms, crash: [2, 3] }
expect:
  sometimes: [leader-changes(2)]
  # a leader that has stepped down becomes a candidate
  leads-to: [{ from: revoked(1), to: sent(any 1->2), within: 2500ms }]
  holds-at: { 50ms: [not leader-changes(1)], 4s: [not leads(1)] }
