package io.althing.cli.catalog;

import io.althing.answer.VersionStatus;
import io.althing.cli.options.ClusterOptions;
import io.althing.client.Answers;
import io.althing.client.ApiClient;
import io.althing.client.UserError;
import io.althing.registry.Rollout;
import io.althing.registry.Rollout.State;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.VersionId;
import java.util.Optional;
import java.util.function.Consumer;

/** Whoever approves or steers a rollout may not know that its request overrode a quarantine, or that one has begun since. */
public final class QuarantineWarning {

    private QuarantineWarning() {}

    /** @param client has just answered with the rollout, so its node knows of a quarantine that came before */
    public static void print(ClusterOptions cluster, ApiClient client, Rollout rollout) {
        if (rollout.state().active() || rollout.state() == State.MONITORING) {
            ModelName model = rollout.model();
            VersionId version = rollout.version();
            why(client, model, version, cluster::progress).ifPresent(why -> cluster.progress("warning: " + model + " "
                    + version
                    + " is quarantined (" + why + "), and this rollout brings it to users all the same. To take it"
                    + " back: althing rollback " + model + " " + version + " --reason TEXT"));
        }
    }

    /** Why the version is quarantined; empty if it is not, or if no node says, which is a warning of its own. */
    static Optional<String> why(ApiClient client, ModelName model, VersionId version, Consumer<String> progress) {
        try {
            return Answers.find(client, "/v1/models/" + model + "/versions/" + version + "?consistency=local",
                    VersionStatus.class).flatMap(VersionStatus::quarantine);
        } catch (UserError unread) {
            progress.accept("warning: it could not be read whether " + model + " " + version
                    + " is quarantined; to see that: althing version show " + model + " " + version);
            return Optional.empty();
        }
    }
}
