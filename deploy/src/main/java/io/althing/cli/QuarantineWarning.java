package io.althing.cli;

import com.fasterxml.jackson.databind.JsonNode;
import io.althing.cli.options.ClusterOptions;
import io.althing.client.ApiClient;
import io.althing.client.ApiRequest;
import io.althing.client.ApiResponse;
import io.althing.client.UserError;
import java.util.Optional;
import java.util.Set;

/** Any reason overrides a quarantine, also one that a script gives to every rollout. So people are told of it. */
final class QuarantineWarning {
    private static final Set<String> BRINGING = Set.of("awaiting-approval", "running", "paused", "monitoring");

    private QuarantineWarning() {}

    /** @param client has just answered with the rollout, so its node knows of a quarantine that came before */
    static void print(ClusterOptions cluster, ApiClient client, JsonNode rollout) {
        if (BRINGING.contains(Views.text(rollout, "state"))) {
            String model = Views.text(rollout, "model");
            String version = Views.text(rollout, "version");
            why(client, model, version).ifPresent(why -> cluster.progress("warning: " + model + " " + version
                    + " is quarantined (" + why + "), and this rollout brings it to users all the same. To take it"
                    + " back: althing rollback " + model + " " + version + " --reason TEXT"));
        }
    }

    /** Why the version is quarantined; empty if it is not, or if no node says. */
    static Optional<String> why(ApiClient client, String model, String version) {
        try {
            ApiResponse answer = client
                    .send(ApiRequest.get("/v1/models/" + model + "/versions/" + version + "?consistency=local"));
            return answer.ok() ? Optional.ofNullable(answer.json().path("quarantine").textValue()) : Optional.empty();
        } catch (UserError e) {
            return Optional.empty();
        }
    }
}
