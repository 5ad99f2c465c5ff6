name: the node that answered crashes
until: 10s
cluster: { nodes: 5, heartbeat: 100ms, timeout: 500ms, detector: perfect, down: [5] }
network: { latency: { uniform: [1ms, 20ms] } }
faults: [{ at: 200ms, crash: 4 }]
expect: { always: [not messages(any 400), not leads(1), not leads(2)] }
