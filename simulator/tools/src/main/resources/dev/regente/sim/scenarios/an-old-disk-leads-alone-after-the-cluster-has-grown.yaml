# without: [] shows the same run with the rule: 1 stops as soon as it meets the others
name: an old disk leads alone after the cluster has grown
seed: 1
until: 14s
cluster: { algorithm: bully, safety: leased, nodes: 3, heartbeat: 100ms, timeout: 300ms, lease: 500ms, without: [members-descend] }
network: { latency: 1ms }
faults:
  - { at: 0s, members: [1] }
  - { at: 1s, members: [1, 2, 3] }
  # 1 comes back with its disk from the time when it was the only voter, and cannot reach the others
  - { at: 3s, partition: [[1], [2, 3]] }
  - { at: 3s, restore: 1, to: 2500ms ago }
  - { at: 5s, heal: all }
expect:
  sometimes: [not one-leader-at-a-time, not one-leader-once-connected]
