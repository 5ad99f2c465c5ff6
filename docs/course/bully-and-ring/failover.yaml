name: Bully and Ring after a crash
until: 5s
warm-up: 2s
network: { latency: { uniform: [1ms, 5ms] } }
faults: [{ at: { uniform: [3s, 3100ms] }, crash: leader }]
sweep: { algorithm: [bully, ring], safety: [classic, tokens, leased], nodes: [5, 12], seeds: 0..49 }
