until: 5s
cluster: { algorithm: bully, safety: leased, nodes: 3, lease: 1s, timeout: 200ms, heartbeat: 50ms, settings: { restart-lease: 200ms } }
faults:
  - { at: 500ms, cut: 3--1 }
  - { at: 2s, crash: 2, for: 5ms }
