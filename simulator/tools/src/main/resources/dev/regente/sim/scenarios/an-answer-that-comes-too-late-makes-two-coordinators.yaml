# OK takes longer than T1, both announce, and nobody suspects anybody
# For the other levels: --set cluster.heartbeat=100ms --set cluster.safety=tokens (or leased).
name: an answer that comes too late makes two coordinators
seed: 1
until: 20s
cluster: { algorithm: bully, safety: classic, nodes: 5, heartbeat: off, timeout: 500ms, lease: 500ms, down: [5], starters: [3] }
network: { latency: 1ms }
faults:
  - { match: OK 4->3, nth: 1, do: delay 600ms }
  - { match: COORDINATOR 3->1, nth: 1, do: delay 50ms }
workload: { app: register, clients: 4, rate: 100/s, fencing: true }
expect:
  classic:
    sometimes: [elected(3), elected(4)]
    holds-at: { 15s: [follows(1 3), follows(2 4), follows(3 4), leads(4)] }
  tokens:
    always: [one-leader-per-term, tokens-only-grow, no-stale-writes]
    eventually: { agreed-leader: 6s }
  leased:
    always: [one-leader-per-term, tokens-only-grow, one-leader-at-a-time, no-stale-writes]
    eventually: { agreed-leader: 6s }
