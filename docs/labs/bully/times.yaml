name: other numbers and a longer timeout; the highest is down, and answers take 1200 ms
until: 15s
cluster: { ids: [7, 40, 3, 12], down: [40], heartbeat: 400ms, timeout: 2s, detector: perfect }
network: { latency: 600ms }
expect:
  always: [not messages(any 400), not leads(3), not leads(7)]
  holds-at: { 14s: [agreed-leader(12)] }
