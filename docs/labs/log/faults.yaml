name: crashes, partitions and slow disks at random
until: 10s
cluster: { nodes: 3, heartbeat: 200ms, timeout: 500ms }
network: { latency: { uniform: [1ms, 40ms] }, duplicate: 5%, reorder: true }
faults:
  - { every: { exponential: 500ms }, pick: { crash-leader: 3, isolate-leader: 3, crash-restart: 1, split: 2, slow-disk: 1 }, lasting: { uniform: [100ms, 1500ms] }, until: 6s }
expect: { always: [one-leader-per-term, not messages(any 1500)] }
