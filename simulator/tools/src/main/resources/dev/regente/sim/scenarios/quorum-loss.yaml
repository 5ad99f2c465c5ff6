# From "Omni-Paxos" (Ng, Haridi and Carbone, EuroSys 2023). The leader, 5, keeps only its link to node 1, which reaches all
name: quorum loss
seed: 1
until: 30s
cluster: { algorithm: bully, safety: leased, nodes: 5, heartbeat: 100ms, timeout: 500ms, lease: 500ms }
network: { latency: 1ms }
faults:
  - { at: 5s, partition: [[2], [3], [4], [5]] }
expect:
  always: [not leader-changes(3)]
  leader-at: { 4s: 5, 8s: 1, 29s: 1 }
