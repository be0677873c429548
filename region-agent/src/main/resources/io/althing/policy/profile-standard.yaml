# One person approves, and the rest is automatic.
spec:
  strategy:
    canary:
      steps:
        - {setWeight: 1}
        - {pause: {duration: 20m}}
        - {setWeight: 5}
        - {pause: {duration: 20m}}
        - {setWeight: 25}
        - {pause: {duration: 20m}}
        - {setWeight: 100}
  analysis:
    metrics:
      - {name: error_rate, kind: rate, bad: increase, rollbackBeyond: {absolute: 0.001}, promoteWithin: {absolute: 0.01}, share: 0.6, critical: true}
      - {name: latency_p95, kind: quantile, quantile: 0.95, bad: increase, rollbackBeyond: {ratio: 1.2}, promoteWithin: {ratio: 1.5}, share: 0.4}
