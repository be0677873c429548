# What holds where neither the region's file nor its profile says otherwise.
spec:
  profile: standard
  selector: {models: ["*"]}
  analysis:
    interval: 30s
    minSampleSize: 400
    maxDuration: 2h
    alpha: {rollback: 0.01, promote: 0.05}
    onInconclusive: pause
    onNoData: wait
  probation: {duration: 1h}
  watch: {onAlarm: alert}
  gates:
    allowUrgent: true
    approvals: {count: 1, role: approver, deadline: 24h}
    requires: []
  rollback:
    minor: immediate
    recovery: {window: 2m}
  partition: {onPartition: rollback, after: 60s}
  accepts:
    others: {forbidStrategies: [], requireApproval: false}
