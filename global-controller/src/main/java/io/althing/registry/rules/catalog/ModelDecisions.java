package io.althing.registry.rules.catalog;

import io.althing.registry.Cause;
import io.althing.registry.Lineage;
import io.althing.registry.ModelVersion;
import io.althing.registry.Rejection;
import io.althing.registry.Table;
import io.althing.registry.catalog.Alias;
import io.althing.registry.catalog.Tag;
import io.althing.registry.command.Command;
import io.althing.registry.command.Event;
import io.althing.registry.command.Outcome;
import io.althing.registry.refusal.CatalogRefusal;
import io.althing.registry.refusal.RequestRefusal;
import io.althing.registry.rules.core.DecisionContext;
import io.althing.registry.rules.policy.ModelPolicies;
import io.althing.registry.rules.standing.Dependencies;
import io.althing.registry.rules.standing.Retention;
import io.althing.registry.values.Actor;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.NameShape;
import io.althing.registry.values.Region;
import io.althing.registry.values.Texts;
import io.althing.registry.values.VersionId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Models, their versions, tags and aliases. */
public final class ModelDecisions {
    private static final int KEY_LIMIT = 128;
    private static final int TAG_LIMIT = 4096;
    private static final int TEXT_LIMIT = 4096;

    private ModelDecisions() {}

    public static Outcome decide(DecisionContext context, Command.OfModel command) {
        return switch (command) {
            case Command.CreateModel c -> create(context, c);
            case Command.SetTag c -> setTag(context, c);
            case Command.DeleteTag c -> deleteTag(context, c);
            case Command.RegisterVersion c -> register(context, c);
            case Command.ConfirmArtifacts c -> confirm(context, c);
            case Command.ForgetArtifacts c -> forget(context, c);
            case Command.ReportArtifactsLost c -> lose(context, c);
            case Command.LiftQuarantine c -> lift(context, c);
            case Command.MoveAlias c -> moveAlias(context, c);
            case Command.DeleteAlias c -> deleteAlias(context, c);
        };
    }

    static Outcome create(DecisionContext context, Command.CreateModel command) {
        if (context.state().get(Table.MODELS, command.model().value()).isPresent()) {
            return DecisionContext.exists("model", command.model().value(),
                    CatalogRefusal.MODEL_EXISTS, command.model());
        }
        if (Texts.length(command.description()) > TEXT_LIMIT) {
            return DecisionContext.invalid("description", Texts.length(command.description()) + " characters",
                    RequestRefusal.TOO_MANY_CHARACTERS, TEXT_LIMIT);
        }
        return DecisionContext.accept(new Event.ModelCreated(command.model(), command.description(), command.owner()));
    }

    static Outcome setTag(DecisionContext context, Command.SetTag command) {
        if (context.state().get(Table.MODELS, command.model().value()).isEmpty()) {
            return DecisionContext.noSuch("model", command.model());
        }
        if (!NameShape.fits(command.key(), KEY_LIMIT, "")) {
            return DecisionContext.invalid("key", command.key(),
                    CatalogRefusal.TAG_KEY_FORM);
        }
        if (Texts.length(command.value()) > TAG_LIMIT) {
            return DecisionContext.invalid("value", Texts.length(command.value()) + " characters",
                    RequestRefusal.TOO_MANY_CHARACTERS, TAG_LIMIT);
        }
        String key = Table.key(command.model(), command.key());
        Optional<Outcome> stale = context.proposal().expectedRevision().isEmpty()
                ? Optional.empty()
                : context.stale("tag", key, context.state().get(Table.TAGS, key).map(Tag::revision).orElse(0L));
        return stale.or(() -> sparesApprovals(context, command.model(), command.key(), Optional.of(command.value())))
                .orElseGet(
                        () -> DecisionContext
                                .accept(new Event.TagSet(command.model(), command.key(), command.value())));
    }

    static Outcome deleteTag(DecisionContext context, Command.DeleteTag command) {
        String key = Table.key(command.model(), command.key());
        return context.state().get(Table.TAGS, key)
                .map(tag -> context.stale("tag", key, tag.revision())
                        .or(() -> sparesApprovals(context, command.model(), command.key(), Optional.empty()))
                        .orElseGet(() -> DecisionContext.accept(new Event.TagDeleted(command.model(), command.key()))))
                .orElseGet(() -> DecisionContext.noSuch("tag", key));
    }

    /** An operator must not be able to choose a policy under which nobody else has to agree. */
    static Optional<Outcome> sparesApprovals(DecisionContext context, ModelName model, String key,
            Optional<String> value) {
        Optional<Outcome> ungoverned = key.equals(GovernedAlias.TAG)
                ? GovernedAlias.unfitTag(context, model, value)
                : Optional.empty();
        if (ungoverned.isPresent()) {
            return ungoverned;
        }
        if (context.actor().has(Actor.Role.ADMIN)) {
            return Optional.empty();
        }
        return Optional.of(ModelPolicies.laxer(context.state(), model, key, value))
                .filter(regions -> !regions.isEmpty())
                .map(regions -> DecisionContext.refuse(new Rejection.NotPermitted(context.actor().id(),
                        context.proposal().command().getClass().getSimpleName(),
                        Cause.Refused.of(CatalogRefusal.TAG_SPARES_APPROVALS, key, model, regions))));
    }

    static Outcome register(DecisionContext context, Command.RegisterVersion command) {
        if (context.state().get(Table.MODELS, command.model().value()).isEmpty()) {
            return DecisionContext.noSuch("model", command.model());
        }
        Optional<Outcome> taken = taken(context, command.model(), command.version());
        if (taken.isPresent()) {
            return taken.get();
        }
        if (command.artifacts().isEmpty()) {
            return DecisionContext.invalid("artifacts", "[]", CatalogRefusal.NO_ARTIFACT);
        }
        if (command.ioSchema().isIncompleteFor(command.artifacts())) {
            return DecisionContext.invalid("ioSchema", "empty", CatalogRefusal.SCHEMA_INCOMPLETE);
        }
        return unfitLineage(context, command.model(), command.lineage()).orElseGet(() -> DecisionContext
                .accept(new Event.VersionRegistered(command.model(), command.version(), command.description(),
                        command.artifacts(), command.ioSchema(), command.lineage(), command.metrics(),
                        VersionNumbers.inPlaceOfName(context, command.model(), command.version()))));
    }

    /** Why no further version can get the name. */
    static Optional<Outcome> taken(DecisionContext context, ModelName model, VersionId version) {
        String key = Table.key(model, version);
        return context.state().get(Table.VERSIONS, key)
                .map(_ -> CatalogRefusal.VERSION_EXISTS)
                .or(() -> context.state().get(Table.FORMER_VERSIONS, key)
                        .map(_ -> CatalogRefusal.VERSION_EXISTED))
                .map(kind -> DecisionContext.exists("version", key, kind, version, model));
    }

    static Optional<Outcome> unfitLineage(DecisionContext context, ModelName model, Lineage lineage) {
        return lineage.parent()
                .filter(parent -> context.state().get(Table.VERSIONS, Table.key(model, parent)).isEmpty())
                .map(parent -> DecisionContext.unknownName("lineage.parent", parent, CatalogRefusal.NO_SUCH_PARENT))
                .or(() -> Dependencies.foreign(context, lineage))
                .or(() -> Dependencies.unfit(context.state(), model, lineage));
    }

    static Outcome confirm(DecisionContext context, Command.ConfirmArtifacts command) {
        String key = Table.key(command.model(), command.version());
        Optional<ModelVersion> found = context.state().get(Table.VERSIONS, key);
        if (found.isEmpty()) {
            return DecisionContext.noSuch("version", key);
        }
        ModelVersion version = found.get();
        if (version.artifacts().isEmpty()) {
            return DecisionContext.notNow("no-files", CatalogRefusal.NO_FILES, key);
        }
        if (version.verifiedIn().contains(command.region())) {
            return DecisionContext.notNow("already-verified",
                    CatalogRefusal.VERIFIED_ALREADY, command.region());
        }
        var events = new ArrayList<Event>();
        events.add(new Event.ArtifactsVerified(command.model(), command.version(), command.region()));
        if (!version.ready() && majority(context,
                Stream.concat(version.verifiedIn().stream(), Stream.of(command.region())).toList())) {
            events.add(new Event.VersionReady(command.model(), command.version()));
        }
        return DecisionContext.accept(events);
    }

    /** Whether more than half of the regions that are not absent hold a version's files. */
    public static boolean majority(DecisionContext context, List<Region> holders) {
        List<Region> present = context.presentRegions();
        return 2 * holders.stream().filter(r -> present.contains(r))
                .count() > present.size();
    }

    static Outcome forget(DecisionContext context, Command.ForgetArtifacts command) {
        Optional<ModelVersion> found = context.state()
                .get(Table.VERSIONS, Table.key(command.model(), command.version()))
                .filter(v -> v.verifiedIn().contains(command.region()))
                .filter(Retention.permits(context.state(), command.region(), command.model(), context.at().time()));
        if (found.isEmpty()) {
            return DecisionContext.notNow("still-kept", CatalogRefusal.STILL_KEPT, command.region(), command.model(),
                    command.version());
        }
        List<Region> holders = found.get().verifiedIn().stream().filter(r -> !r.equals(command.region())).toList();
        return DecisionContext.accept(new Event.ArtifactsForgotten(command.model(), command.version(),
                command.region(), found.get().ready() && majority(context, holders)));
    }

    /** The version stays ready: agents keep their own copy of what a rollback needs. */
    static Outcome lose(DecisionContext context, Command.ReportArtifactsLost command) {
        return context.state().get(Table.VERSIONS, Table.key(command.model(), command.version()))
                .filter(v -> v.verifiedIn().contains(command.region()))
                .map(v -> DecisionContext
                        .accept(new Event.ArtifactsForgotten(v.model(), v.version(), command.region(), v.ready())))
                .orElseGet(() -> DecisionContext.notNow("not-verified",
                        CatalogRefusal.NOT_VERIFIED, command.model(), command.version(), command.region()));
    }

    static Outcome lift(DecisionContext context, Command.LiftQuarantine command) {
        String key = Table.key(command.model(), command.version());
        Optional<ModelVersion> found = context.state().get(Table.VERSIONS, key);
        if (found.isEmpty()) {
            return DecisionContext.noSuch("version", key);
        }
        if (command.reason().isBlank()) {
            return DecisionContext.invalid("reason", "",
                    CatalogRefusal.NO_REASON_TO_LIFT);
        }
        return found.get().quarantineCause().isPresent()
                ? DecisionContext.accept(new Event.VersionCleared(command.model(), command.version(),
                        context.byCaller(command.reason())))
                : DecisionContext.notNow("not-quarantined", CatalogRefusal.NOT_QUARANTINED, command.model(),
                        command.version());
    }

    static Outcome moveAlias(DecisionContext context, Command.MoveAlias command) {
        String version = Table.key(command.model(), command.version());
        if (context.state().get(Table.VERSIONS, version).isEmpty()) {
            return DecisionContext.noSuch("version", version);
        }
        String key = Table.key(command.model(), command.alias());
        long revision = context.state().get(Table.ALIASES, key)
                .filter(alias -> Pointers.resolved(context.state(), alias).isPresent())
                .map(Alias::revision).orElse(0L);
        return GovernedAlias.refusal(context.state(), command.model(), command.alias())
                .or(() -> Pointers.refusal(context, command.model(), command.version()))
                .or(() -> context.staleOrBlind("alias", key, revision)).orElseGet(
                        () -> DecisionContext
                                .accept(new Event.AliasMoved(command.model(), command.alias(), command.version())));
    }

    static Outcome deleteAlias(DecisionContext context, Command.DeleteAlias command) {
        String key = Table.key(command.model(), command.alias());
        return context.state().get(Table.ALIASES, key)
                .map(alias -> GovernedAlias.refusal(context.state(), command.model(), command.alias())
                        .or(() -> context.staleOrBlind("alias", key, alias.revision()))
                        .orElseGet(
                                () -> DecisionContext.accept(new Event.AliasDeleted(command.model(), command.alias()))))
                .orElseGet(() -> DecisionContext.noSuch("alias", key));
    }
}
