package io.althing.router.kubernetes;

import io.althing.registry.VersionRef;
import io.althing.registry.values.ModelName;
import io.althing.serving.route.WorkloadNames;
import io.althing.serving.runtime.ModelLoadException;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/** How a version's objects are put into the cluster. Any thread. */
interface Placement {
    /**
     * Makes what is missing or serves something else. What is there stays, so a changed template reaches users only with a new version.
     *
     * @return whether its pods start anew
     * @throws ModelLoadException if the place is somebody else's
     */
    boolean place(VersionRef version, List<ObjectNode> objects) throws IOException, ModelLoadException;

    /** @param whole whether all its pods must be ready, or one will do */
    Optional<String> unready(VersionRef version, List<ObjectNode> objects, boolean whole) throws IOException;

    /** The model's workloads in the cluster, by {@link WorkloadNames#of(ModelName, io.althing.registry.values.VersionId) name}, and since when they are there. */
    Map<String, Instant> placed(ModelName model, List<Kind> kinds) throws IOException;

    void remove(ModelName model, String workload, List<Kind> kinds) throws IOException;
}
