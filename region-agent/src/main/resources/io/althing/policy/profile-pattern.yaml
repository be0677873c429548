# Commonly recommended triggers: accuracy 5 points lower, p95 latency 50 % higher, or 2 % errors. It needs labels.
spec:
  strategy:
    canary:
      steps:
        - {setWeight: 5}
        - {pause: {duration: 30m}}
        - {setWeight: 25}
        - {pause: {duration: 30m}}
        - {setWeight: 50}
        - {pause: {duration: 30m}}
        - {setWeight: 100}
  analysis:
    maxDuration: 4h
    metrics:
      - {name: accuracy, kind: rate, bad: decrease, rollbackBeyond: {absolute: 0.05}, promoteWithin: {absolute: 0.1}, labelWindow: 10m, share: 0.4, critical: true}
      - {name: latency_p95, kind: quantile, quantile: 0.95, bad: increase, rollbackBeyond: {ratio: 1.5}, promoteWithin: {ratio: 2}, share: 0.3}
      - {name: error_rate, kind: rate, bad: increase, rollbackBeyond: {absolute: 0.01}, promoteWithin: {absolute: 0.03}, slo: 0.02, share: 0.3, critical: true}
