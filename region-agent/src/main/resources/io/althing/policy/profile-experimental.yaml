# No approval. The canary waits for `althing rollout promote`, and harm is still rolled back at once.
spec:
  strategy:
    canary:
      steps:
        - {setWeight: 5}
        - {pause: {}}
        - {setWeight: 100}
  analysis:
    minSampleSize: 100
    maxDuration: 24h
    metrics:
      - {name: error_rate, kind: rate, bad: increase, rollbackBeyond: {absolute: 0.005}, promoteWithin: {absolute: 0.02}, share: 0.6, critical: true}
      - {name: latency_p95, kind: quantile, quantile: 0.95, bad: increase, rollbackBeyond: {ratio: 1.5}, promoteWithin: {ratio: 2}, share: 0.4}
  gates:
    approvals: {count: 0}
