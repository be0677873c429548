question: Do the others finish a rollout without a region that is silent past regionLostAfter, and is it on hold from its return until it is released?
duration: 45s
workload:
  rate: 2
  rollouts: {versions: [good], users: 10, patience: 2m, regionLostAfter: 20s}
timeline:
  - {at: 1s, for: 25s, fault: lost-region, with: {region: ap-south}}
expect:
  acknowledgedWrites: 10
