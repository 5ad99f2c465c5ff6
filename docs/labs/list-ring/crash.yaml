name: the leader crashes, and then the next one
until: 12s
cluster: { ids: [3, 5, 1, 4, 2], starters: [1], heartbeat: 100ms, timeout: 500ms, detector: perfect }
network: { latency: { uniform: [1ms, 20ms] } }
faults: [{ at: 1s, crash: 5 }, { at: 6s, crash: 4 }]
expect:
  always: [not messages(any 400)]
  sometimes: [sent(any 3->1)]
  holds-at: { 900ms: [agreed-leader(5)], 5900ms: [agreed-leader(4)] }
