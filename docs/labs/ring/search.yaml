# regente sim explore tries every order of messages
name: a ring of four nodes, in every order
until: 10s
cluster: { algorithm: "class:Ring", nodes: 4, heartbeat: off }
expect:
  always: [not leads(1), not leads(2), not leads(3), not conflicting-views, not leader-changes(2)]
  eventually: { agreed-leader(4): 5s }
