package io.althing.router.kubernetes;

import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The field {@code kubernetes} of an entry in {@code backends}; docs/reference/agent.md has the fields.
 *
 * @param route empty where the agent's own gateway splits the traffic
 * @param files where pods reach this agent to fetch a version's files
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
        files.filter(address -> !address.toString().matches("http://[\\w.:\\[\\]-]+:\\d{1,5}") || address.getPort() < 1
                || address.getPort() > 65_535).ifPresent(address -> {
                    throw new IllegalArgumentException(
                            "files must be an address with a port and no path, such as http://althing-files:7704");
                });
        if (fetchImage.isPresent() && files.isEmpty()) {
            throw new IllegalArgumentException("fetchImage has no effect without files");
        }
    }

    /** With paths that are relative to that file resolved. */
    public KubernetesConfig beside(Path file) {
        return new KubernetesConfig(file.resolveSibling(template), route, namespace, files, fetchImage,
                kubeconfig.map(file::resolveSibling));
    }
}
