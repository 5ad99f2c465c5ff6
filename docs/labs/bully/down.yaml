name: node 5 is down, and answers take up to 300 ms
until: 10s
cluster: { nodes: 5, heartbeat: 100ms, timeout: 500ms, detector: perfect, down: [5] }
network: { latency: { uniform: [120ms, 150ms] } }
expect:
  always: [not messages(any 400), not leads(1), not leads(2), not leads(3)]
  sometimes: [sent(any 4->5), sent(any 4->1)]
