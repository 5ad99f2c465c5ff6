# regente sim explore tries every order of messages, timers and writes
name: an election by majority among three nodes, in every order
until: 10s
cluster: { algorithm: "class:Majority", nodes: 3, heartbeat: 100ms, timeout: 500ms }
expect: { always: [one-leader-per-term, not lead-without-term] }
