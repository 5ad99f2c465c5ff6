name: the leader's clock is 1 % slow, and that of node 3 is 1 % fast
until: 300s
cluster: { nodes: 3, heartbeat: 25ms, timeout: 5s, down: [2] }
network: { latency: 500us }
storage: { sync: 500us }
faults:
  - { at: 0s, drift-clock: 1, by: -1% }
  # a node with a slow clock waits longer: node 1 is elected first, or the run ends
  - { at: 0s, cut: 1--2 }
  - { at: 5100ms, drift-clock: 3, by: -50% }
  - { when: elected(3), crash: all }
  - { when: elected(1), drift-clock: 3, by: 1% }
  - { when: elected(1), after: 300ms, cut: 1->3 }
  # a clock that jumps ends the wait for a leader: node 2 asks for votes
  - { when: elected(1), after: 300ms, restart: 2 }
  - { when: elected(1), after: 310ms, jump-clock: 2, by: 50s }
  - { when: elected(1), after: 320ms, jump-clock: 2, by: 50s }
  - { when: elected(1), after: 5256ms, jump-clock: 2, by: 50s }
  - { when: elected(1), after: 5306ms, jump-clock: 2, by: 50s }
  - { when: leader-changes(2), crash: all }
  - { when: elected(1), after: 45s, crash: all }
expect:
  always: [not two-self-styled-leaders, not lead-without-end]
  sometimes: [elected, sent(any)]
  holds-at: { 50ms: [not leader-changes(1)] }
