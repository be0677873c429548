question: Does a cluster keep its promises while a bad and a good version are rolled out and requests are repeated?
duration: 120s
workload:
  rate: 5
  rollouts: {versions: [bad, good], users: 15, patience: 90s}
timeline:
  - {at: 5s, for: 10s, fault: duplicate-requests}
expect:
  acknowledgedWrites: 20
