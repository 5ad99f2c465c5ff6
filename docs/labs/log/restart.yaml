name: a follower misses sales; later all nodes crash and restart
until: 8s
cluster: { nodes: 3, heartbeat: 200ms, timeout: 500ms }
network: { latency: { uniform: [1ms, 20ms] } }
faults:
  # a clock that jumps ends the wait for a leader, and a slow clock makes it longer
  - { at: 10ms, jump-clock: 1, by: 5s }
  - { at: 400ms, crash: 3, for: 2s }
  - { at: 1500ms, crash: 1, for: 100ms }
  - { at: 4500ms, crash: all, for: 100ms }
expect: { always: [one-leader-per-term, not messages(any 800)] }
