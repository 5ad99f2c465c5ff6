# Uses every section of the format; run alone and as the base of a sweep.
name: every section
seed: 42
until: 60s
cluster:
  algorithm: bully
  safety: leased
  nodes: 5
  down: [5]
  heartbeat: 100ms
  timeout: 500ms
  lease: 500ms
  preemption: { afterStable: 3s }
  initial-leader: 5
network: { latency: {uniform: [1ms, 5ms]}, loss: 1%, duplicate: 0.1%, reorder: true }
clocks: { drift: 200ppm, skew: 50ms }
storage: { lose-unsynced: true, torn-writes: true }
faults:
  - { at: 5s, crash: leader }
  - { at: 9s, restart: 5 }
  - { at: 10s, pause: 3, for: 2s }
  - { at: 12s, partition: [[1, 2], [3, 4, 5]], heal: 18s }
  - { at: 20s, cut: 3->4, for: 1s }
  - { when: elected(4), crash: 4 }
  - { match: COORDINATOR 5->2, nth: 1, do: drop }
  - { at: 25s, release: COORDINATOR 5->2 }
  - { every: {exponential: 8s}, pick: {crash-restart: 3, isolate-one: 2, swizzle-clog: 1}, until: 45s }
workload: { app: register, clients: 4, rate: 20/s, fencing: true }
expect:
  always: [one-leader-per-term, tokens-only-grow]
  eventually: { agreed-leader: 2s }
  leader-at: { 8s: 4, 30s: 5 }
  sometimes: [two-self-styled-leaders]
sweep: { nodes: [3, 5, 9], network.loss: [0%, 1%, 5%], seeds: 0..999 }
