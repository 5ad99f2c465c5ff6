name: A partition makes two leaders
until: 1s
cluster:
  algorithm: bully
  nodes: 5
  initial-leader: 5
  safety: classic
  heartbeat: off
  timeout: 2ms
network: { latency: 1ms }
faults:
  - { at: 1ms, partition: [[1, 2, 3], [4, 5]] }
  - { at: 1ms, elect: 3 }
