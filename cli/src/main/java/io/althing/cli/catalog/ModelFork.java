package io.althing.cli.catalog;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.althing.answer.VersionStatus;
import io.althing.client.Answers;
import io.althing.client.Answers.Decoded;
import io.althing.client.ApiClient;
import io.althing.client.ApiRequest;
import io.althing.client.ApiResponse;
import io.althing.client.ExitCode;
import io.althing.client.JsonNodes;
import io.althing.client.Listing;
import io.althing.client.UserError;
import io.althing.registry.ModelVersion;
import io.althing.registry.artifact.Artifact;
import io.althing.registry.catalog.Model;
import io.althing.registry.catalog.Tag;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.rules.policy.ModelPolicies;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.VersionId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Copies a version to a model of its own. The version comes last, so it never exists without the tags by which policies ask for approvals. */
record ModelFork(ApiClient client, ModelName from, ModelName to, Consumer<String> progress) {
    private static final String TAG = "forked-from";

    private static final Duration PATIENCE = Duration.ofMinutes(5);

    /** The copy, once it can be rolled out. */
    Decoded<VersionStatus> copy(VersionId version) throws InterruptedException {
        return copy(version, this::comparePolicies);
    }

    /** A segment has its main model's policy, whatever its own name and tags. */
    Decoded<VersionStatus> copyForSegment(VersionId version) throws InterruptedException {
        return copy(version, tags -> {});
    }

    private Decoded<VersionStatus> copy(VersionId version, Consumer<Map<String, String>> checkTags)
            throws InterruptedException {
        Model model = Answers.get(client, path(from), Model.class);
        Decoded<VersionStatus> source = client.need(ApiRequest.get(path(from) + "/versions/" + version))
                .decoded(VersionStatus.class);
        requireServable(source.value(), from + " " + version);
        Optional<ApiResponse> existing = client.send(ApiRequest.get(path(to))).found();
        Map<String, String> tags = new TreeMap<>(tags(from));
        tags.put(TAG, from.value());
        Map<String, String> present = existing.isPresent() ? tags(to) : Map.of();
        boolean forked = from.value().equals(present.get(TAG));
        if (existing.isPresent() && !forked
                && Answers.items(Listing.first(client, path(to) + "/versions", 1)).findAny().isPresent()) {
            throw refused(to + " has versions and is no fork of " + from + "; choose another name");
        }
        present.forEach(tags::putIfAbsent);
        checkTags.accept(forked ? present : tags);
        if (existing.isEmpty()) {
            send(ApiRequest.post("/v1/models", JsonNodes.object().put("description", model.description())
                    .put("owner", model.owner()).put("model", to.value())));
        }
        if (!forked) {
            ApiRequest put = ApiRequest.put(path(to), JsonNodes.object().set("tags", JsonNodes.tree(tags)));
            send(new ApiRequest("PATCH", path(to), put.body(), put.headers(), put.deadline()));
        }
        return ReadyVersion.await(() -> client, registered(source, version), PATIENCE, progress, region -> {});
    }

    private static void requireServable(VersionStatus source, String name) {
        if (source.quarantine().isPresent()) {
            throw refused(name + " is quarantined (" + source.quarantine().get()
                    + "), and its copy would not be; register a corrected version");
        }
        if (source.row().artifacts().isEmpty() && !CatalogViews.lacksFiles(source.row())) {
            throw refused(
                    name + " has no files to copy; create the new model, and register the reference or prompt there");
        }
        if (CatalogViews.lacksFiles(source.row()) || CatalogViews.lacksSignature(source.row())) {
            throw refused(name + " cannot be rolled out; register a version with files, inputs and outputs");
        }
    }

    private void comparePolicies(Map<String, String> tags) {
        if (SegmentCommands.mainModel(client, to).equals(from)) {
            return;
        }
        Map<String, String> former = tags(from);
        for (RegionPolicy file : ClusterPolicies.read(client, progress).active().regions()) {
            RegionPolicy now = ModelPolicies.of(file, from, former);
            RegionPolicy then = ModelPolicies.of(file, to, tags);
            String remedy = " than " + from + " in " + file.region() + "; add " + to + " to the selector of "
                    + from + "'s policy there";
            if (ModelPolicies.laxer(then.gates(), now.gates())) {
                throw refused(to + " would need less approval" + remedy);
            }
            if (!then.equals(now)) {
                progress.accept("warning: " + to + " has another policy" + remedy + ", unless that is intended");
            }
        }
    }

    private Decoded<VersionStatus> registered(Decoded<VersionStatus> source, VersionId version) {
        ModelVersion row = source.value().row();
        ObjectNode body = source.json().<ObjectNode>deepCopy().retain("version", "description", "artifacts", "ioSchema",
                "lineage", "metrics");
        // parent and base are versions of the same model
        ObjectNode lineage = body.withObjectProperty("lineage");
        lineage.remove("parent");
        row.lineage().base().filter(base -> !files(to, base).equals(files(from, base))).ifPresent(base -> {
            lineage.remove("base");
            progress.accept("warning: " + to + " has no copy of the base " + base + ", so " + version
                    + " is a full version there");
        });
        return client.send(ApiRequest.get(path(to) + "/versions/" + version)).found()
                .map(copy -> copy.decoded(VersionStatus.class))
                .filter(copy -> copy.value().row().artifacts().equals(row.artifacts())
                        && copy.value().row().ioSchema().equals(row.ioSchema()))
                .orElseGet(() -> send(ApiRequest.post(path(to) + "/versions", body)).decoded(VersionStatus.class));
    }

    private Optional<List<Artifact>> files(ModelName model, VersionId version) {
        return Answers.find(client, path(model) + "/versions/" + version, ModelVersion.class)
                .map(ModelVersion::artifacts);
    }

    private Map<String, String> tags(ModelName model) {
        return Listing.of(client, path(model) + "/tags", Tag.class).stream()
                .collect(Collectors.toMap(Tag::key, Tag::value));
    }

    private ApiResponse send(ApiRequest change) {
        return client.need(change.withKey(UUID.randomUUID().toString()));
    }

    private static String path(ModelName model) {
        return "/v1/models/" + model;
    }

    private static UserError refused(String why) {
        return new UserError(ExitCode.REFUSED, "nothing was copied: " + why);
    }
}
