# Node 3 only votes. With it, either server can lead, and the preferred one returns once it reaches the other
name: two servers and a witness
seed: 1
until: 30s
cluster:
  nodes: 3
  preemption: { afterStable: 2s }
  settings: { roles: [voter, voter, witness], priorities: [1, 0, 0] }
faults:
  - { at: 5s, crash: 1, for: 3s }
  - { at: 7s, cut: 1--2, for: 8s }
expect:
  always: [one-leader-at-a-time, role-is-respected]
  leader-at: { 4s: 1, 14s: 2, 29s: 1 }
