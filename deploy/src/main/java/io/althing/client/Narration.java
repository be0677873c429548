package io.althing.client;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigDecimal;
import java.util.Optional;

/** The registry's events as sentences. */
public final class Narration {
    private Narration() {}

    /** A sentence for a person; empty for events that say nothing to one. */
    public static Optional<String> of(EventStream.Occurred event) {
        JsonNode d = event.data();
        String region = text(d, "region");
        return switch (event.type()) {
            case "rollout-requested" -> say("rollout of ", text(d, "model"), " ", text(d, "version"), " requested by ",
                    text(d, "requestedBy"));
            case "rollout-approved" -> say("approved by ", text(d.path("approval"), "by"));
            case "rollout-moved" -> say("rollout ", state(text(d, "state")), because(text(d, "why")));
            case "region-advanced" -> say(region, switch (text(d, "phase")) {
                case "promoted" -> ": promoted to ";
                case "monitoring" -> ": all traffic, monitored at ";
                default -> ": canary at ";
            }, percent(d.path("weightBasisPoints").asInt()));
            case "target-changed" -> d.path("canary").path("mirrored").asBoolean()
                    ? say(region, ": ", text(d.path("canary"), "version"), " gets copies of ",
                            percent(d.path("canary").path("weightBasisPoints").asInt()),
                            " of the requests; users get none of its answers")
                    : Optional.empty();
            case "step-passed" -> say(region, ": step ", text(d, "step"), " passed",
                    d.path("promotable").asBoolean() ? ", evidence suffices to promote" : "");
            case "pause-lifted" -> say(region, ": a person passed the pause");
            case "region-rolled-back" -> say(region, d.path("gradual").asBoolean()
                    ? ": rolls back in steps, so users may get the version a while longer"
                    : ": rolled back", because(text(d, "why")));
            case "region-recovery" -> say(region, d.path("recovered").asBoolean()
                    ? ": users recovered"
                    : d.hasNonNull("signature") ? ": users did NOT recover" : ": not known whether users recovered");
            case "actual-reported" -> say(region, " now serves ", text(d.path("actual"), "stable"), canary(d));
            case "rollback-vote-opened" -> say("rollback vote opened", opener(text(d, "opener") + text(d, "calledBy")),
                    because(text(d, "reason")));
            case "vote-cast" -> say(text(d.path("vote"), "region"), " votes ", text(d.path("vote"), "choice"),
                    because(text(d.path("vote"), "basis")));
            case "rollback-vote-settled" ->
                say("rollback vote: ", text(d, "result"), because(text(d.path("counts"), "rule")));
            case "region-cannot-serve" -> say(region, " cannot serve ", text(d, "model"), " ", text(d, "version"), ": ",
                    text(d, "why"));
            case "serving-stopped" -> say(text(d, "model"), " is no longer served", because(text(d, "reason")));
            case "version-cleared" -> say(text(d, "model"), " ", text(d, "version"), " is no longer quarantined",
                    because(text(d, "why")));
            case "model-rolled-back" ->
                say(text(d, "model"), " ", text(d, "version"), " rolled back", because(text(d, "reason")));
            case "version-quarantined" ->
                say(text(d, "model"), " ", text(d, "version"), " quarantined", because(text(d, "why")));
            case "version-ready" ->
                say(text(d, "model"), " ", text(d, "version"), " is ready: a majority verified its bytes");
            case "candidate-rejected" ->
                say("policies not agreed on (set ", text(d, "policySet"), ")", because(text(d, "why")));
            case "policy-set-activated" -> say("the regions agreed on their policies (set ", text(d, "policySet"), ")");
            default -> Optional.empty();
        };
    }

    /** A rollout's state after its name, as people say it. */
    public static String state(String state) {
        return switch (state) {
            case "awaiting-approval" -> "waits for approval";
            case "succeeded-partly" -> "succeeded in part";
            case "rolling-back" -> "is being rolled back";
            case "rolled-back" -> "is rolled back";
            case "recovered" -> "is rolled back, and users are well";
            case "escalated" -> "needs a person";
            case "aborted" -> "was aborted";
            case "succeeded" -> "succeeded";
            default -> "is " + state;
        };
    }

    private static Optional<String> say(String... parts) {
        return Optional.of(String.join("", parts));
    }

    private static String because(String why) {
        return why.isEmpty() ? "" : " (" + why + ")";
    }

    private static String opener(String region) {
        return region.isEmpty() ? " after a region's signal" : " by " + region;
    }

    private static String canary(JsonNode data) {
        String version = text(data.path("actual"), "canary");
        return version.isEmpty()
                ? ""
                : ", canary " + version + " at " + percent(data.path("actual").path("weightBasisPoints").asInt());
    }

    private static String percent(int basisPoints) {
        return BigDecimal.valueOf(basisPoints, 2).stripTrailingZeros().toPlainString() + " %";
    }

    private static String text(JsonNode json, String field) {
        JsonNode value = json.path(field);
        return value.isMissingNode() || value.isNull() ? "" : value.asText();
    }
}
