name: the highest node listens too, at its first start and at its second
until: 2500ms
cluster: { nodes: 3, heartbeat: 100ms, timeout: 500ms }
network: { latency: 1ms }
faults:
  - { at: 1250ms, crash: 3, for: 50ms }
expect:
  always: [not leads(1), not leads(2)]
  holds-at:
    490ms: [not leader-changes(1)]
    1200ms: [agreed-leader(3)]
    1790ms: [not leads(3)]
    2490ms: [agreed-leader(3)]
