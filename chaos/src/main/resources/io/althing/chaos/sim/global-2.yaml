# One after the other, one vote is enough.
apiVersion: althing.io/v1
kind: GlobalPolicy
metadata: {owner: simulation}
spec:
  waves:
    - [R1]
    - [R0]
    - [R2]
# five:     - [R3, R4]
  barrier: waves
  bakeTime: 2s
  policyQuorum: majority
  regionLostAfter: 20s
  rollbackVote:
    quorum: any
    alpha: 0.01
    alphaVote: 0.1
    deadline: 15s
