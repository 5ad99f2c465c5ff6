name: node 4 is down, and the leader crashes
until: 8s
cluster: { nodes: 5, heartbeat: 100ms, timeout: 500ms, detector: perfect, down: [4] }
network: { latency: { uniform: [1ms, 20ms] } }
faults: [{ at: 3s, crash: leader }]
expect:
  always: [not messages(any 400)]
  sometimes: [sent(any 1->3)]
  leads-to: [{ from: crashed(5), to: agreed-leader(3), within: 2s }]
