name: node 3 crashes when it has voted, and nodes 1 and 3 when node 1 is elected; then node 2 asks them for their votes
until: 30s
cluster: { nodes: 3, heartbeat: 100ms, timeout: 500ms, down: [2] }
network: { latency: { uniform: [1ms, 5ms] } }
faults:
  - { at: 0s, slow-disk: 1, by: 150ms, for: 2s }
  - { at: 0s, slow-disk: 3, by: 50ms, for: 2s }
  # a node with a slow clock waits longer: node 1 is elected first, or the run ends
  - { at: 510ms, drift-clock: 3, by: -50% }
  - { when: elected(3), crash: all }
  - { when: elected(1), drift-clock: 3, by: 0% }
  - { when: sent(any 3->1), crash: 3, for: 15ms }
  - { when: elected(1), crash: [1, 3], for: 5ms }
  - { when: elected(1), after: 10ms, restart: 2 }
  # a clock that jumps ends the wait for a leader: node 2 asks for votes when the promises have ended
  - { when: elected(1), after: 530ms, jump-clock: 2, by: 5s }
  - { when: elected(1), after: 4s, crash: all }
expect:
  always: [one-leader-per-term, not lead-without-end]
  sometimes: [elected, sent(any)]
  holds-at: { 50ms: [not leader-changes(1)] }
