name: one round of votes
until: 1s
cluster: { algorithm: "class:Voter", nodes: 3, timeout: 20ms }
network: { latency: { uniform: [5ms, 15ms] }, loss: 10% }
