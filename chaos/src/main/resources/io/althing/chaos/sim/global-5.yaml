# Silence keeps; a short deadline.
apiVersion: althing.io/v1
kind: GlobalPolicy
metadata: {owner: simulation}
spec:
  waves:
    - [R0, R1, R2]
# five:     - [R3, R4]
  barrier: waves
  bakeTime: 1s
  policyQuorum: majority
  regionLostAfter: 15s
  rollbackVote:
    quorum: majority
    onSilence: keep
    alpha: 0.000001
    alphaVote: 0.1
    deadline: 4s
