package io.althing.console.model;

import io.althing.catalog.ModelEntry;
import io.althing.catalog.VersionEntry;
import io.althing.console.layout.PageLayout;
import io.althing.registry.Index;
import io.althing.registry.ModelDetails;
import io.althing.registry.RegistryState;
import io.althing.registry.Table;
import io.althing.registry.TableScan;
import io.althing.registry.catalog.DeclaredStage;
import io.althing.registry.command.CatalogCommand;
import io.althing.registry.command.Command;
import io.althing.registry.command.Outcome;
import io.althing.registry.command.Proposal;
import io.althing.registry.rules.Registry;
import io.althing.registry.values.Actor;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.NodeId;
import io.althing.registry.values.Sha256;
import io.althing.registry.values.VersionId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;

/**
 * The form that edits, renames or deletes a model or a version.
 *
 * @param version empty for the model itself
 * @param refusal what the registry would answer this reader now; empty if it would accept
 * @param aliases those that follow a rename and go with a deletion
 * @param versions how many go with the model; 0 unless that is to be deleted
 * @param details change with those
 * @param mlflowStage by which MLflow's clients may load the version, or one of the model
 */
public record EditPage(PageLayout layout, Act act, ModelEntry model, Optional<VersionEntry> version,
        Optional<String> refusal, List<String> aliases, long versions, Optional<ModelDetails> details,
        Optional<String> mlflowStage) {

    /** Stands in for the new name, which is not typed yet. */
    private static final String UNUSED = "unused-5f0c9b1e7a2d4c68";

    public EditPage {
        aliases = List.copyOf(aliases);
    }

    /** Each is the last part of its page's address. */
    public enum Act {
        EDIT("Edit"), RENAME("Rename"), DELETE("Delete");

        private final String label;

        Act(String label) {
            this.label = label;
        }

        public String label() {
            return label;
        }
    }

    /** What an address names. */
    public record Wanted(Act act, ModelName model, Optional<VersionId> version) {
        private Command command() {
            return switch (act) {
                case EDIT -> version.<Command>map(
                        one -> new CatalogCommand.EditVersion(model, one, Optional.of(""), List.of(), List.of()))
                        .orElseGet(() -> new CatalogCommand.EditModel(model, Optional.of(""), Optional.empty(),
                                List.of(), List.of()));
                case RENAME -> version
                        .<Command>map(one -> new CatalogCommand.RenameVersion(model, one, new VersionId(UNUSED)))
                        .orElseGet(
                                () -> new CatalogCommand.RenameModel(model, new ModelName(UNUSED), Optional.empty()));
                case DELETE -> version.<Command>map(one -> new CatalogCommand.DeleteVersion(model, one, ""))
                        .orElseGet(() -> new CatalogCommand.DeleteModel(model, ""));
            };
        }
    }

    public static Optional<EditPage> of(RegistryState state, Wanted wanted, PageLayout layout, NodeId node,
            Instant now) {
        ModelName name = wanted.model();
        Optional<VersionEntry> version = wanted.version().flatMap(one -> VersionEntry.find(state, name, one));
        return ModelEntry.find(state, name).filter(model -> version.isPresent() == wanted.version().isPresent())
                .map(model -> {
                    var proposal = new Proposal("console", onAnyModel(layout.actor()), node, Optional.empty(),
                            wanted.command());
                    Optional<String> refusal = Registry.dryRun(state, proposal,
                            now) instanceof Outcome.Rejected rejected
                                    ? Optional.of(rejected.rejection().detail())
                                    : Optional.empty();
                    boolean counted = refusal.isEmpty() && proposal.command() instanceof CatalogCommand.DeleteModel;
                    return new EditPage(layout.about(state, name), wanted.act(), model, version, refusal,
                            state.all(Table.ALIASES, name + "/").stream()
                                    .filter(alias -> wanted.version().map(alias.version()::equals).orElse(true))
                                    .map(alias -> alias.name().value()).toList(),
                            counted ? TableScan.keys(state, Table.VERSIONS, name + "/", Optional.empty()).count() : 0,
                            counted
                                    ? state.get(Table.MODEL_DETAILS, name.value())
                                    : Optional.empty(),
                            mlflowStage(state, name, version));
                });
    }

    /** A limit to some models would refuse {@link #UNUSED}; {@link PageLayout#registers} checks it for the model itself. */
    private static Actor onAnyModel(Actor actor) {
        return new Actor(actor.id(), actor.kind(), actor.region(), actor.roles(), actor.method(), actor.onBehalfOf(),
                actor.limits().filter(limits -> !limits.regions().isEmpty())
                        .map(limits -> new Actor.Limits(List.of(), limits.regions())));
    }

    public String modelName() {
        return model.model().name().value();
    }

    public Optional<String> versionName() {
        return version.map(entry -> entry.version().version().value());
    }

    /** Below {@code /console} and {@code /v1}. */
    public String path() {
        return "/models/" + modelName() + versionName().map(name -> "/versions/" + name).orElse("");
    }

    public String description() {
        return version.map(entry -> entry.version().description()).orElse(model.model().description());
    }

    public SortedMap<String, String> tags() {
        return version.map(VersionEntry::tags).orElse(model.tags());
    }

    /** A digest of what only "Edit" shows. A change of it holds up a deletion, and also a rename if the revision has risen. */
    public String described() {
        return Sha256.of(List.of(description(), tags(), version.isPresent() ? "" : model.model().owner()).toString())
                .value();
    }

    public long revision() {
        return version.map(VersionEntry::revision).orElse(model.revision());
    }

    /** Tells it from one that takes its name later. */
    public String created() {
        return version.map(entry -> entry.version().createdAt()).orElse(model.model().createdAt()).toString();
    }

    private static Optional<String> mlflowStage(RegistryState state, ModelName model, Optional<VersionEntry> version) {
        return Stream.of(DeclaredStage.PRODUCTION, DeclaredStage.STAGING)
                .filter(stage -> version.map(entry -> entry.declaredStage() == stage)
                        .orElseGet(() -> Index.STAGES.complete(state)
                                && Index.declared(state, stage, model + "/").findAny().isPresent()))
                .findFirst().map(stage -> stage == DeclaredStage.PRODUCTION ? "Production" : "Staging");
    }

    /** Differs once a deletion would take anything else, or somebody has described it otherwise. */
    public String loss() {
        return versions + " " + details.map(known -> known.lastNumber() + " " + known.updatedAt()).orElse("") + " "
                + aliases + mlflowStage().orElse("") + " " + described() + created();
    }
}
