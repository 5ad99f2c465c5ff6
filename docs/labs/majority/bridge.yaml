name: nodes 1 and 2 stop hearing each other, and node 3 hears both
until: 6s
cluster: { nodes: 3, heartbeat: 100ms, timeout: 500ms }
network: { latency: { uniform: [1ms, 20ms] } }
faults:
  # a node with a slow clock waits longer: first node 1 is a candidate, then node 2
  - { at: 0s, drift-clock: 1, by: 50% }
  - { at: 0s, drift-clock: [2, 3], by: -50% }
  - { at: 1s, drift-clock: [1, 2], by: 0% }
  - { at: 2s, cut: 1--2 }
expect:
  sometimes: [sent(any)]
  leads-to: [{ from: elected(2), to: not leads(1), within: 1500ms }]
  holds-at: { 50ms: [not leader-changes(1)] }
