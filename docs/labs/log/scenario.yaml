name: three nodes record sales
until: 4s
cluster: { nodes: 3, heartbeat: 200ms, timeout: 500ms }
network: { latency: { uniform: [1ms, 20ms] } }
expect: { always: [one-leader-per-term, not messages(any 400)] }
