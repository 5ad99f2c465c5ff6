name: the leader loses all followers
until: 8s
cluster: { nodes: 3, heartbeat: 100ms, timeout: 500ms }
network: { latency: 1ms }
faults:
  - { when: elected(2), crash: all }
  - { when: elected(3), crash: all }
  - { when: elected(1), after: 1s, crash: [2, 3] }
expect:
  always: [not two-self-styled-leaders, not lead-without-end]
  leads-to:
    - { from: elected(1), to: leaderless(1), within: 2300ms }
    - { from: revoked(1), to: sent(any 1->2), within: 2500ms }
  holds-at: { 50ms: [not leader-changes(1)] }
