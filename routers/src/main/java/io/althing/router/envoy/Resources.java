package io.althing.router.envoy;

import io.althing.registry.CanaryShare;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.VersionId;
import io.althing.router.Listening;
import io.althing.serving.route.ActualWeights;
import io.althing.serving.route.Bucketing;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/** Splits and servers as resources of Envoy's API v3, in JSON. Pure. */
final class Resources {
    private static final String TYPE = "type.googleapis.com/envoy.";
    private static final String HTTP_OPTIONS = "extensions.upstreams.http.v3.HttpProtocolOptions";
    private static final int USUAL_SECONDS = 10;

    private Resources() {}

    static String cluster(ModelName model, VersionId version) {
        return model + "/" + version;
    }

    /** The route's name, which each line of the log repeats. */
    static String tag(ActualWeights split) {
        return split.model() + "/" + split.stable().map(VersionId::value).orElse("") + split.canary()
                .map(share -> "/" + share.version() + "/" + share.rollout() + "/" + share.live()).orElse("");
    }

    /** @param servers host and port by cluster */
    static List<JsonObject> clusters(Map<String, String> servers) {
        return servers.entrySet().stream().map(each -> cluster(each.getKey(), each.getValue())).toList();
    }

    /** Many model servers close idle connections after 5 s, and a request that is on its way then is lost. */
    private static JsonObject cluster(String name, String server) {
        InetSocketAddress address = Listening.address("server", server);
        var endpoint = JsonObject.of("endpoint", JsonObject.of("address", JsonObject.of("socket_address",
                JsonObject.of("address", address.getHostString(), "port_value", address.getPort()))));
        var http = JsonObject.of("@type", TYPE + HTTP_OPTIONS, "common_http_protocol_options",
                JsonObject.of("idle_timeout", "4s"), "explicit_http_config",
                JsonObject.of("http_protocol_options", JsonObject.of()));
        return JsonObject.of("@type", TYPE + "config.cluster.v3.Cluster", "name", name, "type", "STRICT_DNS",
                "dns_lookup_family", "V4_PREFERRED", "typed_extension_protocol_options",
                JsonObject.of("envoy." + HTTP_OPTIONS, http), "load_assignment", JsonObject.of("cluster_name", name,
                        "endpoints", JsonArray.of(JsonObject.of("lb_endpoints", JsonArray.of(endpoint)))));
    }

    static List<JsonObject> routes(Collection<ActualWeights> splits, EnvoyConfig config) {
        List<JsonObject> routes = splits.stream().sorted(Comparator.comparing(ActualWeights::model))
                .map(split -> route(split, config)).toList();
        return List.of(JsonObject.of("@type", TYPE + "config.route.v3.RouteConfiguration", "name", "althing",
                "virtual_hosts", JsonArray.of(JsonObject.of("name", "models", "domains", JsonArray.of("*"), "routes",
                        new JsonArray(routes)))));
    }

    private static JsonObject route(ActualWeights split, EnvoyConfig config) {
        String path = config.path().orElse("/v2/models/$model").replace("$model", split.model().value())
                .replaceFirst("/+$", "");
        var route = JsonObject.of("name", tag(split), "match", JsonObject.of("path_separated_prefix", path));
        if (split.stable().isEmpty()) {
            return route.put("direct_response", JsonObject.of("status", 503));
        }
        var action = JsonObject.of("timeout", config.timeoutSeconds().orElse(USUAL_SECONDS) + "s", "retry_policy",
                JsonObject.of("retry_on", "connect-failure,reset-before-request"));
        // Envoy gives the first cluster the lowest places
        var clusters = new JsonArray();
        split.canary().filter(share -> share.live() > 0).map(Bucketing.Hash.XXH64::salted).ifPresent(share -> {
            clusters.add(weighted(split.model(), share.version(), share.live()));
            action.put("hash_policy", JsonArray.of(salted(share)));
        });
        int rest = Bucketing.BUCKETS - split.canary().map(CanaryShare::live).orElse(0);
        clusters.add(weighted(split.model(), split.stable().get(), rest));
        return route.put("route",
                action.put("weighted_clusters", JsonObject.of("clusters", clusters, "use_hash_policy", true)));
    }

    private static JsonObject weighted(ModelName model, VersionId version, int weight) {
        return JsonObject.of("name", cluster(model, version), "weight", weight, "response_headers_to_add",
                JsonArray.of(JsonObject.of("header", JsonObject.of("key", "althing-version", "value", version.value()),
                        "append_action", "OVERWRITE_IF_EXISTS_OR_ADD")));
    }

    private static JsonObject salted(CanaryShare share) {
        return JsonObject.of("header", JsonObject.of("header_name", "x-althing-unit", "regex_rewrite",
                JsonObject.of("pattern", JsonObject.of("regex", "^"), "substitution", share.salt() + ":")));
    }
}
