package io.althing.events;

import java.util.Set;

/** In which form a webhook's receiver reads what happened. */
public enum Format {
    /** Each event as a CloudEvent 1.0 in JSON, signed as Standard Webhooks 1.0 has it. */
    CLOUDEVENTS,
    /** A line of text for people, as incoming webhooks of Slack and Mattermost take it. */
    SLACK,
    /** An incident for as long as a rollback or an alarm lasts, for PagerDuty's Events API 2; the secret is the integration key. */
    PAGERDUTY,
    /** An alert for as long as a rollback or an alarm lasts, for {@code /api/v2/alerts} of a Prometheus Alertmanager. */
    ALERTMANAGER,
    /** Each change as a span, with one for every region that follows it, for {@code /v1/traces} of an OpenTelemetry collector. */
    OPENTELEMETRY,
    /** The events that MLflow's server sends, signed as it signs them. */
    MLFLOW;

    private static final Set<String> NEWS = Set.of("rollout-requested", "rollout-approved", "rollout-moved",
            "region-rolled-back", "region-cannot-serve", "rollback-vote-settled", "version-quarantined",
            "model-rolled-back", "serving-stopped", "policy-set-activated", "candidate-rejected",
            "rollouts-frozen", "rollouts-unfrozen", "urgency-requested", "urgency-settled", "alarm-raised",
            "alarm-ended");

    /** Whether the receiver may choose events; the others are told of what they are for. */
    boolean choosy() {
        return this == CLOUDEVENTS || this == SLACK;
    }

    /** Whether nothing can be sent without a secret. */
    boolean needsSecret() {
        return this == CLOUDEVENTS || this == PAGERDUTY;
    }

    /** What is sent if nobody chose: to programs all but tags, to people what they would want to hear. */
    boolean usually(String kind) {
        return this == SLACK ? NEWS.contains(kind) : !kind.startsWith("tag-");
    }
}
