package io.althing.local;

import io.althing.client.ApiClient;
import io.althing.client.ApiProblemException;
import io.althing.client.ApiRequest;
import io.althing.client.ExitCode;
import io.althing.client.JsonNodes;
import io.althing.client.UserError;
import io.althing.codec.RecordJson;
import io.althing.files.GitWorkTree;
import io.althing.policy.PolicyFile;
import io.althing.registry.policy.GlobalPolicy;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.UUID;

/** The administrators' policy file, which no agent proposes. */
public final class GlobalPolicyProposal {
    private GlobalPolicyProposal() {}

    /**
     * Proposes it to the regions.
     *
     * @param admin asks as an administrator
     * @throws UserError if the file is faulty, is of another kind, or the registry refuses it
     */
    public static void propose(ApiClient admin, Path file) {
        switch (PolicyFile.read(file)) {
            case PolicyFile.Result.ForAll global -> propose(admin, file, global);
            case PolicyFile.Result.ForRegion region -> throw new UserError(ExitCode.USAGE,
                    file + " is the policy of region "
                            + region.policy().region()
                            + ", which its own agent proposes: put it where `policy` of the agent's"
                            + " configuration says");
            case PolicyFile.Result.ForRollout rollout -> throw new UserError(ExitCode.USAGE,
                    file + " asks for a rollout; start it: althing rollout start -f " + file);
            case PolicyFile.Result.Faulty faulty -> throw UserError.usage(faulty.text());
        }
    }

    /** Proposes it unless the regions have been given this very file already, agreed or not. */
    public static void ensure(ApiClient admin, Path file) {
        try {
            propose(admin, file);
        } catch (ApiProblemException refused) {
            if (!refused.problem().rule().equals("unchanged")) {
                throw refused;
            }
        }
    }

    /** Proposes what was read from the file, with the commit that has it. */
    public static void propose(ApiClient admin, Path file, PolicyFile.Result.ForAll global) {
        try {
            var body = JsonNodes.object().put("file", global.file().base64());
            body.set("policy",
                    JsonNodes.mapper().readTree(new RecordJson().write(GlobalPolicy.class, global.policy())));
            GitWorkTree.commitOf(file, global.file().bytes()).ifPresent(commit -> body.put("commit", commit));
            admin.need(ApiRequest.put("/v1/policies/global", body).withKey("global-" + UUID.randomUUID()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
