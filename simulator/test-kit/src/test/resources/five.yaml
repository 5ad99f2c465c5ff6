# Five nodes, nothing fails.
name: five
until: 5s
cluster: { algorithm: le-lann, nodes: 5, heartbeat: off }
network: { latency: { uniform: [1ms, 5ms] } }
