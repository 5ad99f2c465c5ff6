name: "Bully: 7 has crashed, 4 notices"
until: 1s
cluster:
  algorithm: bully
  ids: [0, 1, 2, 3, 4, 5, 6, 7]
  down: [7]
  starters: [4]
  safety: classic
  heartbeat: off
  timeout: 2ms
network: { latency: 1ms }
