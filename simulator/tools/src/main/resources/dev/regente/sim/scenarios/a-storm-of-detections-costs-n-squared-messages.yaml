# All detect together: exactly (n-1)^2 + n-2 messages
# For the other levels: --set cluster.heartbeat=100ms --set cluster.safety=tokens (or leased).
name: a storm of detections costs n squared messages
seed: 1
until: 20s
cluster: { algorithm: bully, safety: classic, nodes: 5, heartbeat: off, timeout: 500ms, lease: 500ms, down: [5], starters: all }
network: { latency: 1ms }
workload: { app: register, clients: 4, rate: 100/s, fencing: true }
expect:
  classic:
    sometimes: [messages(ELECTION 10), messages(OK 6), messages(COORDINATOR 3)]
    always: [not messages(ELECTION 11), not messages(OK 7), not messages(COORDINATOR 4)]
    eventually: { agreed-leader(4): 3s }
  tokens:
    always: [one-leader-per-term, tokens-only-grow, no-stale-writes]
    eventually: { agreed-leader: 6s }
  leased:
    always: [one-leader-per-term, tokens-only-grow, one-leader-at-a-time, no-stale-writes]
    eventually: { agreed-leader: 6s }
