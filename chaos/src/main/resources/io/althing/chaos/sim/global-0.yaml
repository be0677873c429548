# Two waves, the majority decides.
apiVersion: althing.io/v1
kind: GlobalPolicy
metadata: {owner: simulation}
spec:
  waves:
    - [R0, R2]
    - [R1]
# five:     - [R3, R4]
  barrier: waves
  bakeTime: 1s
  policyQuorum: all
  regionLostAfter: 15s
  rollbackVote:
    quorum: majority
    alpha: 0.000001
    alphaVote: 0.1
    deadline: 30s
