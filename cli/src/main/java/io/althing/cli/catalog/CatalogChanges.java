package io.althing.cli.catalog;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.althing.cli.options.ClusterOptions;
import io.althing.client.Answers;
import io.althing.client.ApiClient;
import io.althing.client.ApiRequest;
import io.althing.client.ApiResponse;
import io.althing.client.JsonNodes;
import io.althing.client.Listing;
import io.althing.client.UserError;
import io.althing.registry.VersionRef;
import io.althing.registry.catalog.Alias;
import io.althing.registry.values.AliasName;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.VersionId;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The changes that models and versions have in common. Each but a deletion gives the model or version as it is afterwards. */
final class CatalogChanges {
    private final ApiClient client;
    private final String path;
    private final String name;

    private record Tagged(SortedMap<String, String> tags) {}

    private CatalogChanges(ClusterOptions cluster, String path, String name) {
        this.client = cluster.client("operator");
        this.path = path;
        this.name = name;
    }

    static CatalogChanges of(ClusterOptions cluster, ModelName model) {
        return new CatalogChanges(cluster, "/v1/models/" + model, model.value());
    }

    static CatalogChanges of(ClusterOptions cluster, ModelName model, VersionId version) {
        return new CatalogChanges(cluster, "/v1/models/" + model + "/versions/" + version, model + " " + version);
    }

    /** The keys of its tags. */
    List<String> tags() {
        return List.copyOf(Answers.get(client, path, Tagged.class).tags().keySet());
    }

    ApiResponse edit(ObjectNode fields) {
        ApiRequest put = ApiRequest.put(path, fields);
        return change(new ApiRequest("PATCH", path, put.body(), put.headers(), put.deadline()));
    }

    ApiResponse tag(Map<String, String> tags) {
        return edit(JsonNodes.object().set("tags", JsonNodes.tree(tags)));
    }

    /** The API passes over a missing tag, which would hide a typing error. */
    ApiResponse untag(List<String> keys) {
        List<String> tags = tags();
        for (String key : keys) {
            if (!tags.contains(key)) {
                throw UserError.notFound(name + " has no tag '" + key + "', so nothing was changed; it has "
                        + (tags.isEmpty() ? "none" : CatalogViews.some(tags)));
            }
        }
        return edit(JsonNodes.object().set("untag", JsonNodes.tree(keys)));
    }

    ApiResponse rename(String to) {
        return change(ApiRequest.post(path + "/rename", JsonNodes.object().put("to", to)));
    }

    ApiResponse stage(String stage) {
        return change(ApiRequest.put(path + "/stage", JsonNodes.object().put("stage", stage)));
    }

    void delete(String reason) {
        change(ApiRequest.delete(path + "?reason=" + URLEncoder.encode(reason, StandardCharsets.UTF_8)));
    }

    private ApiResponse change(ApiRequest request) {
        return client.need(request.withKey(UUID.randomUUID().toString()));
    }

    /** The names of the versions that are made from this version. */
    List<VersionId> children() {
        return versions(path + "/children");
    }

    /** The names in a list of versions. */
    List<VersionId> versions(String list) {
        return Answers.items(VersionRef.class, Listing.all(client, list, false)).stream().map(VersionRef::version)
                .toList();
    }

    List<Alias> aliases(ModelName model) {
        return Listing.of(client, "/v1/models/" + model + "/aliases", Alias.class);
    }

    /** What goes with a model or version, such as {@code versions v1, v2; aliases champion}; empty text if nothing does. */
    static String belongings(List<VersionId> versions, List<AliasName> aliases, List<String> tags) {
        return Stream.of(Map.entry("versions", versions), Map.entry("aliases", aliases), Map.entry("tags", tags))
                .filter(kind -> !kind.getValue().isEmpty())
                .map(kind -> kind.getKey() + " " + CatalogViews.some(kind.getValue()))
                .collect(Collectors.joining("; "));
    }

    int printDeleted(ClusterOptions cluster, JsonNode deletion, String with) {
        return cluster.print(deletion, (json, out) -> out.println("deleted " + name
                + (with.isEmpty() ? "" : ", and with it: " + with) + ". The audit log keeps its history"));
    }
}
