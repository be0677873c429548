# promtool test rules alerts.test.yml
rule_files: [alerts.yml]
evaluation_interval: 15s
tests:
  - name: a rollback and a rollout that needs a person are told once, though three nodes count them
    interval: 15s
    input_series:
      - {series: 'althing_rollbacks_total{instance="a"}', values: '0 0 0 1 1x60'}
      - {series: 'althing_rollbacks_total{instance="b"}', values: '0 0 0 1 1x60'}
      - {series: 'althing_rollouts_total{state="escalated", instance="a"}', values: '0 0 0 1 1x60'}
    alert_rule_test:
      - {eval_time: 30s, alertname: AlthingRolledBack, exp_alerts: []}
      - eval_time: 2m
        alertname: AlthingRolledBack
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations: {summary: A model version was rolled back, runbook: "docs/MONITORING.md#althingrolledback"}
      - eval_time: 2m
        alertname: AlthingRolloutNeedsPerson
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations:
              summary: A rollback is not confirmed, or its users are not known to have recovered
              runbook: "docs/MONITORING.md#althingrolloutneedsperson"
      - {eval_time: 15m, alertname: AlthingRolledBack, exp_alerts: []}
  - name: users who do not recover in one region need a person, though the rollout goes on
    interval: 15s
    input_series:
      - {series: 'althing_failed_recoveries_total{instance="a"}', values: '0 0 0 1 1x60'}
    alert_rule_test:
      - eval_time: 2m
        alertname: AlthingRolloutNeedsPerson
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations:
              summary: A rollback is not confirmed, or its users are not known to have recovered
              runbook: "docs/MONITORING.md#althingrolloutneedsperson"
  - name: a canary that looks worse, and a version that fails
    interval: 15s
    input_series:
      - {series: 'althing_log_wealth{instance="a"}', values: '0 1 3 0'}
      - {series: 'althing_log_wealth_bound{instance="a"}', values: '4.6 4.6 4.6 0'}
      - {series: 'althing_gateway_errors_total{instance="a", model="digits", version="v2", arm="stable"}', values: '0+1x60'}
      - {series: 'althing_gateway_requests_total{instance="a", model="digits", version="v2", arm="stable"}', values: '0+10x60'}
    alert_rule_test:
      - {eval_time: 15s, alertname: AlthingCanaryLooksWorse, exp_alerts: []}
      - eval_time: 30s
        alertname: AlthingCanaryLooksWorse
        exp_alerts:
          - exp_labels: {severity: info, instance: a}
            exp_annotations:
              summary: The evidence against a canary at a is half-way to a rollback
              runbook: "docs/MONITORING.md#althingcanarylooksworse"
      - {eval_time: 45s, alertname: AlthingCanaryLooksWorse, exp_alerts: []}
      - eval_time: 10m
        alertname: AlthingVersionFails
        exp_alerts:
          - exp_labels: {severity: critical, instance: a, model: digits, version: v2}
            exp_annotations:
              summary: digits v2 fails 10% of its requests at a
              runbook: "docs/MONITORING.md#althingversionfails"
  - name: a model that refuses all callers, and one that refuses half of them
    interval: 15s
    input_series:
      - {series: 'althing_gateway_refused_total{instance="a", model="digits", version="v2", arm="stable"}', values: '0+10x60'}
      - {series: 'althing_gateway_requests_total{instance="a", model="digits", version="v2", arm="stable"}', values: '7x60'}
      - {series: 'althing_gateway_refused_total{instance="a", model="chat", version="v1", arm="stable"}', values: '0+10x60'}
      - {series: 'althing_gateway_requests_total{instance="a", model="chat", version="v1", arm="stable"}', values: '0+10x60'}
    alert_rule_test:
      - {eval_time: 4m, alertname: AlthingModelRefusesCallers, exp_alerts: []}
      - eval_time: 10m
        alertname: AlthingModelRefusesCallers
        exp_alerts:
          - exp_labels: {severity: warning, instance: a, model: digits}
            exp_annotations:
              summary: digits refuses 100% of its requests at a
              runbook: "docs/MONITORING.md#althingmodelrefusescallers"
  - name: feedback that is all lost beside a canary, lost at one of two agents, lost without a canary, and left out by busy agents
    interval: 15s
    input_series:
      - {series: 'althing_feedback_total{instance="a", model="digits", status="unknown"}', values: '0x8 500x52'}
      - {series: 'althing_feedback_total{instance="a", model="digits", status="joined"}', values: '0x60'}
      - {series: 'althing_gateway_requests_total{instance="a", model="digits", version="v2", arm="canary"}', values: '0+10x60'}
      - {series: 'althing_feedback_total{instance="a", model="chat", status="unknown"}', values: '0+10x60'}
      - {series: 'althing_feedback_total{instance="a", model="chat", status="joined"}', values: '0+10x60'}
      - {series: 'althing_gateway_requests_total{instance="a", model="chat", version="v2", arm="canary"}', values: '0+10x60'}
      - {series: 'althing_feedback_total{instance="a", model="idle", status="unknown"}', values: '0+10x60'}
      - {series: 'althing_gateway_requests_total{instance="a", model="idle", version="v2", arm="canary"}', values: '7x60'}
      - {series: 'althing_counted_labels{instance="a"}', values: '1x60'}
      - {series: 'althing_counted_labels{instance="found-twice", service="agent"}', values: '1x60'}
      - {series: 'althing_counted_labels{instance="found-twice", service="agent-headless"}', values: '1x60'}
      - {series: 'althing_counted_labels{instance="busy"}', values: '0.0078125x60'}
      - {series: 'althing_feedback_total{instance="busy", model="shop", status="unknown"}', values: '0+1270x60'}
      - {series: 'althing_feedback_total{instance="busy", model="shop", status="joined"}', values: '0+10x60'}
      - {series: 'althing_gateway_requests_total{instance="busy", model="shop", version="v2", arm="canary"}', values: '0+10x60'}
      - {series: 'althing_counted_labels{instance="busy-few"}', values: '0.0078125x60'}
      - {series: 'althing_feedback_total{instance="busy-few", model="shop", status="unknown"}', values: '0+5x60'}
      - {series: 'althing_feedback_total{instance="busy-few", model="shop", status="joined"}', values: '0x60'}
      - {series: 'althing_gateway_requests_total{instance="busy-few", model="shop", version="v2", arm="canary"}', values: '0+10x60'}
      - {series: 'althing_counted_labels{instance="busy-lost"}', values: '0.0078125x60'}
      - {series: 'althing_feedback_total{instance="busy-lost", model="shop", status="unknown"}', values: '0+1280x60'}
      - {series: 'althing_feedback_total{instance="busy-lost", model="shop", status="joined"}', values: '0x60'}
      - {series: 'althing_gateway_requests_total{instance="busy-lost", model="shop", version="v2", arm="canary"}', values: '0+10x60'}
    alert_rule_test:
      - {eval_time: 4m, alertname: AlthingFeedbackIsLost, exp_alerts: []}
      - eval_time: 10m
        alertname: AlthingFeedbackIsLost
        exp_alerts:
          - exp_labels: {severity: warning, instance: a, model: digits}
            exp_annotations:
              summary: nearly all feedback on digits at a names no request or comes too late, while a canary runs
              runbook: "docs/MONITORING.md#althingfeedbackislost"
          - exp_labels: {severity: warning, instance: busy-lost, model: shop}
            exp_annotations:
              summary: nearly all feedback on shop at busy-lost names no request or comes too late, while a canary runs
              runbook: "docs/MONITORING.md#althingfeedbackislost"
  - name: a stable version that degrades and recovers
    interval: 1m
    input_series:
      - {series: 'althing_stable_degraded{instance="a", model="digits", metric="accuracy"}', values: '0 1 1 0'}
      - {series: 'althing_stable_degraded{instance="a", model="digits", metric="drift"}', values: '0x3'}
    alert_rule_test:
      - eval_time: 1m
        alertname: AlthingStableDegraded
        exp_alerts:
          - exp_labels: {severity: warning, instance: a, model: digits, metric: accuracy}
            exp_annotations:
              summary: "The stable version of digits at a has got worse: accuracy"
              runbook: "docs/MONITORING.md#althingstabledegraded"
      - {eval_time: 3m, alertname: AlthingStableDegraded, exp_alerts: []}
  - name: models that are busy for all, not loaded, busy for a few, and loaded after three minutes
    interval: 15s
    input_series:
      - {series: 'althing_gateway_turned_away_total{instance="a", model="busy"}', values: '0+10x60'}
      - {series: 'althing_gateway_requests_total{instance="a", model="busy", version="v1", arm="stable"}', values: '7x60'}
      - {series: 'althing_gateway_refused_total{instance="a", model="busy", version="v1", arm="stable"}', values: '0x60'}
      - {series: 'althing_gateway_turned_away_total{instance="a", model="unloaded"}', values: '0+10x60'}
      - {series: 'althing_gateway_turned_away_total{instance="a", model="chat"}', values: '0+1x60'}
      - {series: 'althing_gateway_requests_total{instance="a", model="chat", version="v1", arm="stable"}', values: '0+10x60'}
      - {series: 'althing_gateway_refused_total{instance="a", model="chat", version="v1", arm="stable"}', values: '0x60'}
      - {series: 'althing_gateway_turned_away_total{instance="b", model="chat"}', values: '0+10x12 120x48'}
      - {series: 'althing_gateway_requests_total{instance="b", model="chat", version="v1", arm="stable"}', values: '_x12 0+10x48'}
      - {series: 'althing_gateway_refused_total{instance="b", model="chat", version="v1", arm="stable"}', values: '_x12 0x48'}
    alert_rule_test:
      - {eval_time: 4m, alertname: AlthingModelTurnsCallersAway, exp_alerts: []}
      - eval_time: 6m
        alertname: AlthingModelTurnsCallersAway
        exp_alerts:
          - exp_labels: {severity: critical, instance: a, model: busy}
            exp_annotations:
              summary: busy turns most of its callers away at a
              runbook: "docs/MONITORING.md#althingmodelturnscallersaway"
          - exp_labels: {severity: critical, instance: a, model: unloaded}
            exp_annotations:
              summary: unloaded turns most of its callers away at a
              runbook: "docs/MONITORING.md#althingmodelturnscallersaway"
  - name: a node without a quorum, stopped, full, with a wrong clock, with a certificate that ends, and alone with its audit log
    interval: 15s
    input_series:
      - {series: 'althing_leader_silence_seconds{instance="a"}', values: '0 12 27 42'}
      - {series: 'up{instance="a", job="althing-node"}', values: '1 0x50'}
      - {series: 'althing_disk_low{instance="a"}', values: '1x50'}
      - {series: 'althing_replicas_differ{instance="a"}', values: '1x50'}
      - {series: 'althing_replicas_differ{instance="b"}', values: '0x50'}
      - {series: 'althing_clock_ahead_seconds{instance="a"}', values: '-7200x50'}
      - {series: 'althing_clock_ahead_seconds{instance="b"}', values: '0x50'}
      - {series: 'althing_certificate_expiry_timestamp_seconds{instance="a"}', values: '864000x50'}
      - {series: 'althing_checkpoint_quorum{instance="a"}', values: '0x50'}
    alert_rule_test:
      - eval_time: 2m
        alertname: AlthingReplicasDiffer
        exp_alerts:
          - exp_labels: {severity: critical, instance: a}
            exp_annotations:
              summary: The data of a differs from another node's, and no majority says which is right
              runbook: docs/MONITORING.md#althingreplicasdiffer
      - {eval_time: 15s, alertname: AlthingNoQuorum, exp_alerts: []}
      - eval_time: 30s
        alertname: AlthingNoQuorum
        exp_alerts:
          - exp_labels: {severity: critical, instance: a}
            exp_annotations:
              summary: a has not heard a leader with a quorum for 27s
              runbook: "docs/MONITORING.md#althingnoquorum"
      - eval_time: 1m
        alertname: AlthingNodeStopped
        exp_alerts:
          - exp_labels: {severity: critical, instance: a, job: althing-node}
            exp_annotations: {summary: a does not answer, runbook: "docs/MONITORING.md#althingnodestopped"}
      - {eval_time: 4m, alertname: AlthingClockWrong, exp_alerts: []}
      - eval_time: 6m
        alertname: AlthingClockWrong
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              summary: The clock of a differs from those of the other nodes by 2h 0m 0s
              runbook: "docs/MONITORING.md#althingclockwrong"
      - eval_time: 1m
        alertname: AlthingDiskNearlyFull
        exp_alerts:
          - exp_labels: {severity: critical, instance: a}
            exp_annotations: {summary: The disk of a is nearly full, runbook: "docs/MONITORING.md#althingdisknearlyfull"}
      - eval_time: 0m
        alertname: AlthingCertificateEnds
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              summary: The certificate of a ends in 10d 0h 0m 0s
              runbook: "docs/MONITORING.md#althingcertificateends"
      - {eval_time: 9m, alertname: AlthingAuditLogNotCosigned, exp_alerts: []}
      - eval_time: 11m
        alertname: AlthingAuditLogNotCosigned
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              summary: Too few regions cosign the audit log that a shows
              runbook: "docs/MONITORING.md#althingauditlognotcosigned"
  - name: a webhook's receiver that refuses an event, and one that takes nothing
    interval: 15s
    input_series:
      - {series: 'althing_webhook_refused_total{instance="a", webhook="pager"}', values: '0 0 1x100'}
      - {series: 'althing_webhook_refused_total{instance="b", webhook="pager"}', values: '0x100'}
      - {series: 'althing_webhook_behind_seconds{instance="a", webhook="chat"}', values: '0+15x100'}
      - {series: 'althing_webhook_behind_seconds{instance="b", webhook="chat"}', values: '0x100'}
    alert_rule_test:
      - eval_time: 1m
        alertname: AlthingWebhookRefused
        exp_alerts:
          - exp_labels: {severity: warning, webhook: pager}
            exp_annotations:
              summary: The receiver of webhook pager refused an event for good
              runbook: "docs/MONITORING.md#althingwebhookrefused"
      - {eval_time: 20m, alertname: AlthingWebhookRefused, exp_alerts: []}
      - {eval_time: 10m, alertname: AlthingWebhookBehind, exp_alerts: []}
      - eval_time: 11m
        alertname: AlthingWebhookBehind
        exp_alerts:
          - exp_labels: {severity: warning, webhook: chat}
            exp_annotations:
              summary: The receiver of webhook chat is behind by 11m 0s
              runbook: "docs/MONITORING.md#althingwebhookbehind"
  - interval: 1m
    input_series:
      - {series: 'althing_region_on_hold{instance="a", name="eu-west"}', values: 1x10}
      - {series: 'althing_region_on_hold{instance="a", name="us-east"}', values: 0x10}
    alert_rule_test:
      - {eval_time: 4m, alertname: AlthingRegionOnHold, exp_alerts: []}
      - eval_time: 6m
        alertname: AlthingRegionOnHold
        exp_alerts:
          - exp_labels: {severity: warning, name: eu-west}
            exp_annotations:
              summary: eu-west is absent or on hold, and gets no new versions
              runbook: "docs/MONITORING.md#althingregiononhold"
  - name: a canary that failed for 45 s and was rolled back calls nobody, unlike versions that go on failing
    interval: 15s
    input_series:
      - {series: 'althing_gateway_errors_total{instance="a", model="digits", version="gone"}', values: '0 10 20 30x40'}
      - {series: 'althing_gateway_requests_total{instance="a", model="digits", version="gone"}', values: '0 10 20 30x40'}
      - {series: 'althing_traffic_weight{instance="a", model="digits", version="gone"}', values: '0.05x2 0x40'}
      - {series: 'althing_gateway_errors_total{instance="a", model="digits", version="mirrored"}', values: '0+10x40'}
      - {series: 'althing_gateway_requests_total{instance="a", model="digits", version="mirrored"}', values: '0+10x40'}
      - {series: 'althing_traffic_weight{instance="a", model="digits", version="mirrored"}', values: '0x40'}
      - {series: 'althing_gateway_errors_total{instance="a", model="rare", version="v1"}', values: '0 1x10 2x30'}
      - {series: 'althing_gateway_requests_total{instance="a", model="rare", version="v1"}', values: '0 1x10 2x30'}
      - {series: 'althing_traffic_weight{instance="a", model="rare", version="v1"}', values: '1x40'}
    alert_rule_test:
      - eval_time: 5m15s
        alertname: AlthingVersionFails
        exp_alerts:
          - exp_labels: {severity: critical, instance: a, model: digits, version: mirrored}
            exp_annotations:
              summary: digits mirrored fails 100% of its requests at a
              runbook: "docs/MONITORING.md#althingversionfails"
          - exp_labels: {severity: critical, instance: a, model: rare, version: v1}
            exp_annotations:
              summary: rare v1 fails 100% of its requests at a
              runbook: "docs/MONITORING.md#althingversionfails"
  - name: an agent that its node refuses, and one that waits a minute for its node
    interval: 15s
    input_series:
      - {series: 'althing_link_up{instance="a"}', values: '1 0x20'}
      - {series: 'althing_link_up{instance="b"}', values: '1x8 0x4 1x10'}
    alert_rule_test:
      - {eval_time: 2m, alertname: AlthingAgentCutOff, exp_alerts: []}
      - eval_time: 3m
        alertname: AlthingAgentCutOff
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              summary: The agent at a does not hear the registry, so no rollback reaches its users
              runbook: "docs/MONITORING.md#althingagentcutoff"
  - name: clusters that share a Prometheus have alerts of their own
    interval: 15s
    input_series:
      - {series: 'althing_rollouts_total{state="escalated", instance="a", job="althing-node-staging"}', values: '0 1x20'}
      - {series: 'althing_failed_recoveries_total{instance="a", job="althing-node-staging"}', values: '0 1x20'}
      - {series: 'althing_failed_recoveries_total{instance="b", job="althing-node-production"}', values: '0x8 1x10'}
      - {series: 'althing_failed_recoveries_total{instance="c", job="althing-node-production"}', values: '0x8 1x10'}
    alert_rule_test:
      - eval_time: 3m
        alertname: AlthingRolloutNeedsPerson
        exp_alerts:
          - exp_labels: {severity: critical, job: althing-node-staging}
            exp_annotations:
              summary: A rollback is not confirmed, or its users are not known to have recovered
              runbook: "docs/MONITORING.md#althingrolloutneedsperson"
          - exp_labels: {severity: critical, job: althing-node-production}
            exp_annotations:
              summary: A rollback is not confirmed, or its users are not known to have recovered
              runbook: "docs/MONITORING.md#althingrolloutneedsperson"
  - name: an authority that ends before the certificates of its nodes is told once
    interval: 1h
    input_series:
      - {series: 'althing_certificate_authority_expiry_timestamp_seconds{instance="a", job="althing-node"}', values: '2595600x2'}
      - {series: 'althing_certificate_authority_expiry_timestamp_seconds{instance="b", job="althing-node"}', values: '2595600x2'}
    alert_rule_test:
      - {eval_time: 0h, alertname: AlthingAuthorityEnds, exp_alerts: []}
      - eval_time: 2h
        alertname: AlthingAuthorityEnds
        exp_alerts:
          - exp_labels: {severity: warning, job: althing-node}
            exp_annotations:
              summary: An authority that the nodes trust ends within 30 days, or has ended
              runbook: "docs/MONITORING.md#althingauthorityends"
  - name: certificate files that stay unfit, and ones that are copied one by one
    interval: 1m
    input_series:
      - {series: 'althing_certificate_unfit{instance="a"}', values: '1x6'}
      - {series: 'althing_certificate_unfit{instance="b"}', values: '0x3 1x2'}
    alert_rule_test:
      - eval_time: 6m
        alertname: AlthingCertificateUnfit
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              summary: a cannot use its certificate files, and would not start with them
              runbook: "docs/MONITORING.md#althingcertificateunfit"
  - name: an agent that cannot load a version, one that could after a while, and one that is cut off
    interval: 1m
    input_series:
      - {series: 'althing_agent_troubles{instance="a"}', values: '1x5 2x6'}
      - {series: 'althing_link_up{instance="a"}', values: '1x12'}
      - {series: 'althing_agent_troubles{instance="b"}', values: '1x5 0 1x5'}
      - {series: 'althing_agent_troubles{instance="c"}', values: '1x12'}
      - {series: 'althing_link_up{instance="c"}', values: '0x12'}
    alert_rule_test:
      - eval_time: 12m
        alertname: AlthingAgentHasTroubles
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              summary: Something keeps failing in the agent at a
              runbook: "docs/MONITORING.md#althingagenthastroubles"
  - name: an agent whose disk takes no journal entry, and one that is scraped while it writes
    interval: 15s
    input_series:
      - {series: 'althing_journal_unwritten{instance="a"}', values: '0 1 2x6'}
      - {series: 'althing_journal_unwritten{instance="b"}', values: '0x7 1'}
    alert_rule_test:
      - eval_time: 2m
        alertname: AlthingJournalUnwritten
        exp_alerts:
          - exp_labels: {severity: critical, instance: a}
            exp_annotations:
              summary: The agent at a cannot write to its disk
              runbook: "docs/MONITORING.md#althingjournalunwritten"
