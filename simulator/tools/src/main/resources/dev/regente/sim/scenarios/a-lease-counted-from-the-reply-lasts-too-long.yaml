# Without the send stamp leases overlap by up to the delay of a reply
name: a lease counted from the reply lasts too long
seed: 1
until: 20s
cluster: { algorithm: bully, safety: leased, nodes: 3, heartbeat: 100ms, timeout: 500ms, lease: 500ms, without: [lease-from-send] }
network: { latency: 1ms }
faults:
  - { at: 3s, slow-link: any->3, by: 300ms, for: 10s }
  - { at: 6s, cut: 3->any, for: 5s }
workload: { app: register, clients: 4, rate: 100/s, fencing: true }
expect:
  leased:
    always: [one-leader-per-term]
    sometimes: [two-self-styled-leaders, not one-leader-at-a-time]
