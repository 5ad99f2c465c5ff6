name: the answers of node 3 take 200 ms
until: 30s
cluster: { nodes: 3, heartbeat: 100ms, timeout: 500ms, down: [2] }
network: { latency: { uniform: [1ms, 5ms] } }
faults:
  # a node with a slow clock waits longer: node 1 is elected first, or the run ends
  - { at: 0s, cut: 1--2 }
  - { at: 510ms, drift-clock: 3, by: -50% }
  - { when: elected(3), crash: all }
  - { when: elected(1), drift-clock: 3, by: 0% }
  - { at: 0s, slow-link: 3->1, by: 200ms }
  - { when: elected(1), after: 1s, cut: 1->3 }
  # a clock that jumps ends the wait for a leader: node 2 asks for votes
  - { when: elected(1), after: 1s, restart: 2 }
  - { when: elected(1), after: 1020ms, jump-clock: 2, by: 5s }
  - { when: elected(1), after: 1050ms, jump-clock: 2, by: 5s }
  - { when: elected(1), after: 1515ms, jump-clock: 2, by: 5s }
  - { when: elected(1), after: 5s, crash: all }
expect:
  always: [not two-self-styled-leaders, not lead-without-end]
  sometimes: [elected, sent(any)]
  holds-at: { 50ms: [not leader-changes(1)] }
