# A veto, and a vote that counts twice.
apiVersion: althing.io/v1
kind: GlobalPolicy
metadata: {owner: simulation}
spec:
  waves:
    - [R0, R2]
    - [R1]
# five:     - [R3, R4]
  barrier: waves
  bakeTime: 3s
  policyQuorum: majority
  regionLostAfter: 12s
  rollbackVote:
    quorum: majority
    votes: {R1: 2}
    veto: [R0]
    alpha: 0.0001
    alphaVote: 0.1
    deadline: 12s
