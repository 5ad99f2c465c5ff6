name: other numbers, a longer heartbeat and a longer timeout
until: 11s
cluster: { ids: [20, 31, 7], heartbeat: 300ms, timeout: 3s }
network: { latency: 1ms }
faults:
  - { at: 1s, cut: 31->any, for: 2s }
  - { at: 5900ms, crash: 31 }
expect:
  always: [not suspected(7), not suspected(20), not suspicions(31 3)]
  sometimes: [sent(any 7->20), sent(any 7->31), sent(any 20->7), sent(any 20->31), sent(any 31->7), sent(any 31->20)]
  holds-at:
    5890ms: [not suspicions(31 1), messages(any 102), not messages(any 139), agreed-leader(31)]
    10900ms: [suspects(7 31), suspects(20 31), agreed-leader(20)]
