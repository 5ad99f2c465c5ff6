name: the leader votes in a higher term, and its candidate crashes
until: 3s
cluster: { nodes: 3, down: [3], heartbeat: 100ms, timeout: 500ms }
network: { latency: 1ms }
storage: { sync: 1ms }
faults:
  # a clock that jumps ends the wait for a leader
  - { at: 100ms, jump-clock: 1, by: 5s }
  - { at: 450ms, jump-clock: 2, by: 5s }
  - { at: 420ms, cut: 1->2 }
  - { at: 460ms, crash: 2 }
expect:
  # only a candidate or a leader sends to node 3, which is down
  leads-to: [{ from: crashed(2), to: sent(any 1->3), within: 2500ms }]
  holds-at: { 420ms: [leads(1)], 470ms: [not leads(1)] }
