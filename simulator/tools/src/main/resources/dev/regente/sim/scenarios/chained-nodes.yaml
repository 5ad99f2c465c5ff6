# From "Omni-Paxos" (Ng, Haridi and Carbone, EuroSys 2023). Node 2 loses its link to the leader, 3, and node 1 reaches both
name: chained nodes
seed: 1
until: 30s
cluster: { algorithm: bully, safety: leased, nodes: 3, heartbeat: 100ms, timeout: 500ms, lease: 500ms }
network: { latency: 1ms }
faults:
  - { at: 5s, cut: 2--3 }
expect:
  always: [not leader-changes(2)]
  leader-at: { 4s: 3, 8s: 3, 29s: 3 }
