name: other numbers, a longer heartbeat and a longer timeout
until: 9s
cluster: { ids: [20, 31, 7], heartbeat: 300ms, timeout: 3s }
network: { latency: 1ms }
faults:
  - { at: 5500ms, cut: 31->any, for: 2s }
expect:
  always: [not leader-changes(2), not messages(any 205)]
  sometimes: [sent(any 7->20), sent(any 7->31), sent(any 20->7), sent(any 20->31), sent(any 31->7), sent(any 31->20)]
  holds-at:
    2950ms: [not leader-changes(1)]
    6200ms: [agreed-leader(31)]
    8990ms: [messages(any 162), agreed-leader(31)]
