package io.althing.router.kubernetes;

import io.althing.registry.VersionRef;
import io.althing.registry.values.ModelName;
import io.althing.serving.route.WorkloadNames;
import io.althing.serving.runtime.ModelLoadException;
import java.io.IOException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/** Each version has objects of its own. An object without the agent's label is never changed or deleted. */
record OwnObjects(Cluster cluster) implements Placement {
    @Override
    public boolean place(VersionRef version, List<ObjectNode> objects) throws IOException, ModelLoadException {
        boolean starts = false;
        for (ObjectNode object : objects) {
            String name = Cluster.name(object);
            Optional<ObjectNode> live = cluster.get(Kind.of(object), name);
            if (live.filter(there -> !Cluster.label(there, WorkloadNames.WORKLOAD).equals(name)).isPresent()) {
                throw new ModelLoadException(version.model(), version.version(), Kind.of(object) + " " + name
                        + " is there already, and Althing did not make it; delete it, or give the version another name");
            }
            if (live.filter(there -> Template.sameContent(there, object)).isEmpty()) {
                cluster.apply(object);
                starts |= List.of(Kind.DEPLOYMENT, Kind.INFERENCE_SERVICE).contains(Kind.of(object));
            }
        }
        return starts;
    }

    @Override
    public Optional<String> unready(VersionRef version, List<ObjectNode> objects, boolean whole) throws IOException {
        String name = WorkloadNames.of(version.model(), version.version());
        boolean kserve = objects.stream().map(Kind::of).anyMatch(Kind.INFERENCE_SERVICE::equals);
        Kind kind = kserve ? Kind.INFERENCE_SERVICE : Kind.DEPLOYMENT;
        Optional<ObjectNode> live = cluster.get(kind, name);
        if (live.isEmpty()) {
            return Optional.of(kind + " " + name + " is gone");
        }
        if (kserve) {
            return Readiness.ofInferenceService(live.get());
        }
        return Readiness.ofDeployment(live.get(), List.of(), whole).isEmpty()
                ? Optional.empty()
                : Readiness.ofDeployment(live.get(), cluster.list(Kind.POD, WorkloadNames.WORKLOAD, name), whole);
    }

    @Override
    public Map<String, Instant> placed(ModelName model, List<Kind> kinds) throws IOException {
        Map<String, Instant> found = new HashMap<>();
        for (Kind kind : kinds) {
            cluster.list(kind, WorkloadNames.MODEL, WorkloadNames.of(model)).stream()
                    .filter(object -> Cluster.label(object, WorkloadNames.WORKLOAD).equals(Cluster.name(object)))
                    .forEach(object -> found.put(Cluster.name(object),
                            Instant.parse(object.at("/metadata/creationTimestamp").asString(""))));
        }
        return found;
    }

    @Override
    public void remove(ModelName model, String workload, List<Kind> kinds) throws IOException {
        for (Kind kind : kinds) {
            if (cluster.get(kind, workload).filter(live -> Cluster.label(live, WorkloadNames.WORKLOAD).equals(workload))
                    .isPresent()) {
                cluster.delete(kind, workload);
            }
        }
    }
}
