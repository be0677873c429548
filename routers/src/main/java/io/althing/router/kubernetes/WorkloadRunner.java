package io.althing.router.kubernetes;

import io.althing.serving.backend.Backend;
import io.althing.serving.backend.Runner;
import io.althing.serving.backend.Runners;
import io.althing.serving.route.WorkloadNames;
import io.althing.serving.runtime.LoadedModel;
import io.althing.serving.runtime.ModelLoadException;
import io.althing.serving.runtime.Registration;
import io.althing.serving.runtime.WantedVersion;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * Has the agent's own gateway ask a version's workload, at the first port of its Service.
 *
 * @param server of its address only the path counts
 */
record WorkloadRunner(Cluster cluster, Path template, Backend.Server server, Runners runners) implements Runner {
    @Override
    public LoadedModel load(WantedVersion wanted) throws ModelLoadException {
        try {
            Template manifests = Template.read(template);
            URI address = URI
                    .create("http://" + authority(wanted, manifests.isKServe()) + server.upstream().getRawPath());
            Registration told = wanted.registration();
            var asked = new WantedVersion(wanted.model(), wanted.version(), wanted.file(), wanted.declared(),
                    new Registration(told.reference().filter(_ -> !manifests.runsReference()), told.tags(),
                            told.modelTags()));
            return runners.of(new Backend.Server(server.protocol(), address, List.of(),
                    server.servedAs().or(() -> Optional.of("$model")), server.credentials(), server.timeout(),
                    server.requests(), server.loading(), server.openai())).load(asked);
        } catch (IOException e) {
            throw ModelLoadException.forNow(wanted.model(), wanted.version(), String.valueOf(e.getMessage()), e);
        }
    }

    private String authority(WantedVersion wanted, boolean kserve) throws IOException {
        String name = WorkloadNames.ofService(wanted.model(), wanted.version(), kserve);
        JsonNode spec = cluster.get(Kind.SERVICE, name)
                .orElseThrow(() -> new IOException("there is no Service " + name))
                .path("spec");
        String address = spec.path("clusterIP").asString("None");
        String host = address.equals("None")
                ? name + "." + cluster.namespace() + ".svc"
                : address.contains(":") ? "[" + address + "]" : address;
        return host + ":" + spec.at("/ports/0/port").asInt(80);
    }

    @Override
    public boolean needsFile() {
        return false;
    }
}
