package io.althing.registry.artifact;

import io.althing.registry.values.Sha256;
import java.util.Optional;

/**
 * Where a training tool keeps a version. The registry follows none of these addresses.
 *
 * @param source the address that the version was registered from
 * @param location where the files are, if the source only names another version
 * @param runLink the address of the training run's page
 * @param loggedModel the model's id at the tracking server
 * @param request digest of the caller and the request that registered the version, by which a retry without a key is recognised
 */
public record Origin(Optional<String> source, Optional<String> location, Optional<String> runLink,
        Optional<String> loggedModel, Optional<Sha256> request) {
    public static final Origin NONE = new Origin(Optional.empty(), Optional.empty(), Optional.empty(),
            Optional.empty(), Optional.empty());
}
