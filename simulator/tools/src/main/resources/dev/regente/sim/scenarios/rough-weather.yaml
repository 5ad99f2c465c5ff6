# Everything at once, then calm: loss, late copies, a one-way cut, a pause, slow disks, a power cut of the whole cluster.
name: rough weather
system: election
seed: 11
until: 90s
cluster: { algorithm: bully, safety: leased, nodes: 5, heartbeat: 100ms, timeout: 500ms, lease: 500ms }
network: { latency: { exponential: 5ms }, loss: 2%, duplicate: 1%, straggle: 1000ppm, straggler: 3s, reorder: true }
clocks: { drift: 200ppm, skew: 1h }
storage: { sync: { uniform: [500us, 20ms] }, lose-unsynced: true }
faults:
  - { at: 10s, cut: 5->3, for: 8s }
  - { at: 15s, pause: leader, for: 2s }
  - { at: 20s, slow-disk: random, by: 800ms, for: 15s }
  - { at: 30s, crash: all, silent: true, for: 2s }
  - { at: 40s, partition: [[1], [3, 4, 5]], heal: 45s }
