# Crashes, lost and reordered messages, pauses, slow disks and requests of the application.
name: faults that the models describe
until: 8s
cluster: { algorithm: bully, safety: tokens, nodes: 3, timeout: 300ms, lease: 1s }
network: { latency: { uniform: [1ms, 40ms] }, loss: 3%, duplicate: 2%, reorder: true }
storage: { sync: { uniform: [1ms, 30ms] } }
clocks: { skew: 1h }
workload: { app: commands, rate: 1/s }
faults:
  - every: { exponential: 600ms }
    pick: { crash-restart: 2, crash-leader: 2, power-cut: 1, pause-one: 1, pause-leader: 2, isolate-leader: 1, cut-one-way: 1, slow-disk: 1 }
    lasting: { uniform: [50ms, 1500ms] }
    until: 7s
