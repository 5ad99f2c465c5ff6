# From "Omni-Paxos" (Ng, Haridi and Carbone, EuroSys 2023). The leader, 5, is cut off. Only node 1, which was away, reaches a majority
name: constrained election
seed: 1
until: 30s
cluster: { algorithm: bully, safety: leased, nodes: 5, heartbeat: 100ms, timeout: 500ms, lease: 500ms }
network: { latency: 1ms }
faults:
  - { at: 2s, partition: [[1], [2, 3, 4, 5]], for: 3s }
  - { at: 5s, partition: [[5], [1, 2, 3, 4]] }
  - { at: 5s, partition: [[2], [3], [4]] }
expect:
  always: [not leader-changes(3)]
  leader-at: { 4s: 5, 8s: 1, 29s: 1 }
