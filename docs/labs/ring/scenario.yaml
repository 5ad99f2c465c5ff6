name: an election on a ring
until: 10s
cluster: { nodes: 5, heartbeat: off }
network: { latency: { uniform: [1ms, 20ms] } }
expect: { always: [not leader-changes(2), not messages(any 100)] }
