name: a lower node crashes and returns
until: 10s
cluster: { nodes: 5, heartbeat: 100ms, timeout: 500ms, detector: perfect }
network: { latency: { uniform: [1ms, 20ms] } }
faults: [{ at: 2s, crash: 3, for: 2s }]
expect:
  always: [not messages(any 400), not leads(3)]
  sometimes: [sent(any 3->4), sent(any 3->5)]
  # node 4, which node 3 asks, starts an election too
  leads-to: [{ from: started(3), to: sent(any 4->5), within: 200ms }]
