name: node 2 crashes while a message is on its way to it
until: 4s
cluster: { nodes: 5, starters: [1], heartbeat: 100ms, timeout: 500ms, detector: perfect }
network: { latency: 20ms }
# lab.yaml sets the moment
faults: [{ at: 10ms, crash: 2 }]
expect:
  always: [not messages(any 40)]
  sometimes: [sent(any 1->3)]
  holds-at: { 1500ms: [agreed-leader(5)] }
