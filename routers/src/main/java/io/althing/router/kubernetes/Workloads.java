package io.althing.router.kubernetes;

import io.althing.agent.port.VersionHost;
import io.althing.registry.CanaryShare;
import io.althing.registry.ModelVersion;
import io.althing.registry.VersionRef;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.VersionId;
import io.althing.serving.route.WorkloadNames;
import io.althing.serving.runtime.ModelLoadException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.node.ObjectNode;

/** Gives each installed version a workload. Workloads outlast the agent: only a release removes them. */
final class Workloads implements VersionHost {
    private static final Logger LOG = LoggerFactory.getLogger(Workloads.class);
    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(500);

    private final Parts parts;
    private final Map<VersionRef, List<ObjectNode>> wanted = new ConcurrentHashMap<>();

    /**
     * @param loading how long a workload may take until it is ready
     * @param draining how long it stays after its release
     * @param references of versions that are being installed
     */
    record Parts(KubernetesConfig config, Duration loading, Duration draining, Cluster cluster, Placement placement,
            Optional<Route> route,
            Optional<FileServer> files, Function<VersionRef, Optional<String>> references) {}

    Workloads(Parts parts) {
        this.parts = parts;
    }

    @Override
    public void install(ModelVersion version) throws IOException, ModelLoadException {
        var which = new VersionRef(version.model(), version.version());
        List<ObjectNode> objects = Template.read(parts.config().template()).of(version, parts.references().apply(which),
                fetch(version));
        wanted.put(which, objects);
        try {
            boolean starts = parts.placement().place(which, objects);
            Optional<String> unready = await(which, objects, starts)
                    .map(why -> "after " + parts.loading().toSeconds() + " s, " + why);
            if (unready.isPresent() && starts) {
                throw new ModelLoadException(version.model(), version.version(),
                        unready.get() + "; if it needs longer, raise loadSeconds of its entry in `backends`");
            }
            if (unready.isPresent()) {
                throw new IOException(unready.get());
            }
        } catch (ModelLoadException e) {
            release(version.model(), version.version(), Duration.ZERO);
            throw e;
        } catch (IOException e) {
            wanted.remove(which);
            throw e;
        }
    }

    private Optional<Template.Fetch> fetch(ModelVersion version) throws IOException {
        if (version.artifacts().isEmpty()) {
            return Optional.empty();
        }
        FileServer files = parts.files().orElseThrow(() -> new IOException(
                "it has files, and its pods cannot fetch them; set kubernetes.files of its entry in `backends`"));
        return Optional
                .of(new Template.Fetch(parts.config().files().orElseThrow() + "/" + files.offer(version), files.pin(),
                        parts.config().fetchImage().orElse(Template.USUAL_IMAGE)));
    }

    /** A workload that has served before needs one pod only, so that a lost machine holds up no restart and no rollback. */
    private Optional<String> await(VersionRef version, List<ObjectNode> objects, boolean whole) throws IOException {
        long end = System.nanoTime() + parts.loading().toNanos();
        Optional<String> told = Optional.empty();
        while (true) {
            boolean last = System.nanoTime() - end >= 0;
            try {
                Optional<String> why = parts.placement().unready(version, objects, whole);
                if (why.isEmpty() || last) {
                    return why;
                }
                if (!why.equals(told)) {
                    LOG.info("{} {} is loading: {}", version.model(), version.version(), why.get());
                }
                told = why;
            } catch (IOException e) {
                if (last) {
                    throw e;
                }
            }
            pause(BETWEEN_LOOKS);
        }
    }

    /** Also makes again what somebody has deleted. An API server that does not answer says nothing of the version. */
    @Override
    public Optional<Supplier<Optional<String>>> probe(ModelName model, VersionId version) {
        var which = new VersionRef(model, version);
        return Optional.ofNullable(wanted.get(which)).map(objects -> () -> {
            try {
                var _ = parts.placement().place(which, objects);
                return parts.placement().unready(which, objects, false);
            } catch (ModelLoadException e) {
                return Optional.of(e.why());
            } catch (IOException e) {
                return Optional.empty();
            }
        });
    }

    @Override
    public void release(ModelName model, VersionId version) throws IOException {
        release(model, version, parts.draining());
    }

    /** Takes along what an earlier agent left of the model, unless that is so young that another agent may be starting it. */
    private void release(ModelName model, VersionId version, Duration draining) throws IOException {
        var which = new VersionRef(model, version);
        List<ObjectNode> objects = wanted.remove(which);
        if (objects == null) {
            return;
        }
        pause(draining);
        List<Kind> kinds = objects.stream().map(Kind::of).toList();
        Map<String, Instant> placed = parts.placement().placed(model, kinds);
        Set<String> kept = Stream.concat(routed(model),
                wanted.keySet().stream().filter(one -> one.model().equals(model)).map(VersionRef::version))
                .map(one -> WorkloadNames.of(model, one)).collect(Collectors.toSet());
        String own = WorkloadNames.of(model, version);
        if (!kept.contains(own)) {
            parts.files().ifPresent(files -> files.withdraw(which));
        }
        Instant old = Instant.now().minus(parts.loading());
        for (var workload : placed.entrySet()) {
            if (!kept.contains(workload.getKey())
                    && (workload.getKey().equals(own) || workload.getValue().isBefore(old))) {
                parts.placement().remove(model, workload.getKey(), kinds);
                LOG.info("workload {} is removed", workload.getKey());
            }
        }
    }

    private Stream<VersionId> routed(ModelName model) throws IOException {
        if (parts.route().isEmpty()) {
            return Stream.empty();
        }
        Route route = parts.route().get();
        return parts.cluster().get(route.kind(), route.name(model)).flatMap(live -> Route.recorded(live, model))
                .stream()
                .flatMap(split -> Stream.concat(split.stable().stream(),
                        split.canary().map(CanaryShare::version).stream()));
    }

    private static void pause(Duration time) throws InterruptedIOException {
        try {
            Thread.sleep(time);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the agent stops");
        }
    }
}
