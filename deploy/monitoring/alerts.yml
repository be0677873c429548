# Prometheus rules for Althing; docs/MONITORING.md says what to do about each. Every node counts all rollouts and rollbacks, hence the max.
# Every alert keeps `job`, which tells clusters apart that share a Prometheus.
groups:
  - name: althing
    rules:
      - alert: AlthingRolledBack
        expr: max by (job) (increase(althing_rollbacks_total[10m])) > 0
        labels: {severity: warning}
        annotations:
          summary: A model version was rolled back
          runbook: "docs/MONITORING.md#althingrolledback"
      - alert: AlthingRolloutNeedsPerson
        expr: max by (job) (increase(althing_rollouts_total{state="escalated"}[10m])) > 0 or max by (job) (increase(althing_failed_recoveries_total[10m])) > 0
        labels: {severity: critical}
        annotations:
          summary: A rollback is not confirmed, or its users are not known to have recovered
          runbook: "docs/MONITORING.md#althingrolloutneedsperson"
      - alert: AlthingStableDegraded
        expr: althing_stable_degraded == 1
        labels: {severity: warning}
        annotations:
          summary: "The stable version of {{ $labels.model }} at {{ $labels.instance }} has got worse: {{ $labels.metric }}"
          runbook: "docs/MONITORING.md#althingstabledegraded"
      - alert: AlthingCanaryLooksWorse
        expr: althing_log_wealth > 0.5 * althing_log_wealth_bound and althing_log_wealth_bound > 0
        labels: {severity: info}
        annotations:
          summary: "The evidence against a canary at {{ $labels.instance }} is half-way to a rollback"
          runbook: "docs/MONITORING.md#althingcanarylooksworse"
      # The ratio of a canary that was rolled back stays as it was for five minutes, hence the `unless`.
      - alert: AlthingVersionFails
        expr: >-
          sum by (job, instance, model, version) (rate(althing_gateway_errors_total[5m]))
          / sum by (job, instance, model, version) (rate(althing_gateway_requests_total[5m])) > 0.05
          unless (
            sum by (job, instance, model, version) (althing_traffic_weight) == 0
            unless sum by (job, instance, model, version) (rate(althing_gateway_errors_total[2m])) > 0)
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.model }} {{ $labels.version }} fails {{ $value | humanizePercentage }} of its requests at {{ $labels.instance }}"
          runbook: "docs/MONITORING.md#althingversionfails"
      - alert: AlthingModelRefusesCallers
        expr: >-
          sum by (job, instance, model) (rate(althing_gateway_refused_total[5m]))
          / sum by (job, instance, model) (rate(althing_gateway_refused_total[5m]) + rate(althing_gateway_requests_total[5m])) > 0.9
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.model }} refuses {{ $value | humanizePercentage }} of its requests at {{ $labels.instance }}"
          runbook: "docs/MONITORING.md#althingmodelrefusescallers"
      # A busy agent awaits feedback for only a share of the users and answers the rest with `unknown`, hence `althing_counted_labels`.
      - alert: AlthingFeedbackIsLost
        expr: >-
          sum by (job, instance, model) (increase(althing_feedback_total{status!~"unknown|late"}[15m]))
          / (sum by (job, instance, model) (increase(althing_feedback_total[15m]))
            * on (job, instance) group_left () min by (job, instance) (althing_counted_labels) > 20) < 0.01
          and on (job, instance, model) rate(althing_gateway_requests_total{arm="canary"}[5m]) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "nearly all feedback on {{ $labels.model }} at {{ $labels.instance }} names no request or comes too late, while a canary runs"
          runbook: "docs/MONITORING.md#althingfeedbackislost"
      # A model that was never loaded has no series of requests, hence the `or`.
      - alert: AlthingModelTurnsCallersAway
        expr: >-
          sum by (job, instance, model) (rate(althing_gateway_turned_away_total[5m])) > (
            sum by (job, instance, model) (rate(althing_gateway_requests_total[5m]) + rate(althing_gateway_refused_total[5m]))
            or 0 * sum by (job, instance, model) (althing_gateway_turned_away_total))
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.model }} turns most of its callers away at {{ $labels.instance }}"
          runbook: "docs/MONITORING.md#althingmodelturnscallersaway"
      - alert: AlthingNoQuorum
        expr: althing_leader_silence_seconds > 10
        for: 15s
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has not heard a leader with a quorum for {{ $value | humanizeDuration }}"
          runbook: "docs/MONITORING.md#althingnoquorum"
      - alert: AlthingAgentCutOff
        expr: althing_link_up == 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "The agent at {{ $labels.instance }} does not hear the registry, so no rollback reaches its users"
          runbook: "docs/MONITORING.md#althingagentcutoff"
      - alert: AlthingNodeStopped
        expr: up{job=~"althing-.*"} == 0
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} does not answer"
          runbook: "docs/MONITORING.md#althingnodestopped"
      - alert: AlthingDiskNearlyFull
        expr: althing_disk_low == 1
        labels: {severity: critical}
        annotations:
          summary: "The disk of {{ $labels.instance }} is nearly full"
          runbook: "docs/MONITORING.md#althingdisknearlyfull"
      - alert: AlthingJournalUnwritten
        expr: althing_journal_unwritten > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "The agent at {{ $labels.instance }} cannot write to its disk"
          runbook: "docs/MONITORING.md#althingjournalunwritten"
      - alert: AlthingAgentHasTroubles
        expr: althing_agent_troubles > 0 unless on (job, instance) althing_link_up == 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Something keeps failing in the agent at {{ $labels.instance }}"
          runbook: "docs/MONITORING.md#althingagenthastroubles"
      - alert: AlthingRegionOnHold
        expr: max by (job, name) (althing_region_on_hold) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.name }} is absent or on hold, and gets no new versions"
          runbook: "docs/MONITORING.md#althingregiononhold"
      - alert: AlthingReplicasDiffer
        expr: althing_replicas_differ == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "The data of {{ $labels.instance }} differs from another node's, and no majority says which is right"
          runbook: "docs/MONITORING.md#althingreplicasdiffer"
      - alert: AlthingClockWrong
        expr: abs(althing_clock_ahead_seconds) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The clock of {{ $labels.instance }} differs from those of the other nodes by {{ $value | humanizeDuration }}"
          runbook: "docs/MONITORING.md#althingclockwrong"
      - alert: AlthingCertificateEnds
        expr: althing_certificate_expiry_timestamp_seconds - time() < 14 * 86400
        labels: {severity: warning}
        annotations:
          summary: "The certificate of {{ $labels.instance }} ends in {{ $value | humanizeDuration }}"
          runbook: "docs/MONITORING.md#althingcertificateends"
      - alert: AlthingAuthorityEnds
        expr: min by (job) (althing_certificate_authority_expiry_timestamp_seconds) - time() < 30 * 86400
        labels: {severity: warning}
        annotations:
          summary: An authority that the nodes trust ends within 30 days, or has ended
          runbook: "docs/MONITORING.md#althingauthorityends"
      - alert: AlthingCertificateUnfit
        expr: althing_certificate_unfit == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} cannot use its certificate files, and would not start with them"
          runbook: "docs/MONITORING.md#althingcertificateunfit"
      - alert: AlthingAuditLogNotCosigned
        expr: althing_checkpoint_quorum == 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Too few regions cosign the audit log that {{ $labels.instance }} shows"
          runbook: "docs/MONITORING.md#althingauditlognotcosigned"
      - alert: AlthingWebhookRefused
        expr: sum by (job, webhook) (increase(althing_webhook_refused_total[10m])) > 0
        labels: {severity: warning}
        annotations:
          summary: "The receiver of webhook {{ $labels.webhook }} refused an event for good"
          runbook: "docs/MONITORING.md#althingwebhookrefused"
      - alert: AlthingWebhookBehind
        expr: max by (job, webhook) (althing_webhook_behind_seconds) > 600
        labels: {severity: warning}
        annotations:
          summary: "The receiver of webhook {{ $labels.webhook }} is behind by {{ $value | humanizeDuration }}"
          runbook: "docs/MONITORING.md#althingwebhookbehind"
