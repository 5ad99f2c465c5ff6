name: a leader never gets an answer; when it has stepped down, node 3 starts and hears it
until: 2s
cluster: { nodes: 3, down: [3], heartbeat: 100ms, timeout: 500ms }
network: { latency: 1ms }
storage: { sync: 1ms }
faults:
  # a clock that jumps ends the wait for a leader
  - { at: 100ms, jump-clock: 1, by: 5s }
  - { when: elected(1), crash: 2 }
  - { at: 0s, cut: 3->1 }
  - { at: 1400ms, restart: 3 }
expect:
  always: [not follows(3 1)]
  sometimes: [elected(1)]
  holds-at: { 1350ms: [not leads(1)] }
