name: the leader crashes and returns
until: 10s
cluster: { nodes: 5, heartbeat: 100ms, timeout: 500ms, detector: perfect }
network: { latency: { uniform: [1ms, 20ms] } }
faults: [{ at: 2s, crash: 5, for: 3s }]
expect: { always: [not messages(any 400)], holds-at: { 4900ms: [agreed-leader(4)] } }
