package io.althing.registry.rules;

import io.althing.registry.Actor;
import io.althing.registry.Alias;
import io.althing.registry.Command;
import io.althing.registry.Event;
import io.althing.registry.FeatureLevel;
import io.althing.registry.ModelName;
import io.althing.registry.ModelVersion;
import io.althing.registry.Outcome;
import io.althing.registry.Region;
import io.althing.registry.Rejection;
import io.althing.registry.Table;
import io.althing.registry.Tag;
import io.althing.registry.VersionId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Models, their versions, tags and aliases. */
final class ModelDecisions {
    private static final Pattern TAG_KEY = Pattern.compile("[A-Za-z0-9._-]{1,128}");
    private static final int TAG_LIMIT = 4096;
    private static final int TEXT_LIMIT = 4096;

    private ModelDecisions() {}

    static Outcome decide(DecisionContext asked, Command.OfModel command) {
        return switch (command) {
            case Command.CreateModel c -> create(asked, c);
            case Command.SetTag c -> setTag(asked, c);
            case Command.DeleteTag c -> deleteTag(asked, c);
            case Command.RegisterVersion c -> register(asked, c);
            case Command.ConfirmArtifacts c -> confirm(asked, c);
            case Command.ForgetArtifacts c -> forget(asked, c);
            case Command.ReportArtifactsLost c -> lose(asked, c);
            case Command.LiftQuarantine c -> lift(asked, c);
            case Command.MoveAlias c -> moveAlias(asked, c);
            case Command.DeleteAlias c -> deleteAlias(asked, c);
        };
    }

    static Outcome create(DecisionContext asked, Command.CreateModel command) {
        if (asked.state().get(Table.MODELS, command.model().value()).isPresent()) {
            return DecisionContext.refuse(new Rejection.AlreadyExists("model", command.model().value(),
                    "model '" + command.model() + "' exists already; choose another name"));
        }
        if (command.description().length() > TEXT_LIMIT) {
            return DecisionContext.invalid("description", command.description().length() + " characters",
                    "at most " + TEXT_LIMIT + " characters");
        }
        return DecisionContext.accept(new Event.ModelCreated(command.model(), command.description(), command.owner()));
    }

    static Outcome setTag(DecisionContext asked, Command.SetTag command) {
        if (asked.state().get(Table.MODELS, command.model().value()).isEmpty()) {
            return DecisionContext.noSuch("model", command.model());
        }
        if (!TAG_KEY.matcher(command.key()).matches()) {
            return DecisionContext.invalid("key", command.key(),
                    "1 to 128 letters, digits, dots, dashes or underscores");
        }
        if (command.value().length() > TAG_LIMIT) {
            return DecisionContext.invalid("value", command.value().length() + " characters",
                    "at most " + TAG_LIMIT + " characters");
        }
        String key = Table.key(command.model(), command.key());
        Optional<Outcome> stale = asked.proposal().expectedRevision().isEmpty()
                ? Optional.empty()
                : asked.stale("tag", key, asked.state().get(Table.TAGS, key).map(Tag::revision).orElse(0L));
        return stale.or(() -> sparesApprovals(asked, command.model(), command.key(), Optional.of(command.value())))
                .orElseGet(
                        () -> DecisionContext
                                .accept(new Event.TagSet(command.model(), command.key(), command.value())));
    }

    static Outcome deleteTag(DecisionContext asked, Command.DeleteTag command) {
        String key = Table.key(command.model(), command.key());
        return asked.state().get(Table.TAGS, key)
                .map(tag -> asked.stale("tag", key, tag.revision())
                        .or(() -> sparesApprovals(asked, command.model(), command.key(), Optional.empty()))
                        .orElseGet(() -> DecisionContext.accept(new Event.TagDeleted(command.model(), command.key()))))
                .orElseGet(() -> DecisionContext.noSuch("tag", key));
    }

    /** An operator must not be able to choose a policy under which nobody else has to agree. */
    private static Optional<Outcome> sparesApprovals(DecisionContext asked, ModelName model, String key,
            Optional<String> value) {
        if (asked.actor().has(Actor.Role.ADMIN) || !asked.follows(FeatureLevel.REGIONS)) {
            return Optional.empty();
        }
        return Optional.of(ModelPolicies.laxer(asked.state(), model, key, value)).filter(regions -> !regions.isEmpty())
                .map(regions -> DecisionContext.refuse(new Rejection.NotPermitted(asked.actor().id(),
                        asked.proposal().command().getClass().getSimpleName(),
                        "with this change of the tag " + key + ", rollouts of " + model
                                + " would need less approval in " + RolloutEnd.names(regions)
                                + "; ask an admin to make it")));
    }

    static Outcome register(DecisionContext asked, Command.RegisterVersion command) {
        String key = Table.key(command.model(), command.version());
        if (asked.state().get(Table.MODELS, command.model().value()).isEmpty()) {
            return DecisionContext.noSuch("model", command.model());
        }
        if (asked.state().get(Table.VERSIONS, key).isPresent()) {
            return DecisionContext.refuse(new Rejection.AlreadyExists("version", key, "version '" + command.version()
                    + "' of model '" + command.model() + "' is registered already and immutable; register a new one"));
        }
        if (command.artifacts().isEmpty()) {
            return DecisionContext.invalid("artifacts", "[]", "a version needs at least one artifact");
        }
        if (command.ioSchema().inputs().isEmpty() || command.ioSchema().outputs().isEmpty()) {
            return DecisionContext.invalid("ioSchema", "empty", "name at least one input and one output");
        }
        Optional<VersionId> unknownParent = command.lineage().parent()
                .filter(p -> asked.state().get(Table.VERSIONS, Table.key(command.model(), p)).isEmpty());
        if (unknownParent.isPresent()) {
            return DecisionContext.invalid("lineage.parent", unknownParent.get(), "no such version of this model");
        }
        return DecisionContext
                .accept(new Event.VersionRegistered(command.model(), command.version(), command.description(),
                        command.artifacts(), command.ioSchema(), command.lineage(), command.metrics()));
    }

    static Outcome confirm(DecisionContext asked, Command.ConfirmArtifacts command) {
        String key = Table.key(command.model(), command.version());
        Optional<ModelVersion> found = asked.state().get(Table.VERSIONS, key);
        if (found.isEmpty()) {
            return DecisionContext.noSuch("version", key);
        }
        ModelVersion version = found.get();
        if (version.verifiedIn().contains(command.region())) {
            return DecisionContext.notNow("already-verified",
                    "region " + command.region() + " has verified it already");
        }
        var events = new ArrayList<Event>();
        events.add(new Event.ArtifactsVerified(command.model(), command.version(), command.region()));
        if (!version.ready() && majority(asked,
                Stream.concat(version.verifiedIn().stream(), Stream.of(command.region())).toList())) {
            events.add(new Event.VersionReady(command.model(), command.version()));
        }
        return DecisionContext.accept(events);
    }

    /** Whether more than half of the regions that are not absent hold a version's files. */
    static boolean majority(DecisionContext asked, List<Region> holders) {
        List<Region> present = asked.presentRegions();
        return 2 * holders.stream().filter(r -> present.contains(r) || !asked.follows(FeatureLevel.REGIONS))
                .count() > present.size();
    }

    static Outcome forget(DecisionContext asked, Command.ForgetArtifacts command) {
        Optional<ModelVersion> found = Retention
                .permitted(asked.state(), command.region(), command.model(), asked.at().time()).stream()
                .filter(v -> v.version().equals(command.version()) && v.verifiedIn().contains(command.region()))
                .findFirst();
        if (found.isEmpty()) {
            return DecisionContext.notNow("still-kept", command.region() + "'s policy has it keep " + command.model()
                    + " " + command.version() + ", or it holds none of its files");
        }
        List<Region> holders = found.get().verifiedIn().stream().filter(r -> !r.equals(command.region())).toList();
        return DecisionContext.accept(new Event.ArtifactsForgotten(command.model(), command.version(),
                command.region(), found.get().ready() && majority(asked, holders)));
    }

    /** The version stays ready: agents keep their own copy of what a rollback needs. */
    static Outcome lose(DecisionContext asked, Command.ReportArtifactsLost command) {
        return asked.state().get(Table.VERSIONS, Table.key(command.model(), command.version()))
                .filter(v -> v.verifiedIn().contains(command.region()))
                .map(v -> DecisionContext
                        .accept(new Event.ArtifactsForgotten(v.model(), v.version(), command.region(), v.ready())))
                .orElseGet(() -> DecisionContext.notNow("not-verified",
                        command.model() + " " + command.version() + " is not verified in " + command.region()));
    }

    static Outcome lift(DecisionContext asked, Command.LiftQuarantine command) {
        String key = Table.key(command.model(), command.version());
        Optional<ModelVersion> found = asked.state().get(Table.VERSIONS, key);
        if (found.isEmpty()) {
            return DecisionContext.noSuch("version", key);
        }
        if (command.reason().isBlank()) {
            return DecisionContext.invalid("reason", "",
                    "say why the version may serve again; it is kept in the audit log");
        }
        return found.get().quarantine().isPresent()
                ? DecisionContext.accept(new Event.VersionCleared(command.model(), command.version(),
                        RolloutSteps.why(asked, command.reason())))
                : DecisionContext.notNow("not-quarantined", command.model() + " " + command.version()
                        + " is not quarantined");
    }

    static Outcome moveAlias(DecisionContext asked, Command.MoveAlias command) {
        String version = Table.key(command.model(), command.version());
        if (asked.state().get(Table.VERSIONS, version).isEmpty()) {
            return DecisionContext.noSuch("version", version);
        }
        String key = Table.key(command.model(), command.alias());
        long revision = asked.state().get(Table.ALIASES, key).map(Alias::revision).orElse(0L);
        return asked.staleOrBlind("alias", key, revision).orElseGet(
                () -> DecisionContext
                        .accept(new Event.AliasMoved(command.model(), command.alias(), command.version())));
    }

    static Outcome deleteAlias(DecisionContext asked, Command.DeleteAlias command) {
        String key = Table.key(command.model(), command.alias());
        return asked.state().get(Table.ALIASES, key)
                .map(alias -> asked.staleOrBlind("alias", key, alias.revision())
                        .orElseGet(
                                () -> DecisionContext.accept(new Event.AliasDeleted(command.model(), command.alias()))))
                .orElseGet(() -> DecisionContext.noSuch("alias", key));
    }
}
