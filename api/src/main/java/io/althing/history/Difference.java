package io.althing.history;

import io.althing.audit.json.Json;
import io.althing.catalog.Condition;
import io.althing.codec.RecordJson;
import io.althing.page.FieldChange;
import io.althing.registry.CanaryShare;
import io.althing.registry.Index;
import io.althing.registry.ModelVersion;
import io.althing.registry.RegionRollout;
import io.althing.registry.RegistryState;
import io.althing.registry.Rollout;
import io.althing.registry.ServingTarget;
import io.althing.registry.Table;
import io.althing.registry.artifact.Artifact;
import io.althing.registry.values.Region;
import io.althing.registry.values.VersionId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** In what a version differs from the one before it: data, code, metrics, files and all else that was registered with it. */
public record Difference(VersionId before, List<FieldChange> changes) {
    private static final RecordJson JSON = new RecordJson();
    /** What the registry notes of a version; all other fields say what it is. */
    private static final List<String> NOTED = List.of("model", "version", "verifiedIn", "ready", "quarantine",
            "quarantineCause",
            "createdAt", "revision");

    public Difference {
        changes = List.copyOf(changes);
    }

    /** Between a rollout's version and the one that its regions served before, preferably a region that has begun; empty if they served none. */
    public static Optional<Difference> of(RegistryState state, Rollout rollout) {
        return replaced(state, rollout).stream().findFirst()
                .flatMap(before -> version(state, rollout, before.version()).flatMap(old -> version(state, rollout,
                        rollout.version()).map(fresh -> between(old, fresh))));
    }

    /** @param regions their names, with commas between them */
    public record Replaced(VersionId version, String regions) {}

    /** The versions that a rollout's regions served before, first that of a region that has begun. */
    public static List<Replaced> replaced(RegistryState state, Rollout rollout) {
        Map<VersionId, String> regions = new LinkedHashMap<>();
        servedBefore(state, rollout)
                .forEach((region, before) -> regions.merge(before, region.value(), (some, next) -> some + ", " + next));
        regions.remove(rollout.version());
        return regions.entrySet().stream().map(each -> new Replaced(each.getKey(), each.getValue())).toList();
    }

    /** The version that most users of each region had before the rollout, first the regions that have begun. */
    static Map<Region, VersionId> servedBefore(RegistryState state, Rollout rollout) {
        Optional<Rollout> monitored = outlasting(state, rollout);
        Map<Region, VersionId> versions = new LinkedHashMap<>();
        state.all(Table.REGION_ROLLOUTS, rollout.id() + "/").stream()
                .sorted(Comparator.comparing(part -> part.step() < 0))
                .forEach(part -> monitored
                        .filter(former -> state.get(Table.REGION_ROLLOUTS, Table.key(former.id(), part.region()))
                                .filter(there -> there.full() && there.previous().equals(part.previous())).isPresent())
                        .map(Rollout::version).or(() -> previous(state, rollout, part))
                        .ifPresent(before -> versions.put(part.region(), before)));
        return versions;
    }

    /** The rollout whose monitoring went on when this request was ended. The request's parts name the holdback's version. */
    private static Optional<Rollout> outlasting(RegistryState state, Rollout request) {
        if (request.state() != Rollout.State.ABORTED
                || state.all(Table.REGION_ROLLOUTS, request.id() + "/").stream().anyMatch(part -> part.step() >= 0)) {
            return Optional.empty();
        }
        return Index.rollouts(state, request.model())
                .filter(former -> !former.requestedAt().isAfter(request.requestedAt()))
                .filter(former -> former.state().analysed() || former.revision() > request.revision()).findFirst();
    }

    /** What the rollout's version is compared with in the region, or would be if it were approved now. */
    public static Optional<VersionId> previous(RegistryState state, Rollout rollout, RegionRollout part) {
        return rollout.state() == Rollout.State.AWAITING_APPROVAL
                ? state.get(Table.TARGETS, Table.key(rollout.model(), part.region()))
                        .flatMap(target -> toBeReplaced(state, target))
                : part.previous();
    }

    /** The version that the region's next rollout is compared with: its beginning makes a monitored canary the stable one. */
    public static Optional<VersionId> toBeReplaced(RegistryState state, ServingTarget target) {
        return target.canary()
                .filter(canary -> state.get(Table.REGION_ROLLOUTS, Table.key(canary.rollout(), target.region()))
                        .filter(part -> part.phase() == RegionRollout.Phase.MONITORING).isPresent())
                .map(CanaryShare::version).or(target::stable);
    }

    private static Optional<ModelVersion> version(RegistryState state, Rollout rollout, VersionId version) {
        return state.get(Table.VERSIONS, Table.key(rollout.model(), version));
    }

    static Difference between(ModelVersion old, ModelVersion fresh) {
        Stream<FieldChange> formats = old.artifacts().stream().flatMap(was -> fresh.artifacts().stream()
                .filter(is -> is.name().equals(was.name()) && !is.format().equals(was.format()))
                .map(is -> new FieldChange("formats." + is.name(), was.format(), is.format())));
        Map<String, Json> before = registered(old);
        Map<String, Json> after = registered(fresh);
        return new Difference(old.version(),
                Stream.concat(FieldChange.between(unshared(before, after), unshared(after, before)).stream()
                        .filter(change -> !sameMetric(change)), formats).toList());
    }

    /** A lineage's lists are sets. Of their items, those come first that the other has in another version, so that the two share a row. */
    private static Json unshared(Map<String, Json> own, Map<String, Json> other) {
        Map<String, Json> fields = new TreeMap<>(own);
        fields.replaceAll((field, value) -> {
            List<String> theirs = items(other.getOrDefault(field, new Json.JArray(List.of())));
            List<String> others = new ArrayList<>(theirs);
            others.removeAll(items(value));
            Comparator<String> unpairedLast = Comparator
                    .comparing(item -> others.stream().noneMatch(each -> name(each).equals(name(item))));
            return value instanceof Json.JArray
                    ? new Json.JArray(items(value).stream().filter(item -> !theirs.contains(item))
                            .sorted(unpairedLast.thenComparing(Comparator.naturalOrder())).<Json>map(Json::string)
                            .toList())
                    : value;
        });
        return Json.object(fields);
    }

    private static List<String> items(Json list) {
        return list instanceof Json.JArray array
                ? array.items().stream().map(item -> item instanceof Json.JString text ? text.value() : item.toString())
                        .toList()
                : List.of();
    }

    /** Of NAME:VERSION; digests all have the same. */
    private static String name(String item) {
        return item.substring(0, item.indexOf(':') + 1);
    }

    private static boolean sameMetric(FieldChange change) {
        return change.field().startsWith("metrics.") && Condition.number(change.before())
                .flatMap(before -> Condition.number(change.after()).filter(after -> after.compareTo(before) == 0))
                .isPresent();
    }

    /** What was registered: where the version comes from by plain names, and files by theirs. */
    private static Map<String, Json> registered(ModelVersion version) {
        Map<String, Json> fields = new TreeMap<>(fields(JSON.toJson(ModelVersion.class, version)));
        fields.keySet().removeAll(NOTED);
        fields.putAll(fields(Objects.requireNonNull(fields.remove("lineage"))));
        fields.remove("artifacts");
        Map<String, Json> parameters = new TreeMap<>();
        version.lineage().parameters()
                .forEach((name, value) -> parameters.put(name,
                        Json.string(value.isEmpty() ? "(empty)" : FieldChange.visible(value))));
        fields.put("parameters", Json.object(parameters));
        Map<String, Json> files = new TreeMap<>();
        for (Artifact file : version.artifacts()) {
            files.put(file.name(), Json.string(file.digest().value()));
        }
        fields.put("files", Json.object(files));
        return fields;
    }

    private static Map<String, Json> fields(Json object) {
        return object instanceof Json.JObject known ? known.fields() : Map.of();
    }
}
