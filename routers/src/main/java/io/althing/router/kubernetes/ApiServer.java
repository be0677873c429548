package io.althing.router.kubernetes;

import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.GenericKubernetesResourceList;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.Watch;
import io.fabric8.kubernetes.client.Watcher;
import io.fabric8.kubernetes.client.WatcherException;
import io.fabric8.kubernetes.client.dsl.NonNamespaceOperation;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import io.fabric8.kubernetes.client.jdkhttp.JdkHttpClientFactory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import tools.jackson.databind.node.ObjectNode;

/** A real cluster, by fabric8's client. */
final class ApiServer implements Cluster {
    private static final int PATIENCE_MILLIS = 5_000;
    private static final int WATCH_PAUSE_MILLIS = 250;
    private static final int CONFLICT = 409;
    private static final int TRIES = 5;

    private final KubernetesClient client;
    private final String namespace;
    private final Map<Kind, ResourceDefinitionContext> kinds = new ConcurrentHashMap<>();

    /** The API server did not do it. */
    private static final class Failure extends IOException {
        private static final long serialVersionUID = 1L;
        private final int code;

        private Failure(String what, KubernetesClientException e) {
            super("Kubernetes did not " + what + ": "
                    + (e.getStatus() != null && e.getStatus().getMessage() != null
                            ? e.getStatus().getMessage()
                            : e.getCause() == null ? e.getMessage() : e.getCause()),
                    e);
            this.code = e.getCode();
        }
    }

    private ApiServer(Config config, Optional<String> namespace) {
        config.setRequestTimeout(PATIENCE_MILLIS);
        config.setConnectionTimeout(PATIENCE_MILLIS);
        config.setRequestRetryBackoffLimit(1);
        config.setWatchReconnectInterval(WATCH_PAUSE_MILLIS);
        this.client = new KubernetesClientBuilder().withConfig(config)
                .withHttpClientFactory(new JdkHttpClientFactory()).build();
        this.namespace = namespace.or(() -> Optional.ofNullable(config.getNamespace())).orElse("default");
    }

    /**
     * Asks nothing yet. Without a file it takes the pod's service account, and never a user's own kubeconfig, which may lead to any cluster.
     *
     * @throws IOException if there are no usable credentials
     */
    static ApiServer of(Optional<Path> kubeconfig, Optional<String> namespace) throws IOException {
        if (kubeconfig.isEmpty() && !Files.exists(Path.of(Config.KUBERNETES_SERVICE_ACCOUNT_TOKEN_PATH))) {
            throw new IOException(
                    "the agent has no service account's token; mount one, or name a file in kubernetes.kubeconfig");
        }
        if (kubeconfig.filter(file -> !Files.isReadable(file)).isPresent()) {
            throw new IOException("kubernetes.kubeconfig names " + kubeconfig.get() + ", which cannot be read");
        }
        System.setProperty(Config.KUBERNETES_AUTH_TRYKUBECONFIG_SYSTEM_PROPERTY, "false");
        try {
            return new ApiServer(kubeconfig.map(file -> Config.fromKubeconfig(file.toFile()))
                    .orElseGet(() -> Config.autoConfigure(null)), namespace);
        } catch (RuntimeException e) {
            // a parser's message may quote a token
            throw new IOException("the credentials for Kubernetes" + kubeconfig.map(file -> " in " + file).orElse("")
                    + " cannot be used (" + e.getClass().getSimpleName() + "); try them with kubectl");
        }
    }

    @Override
    public String namespace() {
        return namespace;
    }

    @Override
    public Optional<ObjectNode> get(Kind kind, String name) throws IOException {
        return call("read " + kind + " " + name,
                () -> Optional.ofNullable(all(kind).withName(name).get()).map(this::json));
    }

    @Override
    public List<ObjectNode> list(Kind kind, String label, String value) throws IOException {
        return call("list " + kind + "s",
                () -> all(kind).withLabel(label, value).list().getItems().stream().map(this::json).toList());
    }

    @Override
    public void apply(ObjectNode object) throws IOException {
        call("take " + Kind.of(object) + " " + Cluster.name(object),
                () -> all(Kind.of(object)).resource(generic(object)).fieldManager(MANAGER).forceConflicts()
                        .serverSideApply());
    }

    @Override
    public Optional<ObjectNode> edit(Kind kind, String name, UnaryOperator<ObjectNode> edit) throws IOException {
        for (int tries = 1;; tries++) {
            Optional<ObjectNode> live = get(kind, name);
            Optional<ObjectNode> wanted = live.map(object -> edit.apply(object.deepCopy()));
            if (wanted.equals(live)) {
                return live;
            }
            try {
                return Optional.of(replace(kind, name, wanted.orElseThrow()));
            } catch (Failure e) {
                if (e.code != CONFLICT || tries == TRIES) {
                    throw e;
                }
            }
        }
    }

    /** A patch, so that the right to update is not needed. */
    private ObjectNode replace(Kind kind, String name, ObjectNode wanted) throws Failure {
        var patch = wanted.arrayNode();
        for (String path : List.of("/metadata/resourceVersion", "/metadata/annotations", "/spec")) {
            if (!wanted.at(path).isMissingNode()) {
                patch.addObject().put("op", "add").put("path", path).set("value", wanted.at(path));
            }
        }
        var how = new PatchContext.Builder().withPatchType(PatchType.JSON).withFieldManager(MANAGER).build();
        return call("change " + kind + " " + name,
                () -> json(all(kind).resource(generic(wanted)).patch(how, patch.toString())));
    }

    @Override
    public void delete(Kind kind, String name) throws IOException {
        call("delete " + kind + " " + name,
                () -> all(kind).withName(name).withPropagationPolicy(DeletionPropagation.BACKGROUND).delete());
    }

    @Override
    public Watch watch(Kind kind, String name, Runnable changed, Runnable ended) throws IOException {
        return call("let the agent watch " + kind + " " + name, () -> all(kind).withName(name).watch(new Watcher<>() {
            @Override
            public void eventReceived(Action action, GenericKubernetesResource object) {
                changed.run();
            }

            @Override
            public void onClose(WatcherException why) {
                ended.run();
            }
        }));
    }

    private NonNamespaceOperation<GenericKubernetesResource, GenericKubernetesResourceList, Resource<GenericKubernetesResource>> all(
            Kind kind) {
        return client.genericKubernetesResources(kinds.computeIfAbsent(kind, this::discovered)).inNamespace(namespace);
    }

    private ResourceDefinitionContext discovered(Kind kind) {
        return Optional.ofNullable(client.getApiResources(kind.apiVersion())).stream()
                .flatMap(group -> group.getResources().stream())
                .filter(one -> one.getKind().equals(kind.name()) && one.getNamespaced() && !one.getName().contains("/"))
                .findFirst().map(one -> ResourceDefinitionContext.fromApiResource(kind.apiVersion(), one))
                .orElseThrow(() -> new KubernetesClientException(
                        "it has no namespaced kind " + kind + " in " + kind.apiVersion() + "; install its definition"));
    }

    private GenericKubernetesResource generic(ObjectNode object) {
        return client.getKubernetesSerialization().convertValue(object, GenericKubernetesResource.class);
    }

    private ObjectNode json(Object resource) {
        return client.getKubernetesSerialization().convertValue(resource, ObjectNode.class);
    }

    private <T> T call(String what, Supplier<T> call) throws Failure {
        try {
            return call.get();
        } catch (KubernetesClientException e) {
            throw new Failure(what + " in namespace " + namespace, e);
        }
    }

    @Override
    public void close() {
        client.close();
    }
}
