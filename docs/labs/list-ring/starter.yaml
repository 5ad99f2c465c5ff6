name: node 2 starts an election, and crashes before its end
until: 8s
cluster: { nodes: 5, starters: [2], heartbeat: 100ms, timeout: 500ms, detector: perfect }
network: { latency: 20ms }
# lab.yaml sets the moment
faults: [{ at: 30ms, crash: 2 }]
expect:
  always: [not messages(any 60)]
  sometimes: [sent(any)]
