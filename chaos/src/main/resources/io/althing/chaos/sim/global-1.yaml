# One wave, everybody must agree.
apiVersion: althing.io/v1
kind: GlobalPolicy
metadata: {owner: simulation}
spec:
  waves:
    - [R0, R1, R2]
# five:     - [R3, R4]
  barrier: waves
  bakeTime: 0s
  policyQuorum: majority
  regionLostAfter: 12s
  rollbackVote:
    quorum: all
    alpha: 0.000001
    alphaVote: 0.1
    deadline: 10s
