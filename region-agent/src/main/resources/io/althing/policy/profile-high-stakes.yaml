# Two people approve, and the steps are small and slow.
spec:
  strategy:
    canary:
      steps:
        - {setWeight: 1}
        - {pause: {duration: 30m}}
        - {setWeight: 5}
        - {pause: {duration: 1h}}
        - {setWeight: 25}
        - {pause: {duration: 1h}}
        - {setWeight: 50}
        - {pause: {duration: 1h}}
        - {setWeight: 100}
  analysis:
    minSampleSize: 1000
    maxDuration: 12h
    metrics:
      - {name: error_rate, kind: rate, bad: increase, rollbackBeyond: {absolute: 0.001}, promoteWithin: {absolute: 0.005}, share: 0.6, critical: true}
      - {name: latency_p95, kind: quantile, quantile: 0.95, bad: increase, rollbackBeyond: {ratio: 1.2}, promoteWithin: {ratio: 1.5}, share: 0.4}
  gates:
    approvals: {count: 2}
