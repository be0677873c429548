package io.althing.node.config;

import io.althing.agent.port.VersionHost;
import io.althing.registry.policy.RegionPolicy;
import io.althing.router.RouterConfig;
import io.althing.router.ServiceConfig;
import io.althing.router.envoy.EnvoyConfig;
import io.althing.router.haproxy.HaproxyConfig;
import io.althing.router.kubernetes.KubernetesConfig;
import io.althing.router.verdict.VerdictsConfig;
import io.althing.serving.backend.Backend;
import io.althing.serving.gateway.GatewaySettings;
import io.althing.serving.onnx.ModelProcesses;
import io.althing.serving.openai.OpenAiSettings;
import io.althing.serving.runtime.Endpoint;
import io.althing.serving.runtime.Protocol;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/**
 * An entry of {@code backends} in the agent's configuration.
 *
 * @param models Names, or prefixes followed by {@code *}. An entry that selects a model also selects its segments.
 * @param tags Also the models with one of these tags, each {@code KEY} or {@code KEY=VALUE}. An entry needs {@code models} or {@code tags}. Tags are
 *        read when a version is loaded or an entry changes.
 * @param upstream The server that runs the versions, without a query. It may name {@code $model}, {@code $version} and {@code $reference}, and with
 *        {@code command} also {@code $port}. Default: ONNX in the agent.
 * @param protocol What the server speaks. {@code oip} is the Open Inference Protocol v2 over HTTP, and {@code grpc} the same over gRPC. Default:
 *        {@code oip}.
 * @param command A program and its arguments that start the server for each version. They may name {@code $model}, {@code $version},
 *        {@code $reference}, {@code $port}, {@code $file} and {@code $directory}. With {@code $reference}, whoever may register versions chooses what
 *        it runs.
 * @param servedAs The server's name for a version that is no reference, such as {@code $model-$version}. Default: the registry's names.
 * @param credentials A file with a bearer token for the server, or with headers, one a line; mode 600. They replace the caller's headers of those
 *        names, so authenticate callers in front of the gateway. A change applies within a second.
 * @param loadSeconds How long a version may be loading before it fails. The stable version serves meanwhile. Range: 1 to 86400. Default: 120; 300
 *        with {@code command}; 600 with {@code kubernetes}.
 * @param timeoutSeconds How long the server may take for an answer. Range: 1 to 3600. Default: the gateway's; 600 for {@code openai}.
 * @param upstreamRequests How many requests the server gets at a time for each version. Range: 1 to 64, or to 8192 for {@code openai}. Default: found
 *        by the gateway; 8192 for {@code openai}.
 * @param modelMemory For ONNX in the agent: the MiB that one process may use. A version that needs all of it gets a process of its own. Range: 256 or
 *        more. Default: 4096.
 * @param ownProcess For ONNX in the agent: no version of these models shares a process. Default: {@code false}.
 * @param router Your own service, which gets the target weights by POST, runs the versions and splits the traffic. An entry has at most one of
 *        {@code upstream}, {@code router}, {@code envoy}, {@code haproxy}, {@code verdicts} and {@code kubernetes}.
 * @param prometheus Reads this entry's requests, errors and latencies from Prometheus. It has the fields of the top-level {@code prometheus}.
 *        Default: the agent's own counts.
 * @param openai Prices, time limits and recording, with {@code protocol: openai}.
 * @param envoy Lets Envoy split the traffic.
 * @param haproxy Lets HAProxy split the traffic.
 * @param verdicts Lets Argo Rollouts or Flagger move the traffic, and ask the agent before each step.
 * @param kubernetes Runs each version as a workload. Without its own route, the entry may have a server's fields, such as {@code protocol}, and the
 *        server's name for a version is the model's.
 */
public record BackendConfig(Optional<List<String>> models, Optional<List<String>> tags, Optional<URI> upstream,
        Optional<Protocol> protocol, Optional<List<String>> command, Optional<String> servedAs,
        Optional<Path> credentials, Optional<Integer> loadSeconds, Optional<Integer> timeoutSeconds,
        Optional<Integer> upstreamRequests, Optional<Integer> modelMemory, Optional<Boolean> ownProcess,
        Optional<URI> router,
        Optional<AgentConfig.Prometheus> prometheus, Optional<OpenAiSettings> openai,
        Optional<EnvoyConfig> envoy, Optional<HaproxyConfig> haproxy, Optional<VerdictsConfig> verdicts,
        Optional<KubernetesConfig> kubernetes) {
    private static final int LONGEST_LOAD_SECONDS = 86_400;
    private static final int LONGEST_REQUEST_SECONDS = 3_600;
    private static final int MOST_STREAMS = 8_192;

    /** @throws IllegalArgumentException if it selects nothing, a value is out of range, or a field would have no effect */
    public BackendConfig {
        requireSelector(models.orElse(List.of()), tags.orElse(List.of()));
        router.ifPresent(address -> ConfigFile.requireAddress("router", address));
        Map<String, Optional<?>> ofServer = new LinkedHashMap<>();
        ofServer.put("protocol", protocol);
        ofServer.put("servedAs", servedAs);
        ofServer.put("credentials", credentials);
        ofServer.put("timeoutSeconds", timeoutSeconds);
        ofServer.put("upstreamRequests", upstreamRequests);
        boolean routed = kubernetes.flatMap(KubernetesConfig::route).isPresent();
        ofServer.forEach((field, value) -> refuse(field, value, routed, "beside kubernetes.route"));
        ofServer.forEach(
                (field, value) -> refuse(field, value, upstream.isEmpty() && kubernetes.isEmpty(), "without upstream"));
        refuse("command", command, upstream.isEmpty(), "without upstream");
        long routers = Stream.of(router, envoy, haproxy, verdicts, kubernetes).filter(Optional::isPresent).count();
        if (routers > 1) {
            throw new IllegalArgumentException("it names several routers; keep one");
        }
        refuse("upstream", upstream, router.isPresent(), "beside router, whose service runs the models");
        refuse("upstream", upstream, verdicts.isPresent(), "beside verdicts, whose controller runs the models");
        refuse("upstream", upstream, kubernetes.isPresent(), "beside kubernetes, whose workloads are the servers");
        refuse("upstream", upstream, routers > 0, "where a proxy sends the requests to the servers");
        refuse("modelMemory", modelMemory, upstream.isPresent() || routers > 0, "unless the agent runs ONNX");
        refuse("ownProcess", ownProcess, upstream.isPresent() || routers > 0, "unless the agent runs ONNX");
        refuse("loadSeconds", loadSeconds, verdicts.isPresent(), "beside verdicts");
        refuse("loadSeconds", loadSeconds, upstream.isEmpty() && routers == 0, "without upstream or router");
        boolean generates = protocol.equals(Optional.of(Protocol.OPENAI));
        refuse("openai", openai, !generates, "without `protocol: openai`");
        requireRange("loadSeconds", loadSeconds, LONGEST_LOAD_SECONDS);
        requireRange("timeoutSeconds", timeoutSeconds, LONGEST_REQUEST_SECONDS);
        requireRange("upstreamRequests", upstreamRequests,
                generates ? MOST_STREAMS : GatewaySettings.Limits.AT_AN_UPSTREAM);
        if (modelMemory.filter(mebibytes -> mebibytes < 256).isPresent()) {
            throw new IllegalArgumentException("modelMemory must be 256 (MiB) or more, not " + modelMemory.get());
        }
        if (command.filter(List::isEmpty).isPresent()) {
            throw new IllegalArgumentException("command is empty; name a program and its arguments");
        }
        upstream.ifPresent(address -> Backend.Server.require(address, command.orElse(List.of())));
    }

    /** Has these models asked at a server that is there. */
    public static BackendConfig of(List<String> models, Protocol protocol, URI upstream) {
        return new BackendConfig(Optional.of(models), Optional.empty(), Optional.of(upstream), Optional.of(protocol),
                Optional.empty(),
                Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(),
                Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(),
                Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
    }

    private static void requireSelector(List<String> models, List<String> tags) {
        if (models.isEmpty() && tags.isEmpty()) {
            throw new IllegalArgumentException(
                    "it selects no model; give models, such as [chat, \"llm-*\"], or tags, such as [kind=chat]");
        }
        models.stream().filter(name -> !name.matches("[^*\\s]+\\*?|\\*")).findFirst().ifPresent(name -> {
            throw new IllegalArgumentException("models has '" + name + "'; write a name, or a prefix followed by *");
        });
        tags.stream().filter(tag -> tag.isBlank() || tag.startsWith("=")).findFirst().ifPresent(tag -> {
            throw new IllegalArgumentException("tags has '" + tag + "'; write KEY or KEY=VALUE");
        });
    }

    private static void refuse(String field, Optional<?> value, boolean idle, String when) {
        if (value.isPresent() && idle) {
            throw new IllegalArgumentException(field + " has no effect " + when);
        }
    }

    private static void requireRange(String field, Optional<Integer> value, int most) {
        if (value.filter(number -> number < 1 || number > most).isPresent()) {
            throw new IllegalArgumentException(field + " must be 1 to " + most + ", not " + value.get());
        }
    }

    /** Who splits the traffic, if not the gateway. */
    public Optional<RouterConfig> steered() {
        return Stream.<Optional<? extends RouterConfig>>of(router.map(ServiceConfig::new), envoy, haproxy, verdicts)
                .<RouterConfig>flatMap(Optional::stream).findFirst();
    }

    public RegionPolicy.Selector selector() {
        return new RegionPolicy.Selector(models.orElse(List.of()), tags.orElse(List.of()));
    }

    /**
     * Empty where the router's service runs the models.
     *
     * @param timeout the gateway's
     */
    public Optional<Backend> backend(Duration timeout) {
        if (steered().isPresent() || kubernetes.flatMap(KubernetesConfig::route).isPresent()) {
            return Optional.empty();
        }
        if (upstream.isEmpty() && kubernetes.isEmpty()) {
            return Optional.of(new Backend.Onnx(
                    modelMemory.map(mebibytes -> (long) mebibytes << 20).orElse(ModelProcesses.USUAL_MEMORY), timeout,
                    !ownProcess.orElse(false)));
        }
        Protocol spoken = protocol.orElse(Protocol.OIP);
        URI address = upstream.orElse(URI.create(spoken == Protocol.OPENAI ? "http://workload/v1" : "http://workload"));
        return Optional.of(new Backend.Server(spoken, address, command.orElse(List.of()), servedAs, credentials,
                timeoutSeconds.map(Duration::ofSeconds)
                        .orElse(spoken == Protocol.OPENAI ? OpenAiSettings.WHOLE_ANSWER : timeout),
                upstreamRequests.map(OptionalInt::of).orElseGet(OptionalInt::empty),
                loadSeconds.map(Duration::ofSeconds).orElse(Endpoint.USUAL_LOADING),
                openai.orElse(OpenAiSettings.USUAL)));
    }

    /** How long a version may be missing. The wait for a started server is part of each attempt. */
    public Duration loading() {
        return loadSeconds.filter(_ -> command.isEmpty() && kubernetes.isEmpty()).map(Duration::ofSeconds)
                .orElse(VersionHost.USUAL_LOADING);
    }

    /** Whether Prometheus is asked for the user's own requests, but for the gateway's errors. */
    public boolean mayMissErrors() {
        return prometheus.filter(own -> own.requests().isPresent() && own.errors().isEmpty()).isPresent();
    }

    BackendConfig beside(Path file) {
        return new BackendConfig(models, tags, upstream, protocol, command, servedAs,
                credentials.map(file::resolveSibling), loadSeconds, timeoutSeconds, upstreamRequests, modelMemory,
                ownProcess,
                router, prometheus.map(own -> own.beside(file)), openai.map(own -> own.in(file.resolveSibling(""))),
                envoy.map(own -> own.beside(file)), haproxy, verdicts.map(own -> own.beside(file)),
                kubernetes.map(own -> own.beside(file)));
    }
}
