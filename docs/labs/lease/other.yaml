name: node 8 has made a promise to node 4, and starts again
until: 60s
cluster: { ids: [4, 6, 8], heartbeat: 200ms, timeout: 1s, down: [6] }
network: { latency: { uniform: [1ms, 5ms] } }
faults:
  # a node with a slow clock waits longer: node 4 is elected first, or the run ends
  - { at: 0s, cut: 4--6 }
  - { at: 1010ms, drift-clock: 8, by: -50% }
  - { when: elected(8), crash: all }
  - { when: elected(4), drift-clock: 8, by: 0% }
  - { when: elected(4), after: 1s, cut: 4->8 }
  - { when: elected(4), after: 1s, crash: 8, for: 5ms }
  # a clock that jumps ends the wait for a leader: node 6 asks for votes
  - { when: elected(4), after: 900ms, restart: 6 }
  - { when: elected(4), after: 910ms, jump-clock: 6, by: 9s }
  - { when: elected(4), after: 940ms, jump-clock: 6, by: 9s }
  - { when: elected(4), after: 1020ms, jump-clock: 6, by: 9s }
  - { when: elected(4), after: 1600ms, jump-clock: 6, by: 9s }
  - { when: elected(4), after: 8s, crash: all }
expect:
  always: [not two-self-styled-leaders, not lead-without-end]
  sometimes: [elected, sent(any)]
  holds-at: { 50ms: [not leader-changes(1)] }
