# What holds where the administrators' file does not say otherwise.
spec:
  barrier: waves
  bakeTime: 0s
  maxConcurrentRollouts: 4
  policyQuorum: majority
  regionLostAfter: 5m
  rollbackVote:
    quorum: majority
    votes: {}
    veto: []
    alpha: 0.01
    alphaVote: 0.1
    deadline: 30s
    onSilence: abstain
    untrustedRegions: 0
    abortScope: fleet
