name: messages are lost, doubled and overtaken
until: 7s
cluster: { nodes: 3, heartbeat: 200ms, timeout: 500ms }
network: { latency: { uniform: [1ms, 120ms] }, loss: 5%, duplicate: 20%, reorder: true }
expect: { always: [one-leader-per-term, not messages(any 1200)] }
