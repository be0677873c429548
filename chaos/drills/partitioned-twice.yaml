question: Does what a partitioned region did alone enter the log exactly once and in order, when the link breaks again half-way through healing?
duration: 45s
workload:
  rate: 2
  rollouts: {versions: [good, bad], users: 10, patience: 30s}
timeline:
  - {at: 1s, for: 12s, fault: broken-healing, with: {region: ap-south}}
  - {at: 15s, for: 12s, fault: broken-healing, with: {region: ap-south}}
expect:
  acknowledgedWrites: 10
