name: "Ring: 4 has crashed, 2 notices"
until: 1s
cluster:
  algorithm: ring
  ids: [1, 2, 3, 4]
  down: [4]
  starters: [2]
  safety: classic
  heartbeat: off
  timeout: 2ms
network: { latency: 1ms }
