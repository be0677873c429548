package io.althing.router.kubernetes;

import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The field {@code kubernetes} of a backend.
 *
 * @param template A YAML file with a Deployment and a Service, or an InferenceService. It is read for each version.
 * @param route What splits the traffic: {@code HTTPRoute/NAME}, {@code GRPCRoute/NAME} or {@code InferenceService}. {@code NAME} may have
 *        {@code $model}. Default: the agent's gateway.
 * @param namespace The namespace of the workloads and the route. Default: that of the credentials.
 * @param files For versions with files: where pods reach the agent, such as {@code https://us-1-files:7704}. The agent listens at that port of
 *        {@code gateway.host}, with a key that the pods pin. KServe cannot, and needs {@code http}.
 * @param fetchImage The image of the init container that fetches the files. It needs {@code sh}, {@code curl} and {@code sha256sum}. Default:
 *        {@code curlimages/curl:8.23.0}.
 * @param kubeconfig A file with the credentials for Kubernetes. Default: the pod's service account.
 */
public record KubernetesConfig(Path template, Optional<String> route, Optional<String> namespace, Optional<URI> files,
        Optional<String> fetchImage, Optional<Path> kubeconfig) {
    static final String KSERVE = "InferenceService";

    /** @throws IllegalArgumentException if a value has the wrong form */
    public KubernetesConfig {
        route.filter(text -> !text.matches("(HTTP|GRPC)Route/(\\$model|[a-z0-9.-])+|" + KSERVE)).ifPresent(text -> {
            throw new IllegalArgumentException(
                    "route is '" + text + "'; write HTTPRoute/NAME, GRPCRoute/NAME or InferenceService");
        });
        namespace.filter(text -> !text.matches("[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?")).ifPresent(text -> {
            throw new IllegalArgumentException("namespace is '" + text + "', which is no name of a namespace");
        });
        files.filter(
                address -> !address.toString().matches("https?://[\\w.:\\[\\]-]+:\\d{1,5}") || address.getPort() < 1
                        || address.getPort() > 65_535)
                .ifPresent(address -> {
                    throw new IllegalArgumentException(
                            "files must be an address with a port and no path, such as https://althing-files:7704");
                });
        if (fetchImage.isPresent() && files.isEmpty()) {
            throw new IllegalArgumentException("fetchImage has no effect without files");
        }
    }

    boolean encryptsFiles() {
        return files.filter(address -> address.getScheme().equals("https")).isPresent();
    }

    /** With paths that are relative to that file resolved. */
    public KubernetesConfig beside(Path file) {
        return new KubernetesConfig(file.resolveSibling(template), route, namespace, files, fetchImage,
                kubeconfig.map(file::resolveSibling));
    }
}
