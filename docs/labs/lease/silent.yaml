name: nodes that have restarted do not vote for a timeout, not even for themselves
until: 500ms
cluster: { nodes: 7, heartbeat: 100ms, timeout: 500ms }
network: { latency: 1ms }
faults:
  - { at: 1ms, crash: all, for: 1ms }
expect:
  always: [not two-self-styled-leaders, not lead-without-end]
  holds-at: { 490ms: [not messages(any 1)] }
