# A campaign needs a write of the candidate and one of the voters. It had one timeout for both, so that it always failed.
name: two writes longer than the timeout
system: election
until: 20s
cluster: { algorithm: bully, safety: leased, nodes: 3, heartbeat: 100ms, timeout: 500ms, lease: 500ms }
storage: { sync: 300ms }
faults:
  - { at: 10s, crash: 3 }
expect:
  leader-at: { 9s: 3, 19s: 2 }
