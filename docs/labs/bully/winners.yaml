name: node 5 returns while node 4 says that it leads
until: 10s
cluster: { nodes: 5, heartbeat: 100ms, timeout: 500ms, detector: perfect, down: [5] }
network: { latency: 20ms }
faults: [{ when: elected(4), after: 10ms, restart: 5 }]
expect: { always: [not messages(any 400), not follows(5 4)] }
