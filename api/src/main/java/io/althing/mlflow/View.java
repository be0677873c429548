package io.althing.mlflow;

import io.althing.audit.json.Json;
import io.althing.registry.ModelDetails;
import io.althing.registry.ModelVersion;
import io.althing.registry.RegistryState;
import io.althing.registry.Table;
import io.althing.registry.VersionDetails;
import io.althing.registry.artifact.Artifact;
import io.althing.registry.catalog.Alias;
import io.althing.registry.catalog.DeclaredStage;
import io.althing.registry.catalog.Model;
import io.althing.registry.catalog.StoredFile;
import io.althing.registry.catalog.Tag;
import io.althing.registry.rules.catalog.Pointers;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.VersionId;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The registry at one moment, as MLflow's clients see it. Lookups throw the refusal that clients expect. One thread. */
final class View {
    /** The path of the artifact proxy. */
    static final String FILES = "/api/2.0/mlflow-artifacts/artifacts/";
    /** The proxy's folder with the files of each version. */
    static final String VERSIONS = StoredFile.VERSIONS + "/";

    /** So many more keys cost about as much as one more range. */
    private static final int READ_AHEAD = 16;

    private final RegistryState state;
    private final String origin;

    /** @param origin the address by which the client reaches this node */
    View(RegistryState state, String origin) {
        this.state = new RecentRows(state);
        this.origin = origin;
    }

    RegistryState state() {
        return state;
    }

    Optional<ModelDetails> find(String name) {
        String key = ModelName.of(name).value();
        return state.get(Table.MODELS, key).flatMap(model -> state.get(Table.MODEL_DETAILS, key));
    }

    ModelDetails model(String name) {
        return state.get(Table.MODEL_DETAILS, existing(name).value()).orElseThrow();
    }

    ModelName existing(String name) {
        return state.get(Table.MODELS, ModelName.of(name).value()).map(Model::name)
                .orElseThrow(() -> Refusals.notFound("Registered Model with name=" + name + " not found"));
    }

    /** The version that the fields {@code name} and {@code version} give. */
    VersionDetails version(Fields fields) {
        return version(fields.required("name"), fields.number("version"));
    }

    VersionDetails version(String name, long number) {
        return Optional.of(number).filter(any -> number > 0)
                .flatMap(any -> VersionDetails.numbered(state, ModelName.of(name), number))
                .orElseThrow(
                        () -> Refusals.notFound("Model Version (name=" + name + ", version=" + number + ") not found"));
    }

    /** What an alias, {@code latest} or a region's name gives, in this order. */
    VersionDetails aliased(String name, String alias) {
        if (alias.equalsIgnoreCase("latest")) {
            return newest(existing(name))
                    .orElseThrow(() -> Refusals.notFound("Latest version not found for model " + name + "."));
        }
        ModelName model = ModelName.of(name);
        // showing the version needs all of them anyway
        return state.all(Table.ALIASES, model + "/").stream().filter(row -> row.name().value().equals(alias)).findAny()
                .map(row -> Pointers.resolved(state, row).orElse(row).version())
                .or(() -> servedIn(existing(name), alias))
                .flatMap(version -> state.get(Table.VERSION_DETAILS, Table.key(model, version))).map(this::sound)
                .orElseThrow(() -> Refusals.invalid("Registered model alias " + Names.alias(alias) + " not found."
                        + (state.get(Table.REGIONS, Table.key(alias)).isPresent()
                                ? " The region " + alias + " does not serve " + name + "."
                                : "")));
    }

    private Optional<VersionId> servedIn(ModelName model, String region) {
        return state.get(Table.TARGETS, Table.key(model, region)).flatMap(Pointers::served);
    }

    private VersionDetails sound(VersionDetails version) {
        quarantine(version).ifPresent(why -> {
            throw Refusals.invalid("That leads to version " + version.number() + " of " + name(version.model())
                    + ", which is quarantined (" + why + "). Only its number gives it.");
        });
        return version;
    }

    /** A copy of a quarantined version would have the same files, and no quarantine. */
    void requireCopyable(ModelName model, VersionId version) {
        Pointers.quarantine(state, model, version).ifPresent(why -> {
            throw Refusals.invalid(model + " " + version + " is quarantined (" + why
                    + "). To copy it all the same: althing version lift-quarantine " + model + " " + version);
        });
    }

    private Optional<String> quarantine(VersionDetails version) {
        return Pointers.quarantine(state, version.model(), version.version());
    }

    private Optional<VersionDetails> target(Alias alias) {
        return state.get(Table.VERSION_DETAILS, Table.key(alias.model(), alias.version()));
    }

    /** {@link #latest} has read these keys already. */
    private Optional<Long> number(Alias alias) {
        String end = "/" + alias.version();
        for (String key : state.keys(Table.VERSIONS_BY_STAGE, alias.model() + "/", Optional.empty(), READ_AHEAD)) {
            if (key.endsWith(end)) {
                return Optional.of(VersionDetails.numberIn(key));
            }
        }
        return target(alias).map(VersionDetails::number);
    }

    Optional<VersionDetails> newest(ModelName model) {
        return latest(model, List.of()).stream().max(Comparator.comparingLong(VersionDetails::number));
    }

    /** The highest version of each of these stages that is not quarantined; none means all. */
    List<VersionDetails> latest(ModelName model, List<DeclaredStage> stages) {
        Map<DeclaredStage, VersionDetails> found = new EnumMap<>(DeclaredStage.class);
        List<String> keys;
        Optional<String> after = Optional.empty();
        do {
            keys = state.keys(Table.VERSIONS_BY_STAGE, model + "/", after, READ_AHEAD);
            for (String key : keys) {
                if (after.filter(passed -> key.compareTo(passed) < 0).isPresent()) {
                    continue;
                }
                VersionDetails version = state.get(Table.VERSION_DETAILS, model + key.substring(key.lastIndexOf('/')))
                        .orElseThrow();
                if (quarantine(version).isPresent()) {
                    after = Optional.of(key);
                } else {
                    found.put(version.stage(), version);
                    after = Optional.of(VersionDetails.ofStage(model, version.stage()) + "~");
                }
            }
        } while (keys.size() == READ_AHEAD);
        return found.values().stream().filter(version -> stages.isEmpty() || stages.contains(version.stage())).toList();
    }

    ModelVersion row(VersionDetails version) {
        return state.get(Table.VERSIONS, Table.key(version.model(), version.version())).orElseThrow();
    }

    String name(ModelName model) {
        return ModelDetails.titleOf(state, model).orElse(model.value());
    }

    /** Where a client loads the version from. */
    String location(VersionDetails version) {
        return version.origin().location().or(version.origin()::source)
                .filter(elsewhere -> row(version).artifacts().isEmpty())
                .orElseGet(() -> origin + FILES + StoredFile.folderOf(version.model(), version.version())
                        + soleFile(version));
    }

    /** A source that is a file is downloaded as one. */
    private String soleFile(VersionDetails version) {
        List<Artifact> files = row(version).artifacts();
        String source = version.origin().source().orElse("");
        String name = "/" + files.getFirst().name();
        String written = source.endsWith(name) ? name : source.substring(Math.max(0, source.lastIndexOf('/')));
        return files.size() == 1 && (written.equals(name) || Source.decoded(written).equals(name)) ? written : "";
    }

    /** A source in this registry is stored as a path, and shown under the address that the reader uses. */
    String source(VersionDetails version) {
        return version.origin().source()
                .map(source -> source.startsWith(FILES) && !row(version).artifacts().isEmpty()
                        ? origin + source
                        : source)
                .orElseGet(() -> location(version));
    }

    Json show(ModelDetails details) {
        ModelName name = details.model();
        Model model = state.get(Table.MODELS, name.value()).orElseThrow();
        return new Message().text("name", details.called()).times(model.createdAt(), details.updatedAt())
                .text("description", Optional.of(model.description()).filter(text -> !text.isEmpty()))
                .list("latest_versions", latest(name, List.of()).stream().map(this::show))
                .list("tags", state.all(Table.TAGS, name + "/").stream().map(tag -> tag(tag.key(), tag.value())))
                .list("aliases",
                        aliases(name).stream()
                                .flatMap(alias -> number(alias).stream()
                                        .map(number -> new Message().text("alias", alias.name().value())
                                                .text("version", number.toString()).json())))
                .json();
    }

    Json show(VersionDetails version) {
        return show(version, aliases(version.model()));
    }

    /** @param ofModel may lack the aliases of other versions */
    Json show(VersionDetails version, List<Alias> ofModel) {
        return new Message().text("name", name(version.model())).text("version", Long.toString(version.number()))
                .times(version.createdAt(), version.updatedAt()).text("user_id", version.registeredBy())
                .text("current_stage", Names.of(version.stage())).text("description", row(version).description())
                .text("source", source(version)).text("run_id", version.run().orElse(""))
                .text("run_link", version.origin().runLink().orElse(""))
                .text("model_id", version.origin().loggedModel()).text("status", "READY")
                .list("tags", tags(version).entrySet().stream().map(tag -> tag(tag.getKey(), tag.getValue())))
                .list("aliases",
                        ofModel.stream().filter(alias -> alias.version().equals(version.version()))
                                .map(alias -> Json.string(alias.name().value())))
                .json();
    }

    Optional<String> tag(VersionDetails version, String key) {
        return key.equals(MlflowResource.QUARANTINE)
                ? quarantine(version)
                : Optional.ofNullable(version.tags().get(key));
    }

    /** Its own tags, and {@link MlflowResource#QUARANTINE}. */
    Map<String, String> tags(VersionDetails version) {
        var tags = new TreeMap<>(version.tags());
        quarantine(version).ifPresent(why -> tags.put(MlflowResource.QUARANTINE, why));
        return tags;
    }

    List<Alias> aliases(ModelName model) {
        return state.all(Table.ALIASES, model + "/").stream().flatMap(alias -> Pointers.resolved(state, alias).stream())
                .toList();
    }

    /** It reads all tags, which showing the model needs anyway. */
    Optional<String> tag(ModelName model, String key) {
        for (Tag tag : state.all(Table.TAGS, model + "/")) {
            if (tag.key().equals(key)) {
                return Optional.of(tag.value());
            }
        }
        return Optional.empty();
    }

    private static Json tag(String key, String value) {
        return new Message().text("key", key).text("value", value).json();
    }
}
