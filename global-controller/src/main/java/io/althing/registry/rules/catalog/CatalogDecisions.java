package io.althing.registry.rules.catalog;

import io.althing.registry.ModelDetails;
import io.althing.registry.ModelVersion;
import io.althing.registry.RegistryState;
import io.althing.registry.Table;
import io.althing.registry.TagText;
import io.althing.registry.VersionDetails;
import io.althing.registry.catalog.Model;
import io.althing.registry.catalog.PromptTags;
import io.althing.registry.command.CatalogCommand;
import io.althing.registry.command.Command;
import io.althing.registry.command.Event;
import io.althing.registry.command.Outcome;
import io.althing.registry.refusal.CatalogRefusal;
import io.althing.registry.rules.core.DecisionContext;
import io.althing.registry.rules.core.PendingEvents;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Texts;
import io.althing.registry.values.VersionId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** Descriptions, tags and stages of models and versions. */
public final class CatalogDecisions {
    private static final int MOST_TAGS = 256;
    /** Characters in all tags of one version, which are one row. */
    private static final int TAG_TEXT = 250_000;
    private static final int MOST_ARCHIVED = 256;

    private CatalogDecisions() {}

    public static Outcome decide(DecisionContext context, Command.OfCatalog command) {
        return switch (command) {
            case CatalogCommand.AddModel c -> add(context, c);
            case CatalogCommand.EditModel c -> withModel(context, c.model(), model -> edit(context, c));
            case CatalogCommand.RenameModel c -> withModel(context, c.model(), model -> Removals.rename(context, c));
            case CatalogCommand.DeleteModel c -> withModel(context, c.model(), model -> Removals.delete(context, c));
            case CatalogCommand.TidyCatalog _ -> Removals.tidy(context);
            case CatalogCommand.AddVersion c -> withModel(context, c.model(), model -> add(context, c));
            case CatalogCommand.EditVersion c ->
                withVersion(context, c.model(), c.version(), version -> edit(context, c, version));
            case CatalogCommand.DeclareStage c ->
                withVersion(context, c.model(), c.version(), version -> declare(context, c));
            case CatalogCommand.RenameVersion c ->
                withVersion(context, c.model(), c.version(), version -> Removals.rename(context, c));
            case CatalogCommand.DeleteVersion c ->
                withVersion(context, c.model(), c.version(), version -> Removals.delete(context, c));
            case CatalogCommand.CreateSegment c -> withModel(context, c.model(), model -> Segments.create(context, c));
            case CatalogCommand.DeleteSegment c -> Segments.delete(context, c);
            case CatalogCommand.PutWebhook c -> Subscriptions.put(context, c);
            case CatalogCommand.DeleteWebhook c -> Subscriptions.delete(context, c);
            case CatalogCommand.Backdate c -> withModel(context, c.model(), model -> backdate(context, c));
            case CatalogCommand.ServeFeatures c -> FeatureSets.serve(context, c);
            case CatalogCommand.WithdrawFeatures c -> FeatureSets.withdraw(context, c);
            case CatalogCommand.PutFile c -> FileDecisions.put(context, c);
            case CatalogCommand.DeleteFiles c -> FileDecisions.delete(context, c);
        };
    }

    private static Outcome withModel(DecisionContext context, ModelName model, Function<Model, Outcome> decision) {
        return context.state().get(Table.MODELS, model.value()).map(decision)
                .orElseGet(() -> DecisionContext.noSuch("model", model));
    }

    private static Outcome withVersion(DecisionContext context, ModelName model, VersionId version,
            Function<VersionDetails, Outcome> decision) {
        String key = Table.key(model, version);
        return context.state().get(Table.VERSION_DETAILS, key).map(decision)
                .orElseGet(() -> DecisionContext.noSuch("version", key));
    }

    private static Outcome add(DecisionContext context, CatalogCommand.AddModel command) {
        Optional<Outcome> refusal = unfitName(context, command.model(), command.title())
                .or(() -> unfitModelTags(command.tags(), List.of()));
        if (refusal.isPresent()) {
            return refusal.get();
        }
        var story = new PendingEvents(context);
        story.add(new Event.ModelCreated(command.model(), command.description(), command.owner()));
        command.title().ifPresent(title -> story.add(new Event.ModelTitled(command.model(), title)));
        return tagged(context, story, command.model(), command.tags(), List.of());
    }

    /** Why a model cannot get the name. */
    static Optional<Outcome> unfitName(DecisionContext context, ModelName model, Optional<String> title) {
        if (context.state().get(Table.MODELS, model.value()).isPresent()) {
            return Optional.of(DecisionContext.exists("model", model.value(),
                    CatalogRefusal.MODEL_EXISTS, title.orElse(model.value())));
        }
        return title.filter(text -> !plain(text) || text.equals(model.value()) || !ModelName.of(text).equals(model))
                .map(text -> DecisionContext.invalid("title", text,
                        CatalogRefusal.TITLE_UNFIT));
    }

    private static Outcome edit(DecisionContext context, CatalogCommand.EditModel command) {
        var story = new PendingEvents(context);
        boolean tagsOnly = command.description().isEmpty() && command.owner().isEmpty()
                && !(command.tags().isEmpty() && command.untag().isEmpty());
        if (!tagsOnly) {
            story.add(new Event.ModelEdited(command.model(), command.description(), command.owner()));
        }
        return stale(context, command.model()).or(() -> unfitModelTags(command.tags(), command.untag()))
                .orElseGet(() -> tagged(context, story, command.model(), command.tags(), command.untag()));
    }

    static Optional<Outcome> stale(DecisionContext context, ModelName model) {
        return context.state().get(Table.MODELS, model.value())
                .flatMap(found -> context.state().get(Table.MODEL_DETAILS, model.value()).map(d -> d.revision(found)))
                .flatMap(revision -> context.stale("model", model, revision));
    }

    static Optional<Outcome> stale(DecisionContext context, ModelName model, VersionId version) {
        String key = Table.key(model, version);
        return context.state().get(Table.VERSIONS, key)
                .flatMap(found -> context.state().get(Table.VERSION_DETAILS, key).map(d -> d.revision(found)))
                .flatMap(revision -> context.stale("version", key, revision));
    }

    /** Judges each tag after those before it: two changes together may spare approvals that neither does alone. */
    static Outcome tagged(DecisionContext context, PendingEvents story, ModelName model, List<TagText> tags,
            List<String> untag) {
        for (TagText tag : tags) {
            Optional<Outcome> refusal = ModelDecisions.sparesApprovals(context.in(story.state()), model, tag.key(),
                    Optional.of(tag.value()));
            if (refusal.isPresent()) {
                return refusal.get();
            }
            story.add(new Event.TagSet(model, tag.key(), tag.value()));
        }
        for (String key : untag) {
            Optional<Outcome> refusal = ModelDecisions.sparesApprovals(context.in(story.state()), model, key,
                    Optional.empty());
            if (refusal.isPresent()) {
                return refusal.get();
            }
            story.add(new Event.TagDeleted(model, key));
        }
        return story.accepted();
    }

    private static Optional<Outcome> unfitModelTags(List<TagText> tags, List<String> untag) {
        return unfitTags(tags, untag)
                .or(() -> tags.stream().filter(tag -> Texts.length(tag.value()) > CatalogCommand.TEXT)
                        .findFirst().map(tag -> DecisionContext.invalid("tags", tag.key(),
                                CatalogRefusal.MODEL_TAG_TOO_LONG, CatalogCommand.TEXT)));
    }

    private static Optional<Outcome> unfitTags(List<TagText> tags, List<String> untag) {
        return tags.stream().map(TagText::key).filter(key -> !plain(key) || untag.contains(key)).findFirst()
                .map(key -> DecisionContext.invalid("tags", key, plain(key)
                        ? CatalogRefusal.TAG_SET_AND_DELETED
                        : CatalogRefusal.TAG_KEY_UNFIT));
    }

    /** Asks no table of Unicode, which differs between Java releases. */
    static boolean plain(String text) {
        return text.chars().anyMatch(c -> c != ' ') && text.chars().noneMatch(c -> c < ' ' || (c >= 0x7f && c < 0xa0));
    }

    private static Outcome add(DecisionContext context, CatalogCommand.AddVersion command) {
        ModelName model = command.model();
        VersionId version = command.version().orElseGet(() -> next(context.state(), model));
        if (command.artifacts().isEmpty() && command.origin().source().filter(CatalogDecisions::plain).isEmpty()) {
            return DecisionContext.invalid("artifacts", "[]", CatalogRefusal.NO_ARTIFACT_OR_SOURCE);
        }
        Optional<Outcome> refusal = ModelDecisions.taken(context, model, version)
                .or(() -> command.origin().request().flatMap(request -> context.stale("request", request,
                        VersionDetails.requested(context.state(), model, request).map(VersionDetails::number)
                                .orElse(0L))))
                .or(() -> ModelDecisions.unfitLineage(context, model, command.lineage()))
                .or(() -> unfitVersionTags(new TreeMap<>(), command.tags(), List.of()));
        if (refusal.isPresent()) {
            return refusal.get();
        }
        List<Event> events = new ArrayList<>(List.of(
                new Event.VersionRegistered(model, version, command.description(), command.artifacts(),
                        command.ioSchema(), command.lineage(), command.metrics(), Optional.empty()),
                new Event.OriginRecorded(model, version, command.origin(), context.actor().id())));
        if (!command.tags().isEmpty()) {
            events.add(new Event.VersionTagged(model, version, recorded(command.tags()), List.of()));
        }
        if (command.artifacts().isEmpty() && command.tags().stream().map(TagText::key)
                .anyMatch(key -> key.equals(ModelVersion.REFERENCE) || key.equals(PromptTags.TEXT))) {
            events.add(new Event.VersionReady(model, version));
        }
        return DecisionContext.accept(events);
    }

    /** A renamed version may have taken the name. */
    private static VersionId next(RegistryState state, ModelName model) {
        long last = state.get(Table.MODEL_DETAILS, model.value()).map(ModelDetails::lastNumber).orElse(0L);
        return Stream.iterate(last + 1, number -> number + 1).map(number -> new VersionId(number.toString()))
                .filter(version -> state.get(Table.VERSIONS, Table.key(model, version)).isEmpty()
                        && state.get(Table.FORMER_VERSIONS, Table.key(model, version)).isEmpty())
                .findFirst()
                .orElseThrow();
    }

    private static Outcome edit(DecisionContext context, CatalogCommand.EditVersion command, VersionDetails details) {
        List<Event> events = new ArrayList<>();
        command.description()
                .ifPresent(text -> events.add(new Event.VersionDescribed(command.model(), command.version(), text)));
        if (events.isEmpty() || !command.tags().isEmpty() || !command.untag().isEmpty()) {
            events.add(new Event.VersionTagged(command.model(), command.version(), recorded(command.tags()),
                    command.untag()));
        }
        return stale(context, command.model(), command.version())
                .or(() -> rewritesPrompt(command, details))
                .or(() -> unfitVersionTags(details.tags(), command.tags(), command.untag()))
                .orElseGet(() -> DecisionContext.accept(events));
    }

    private static Optional<Outcome> rewritesPrompt(CatalogCommand.EditVersion command,
            VersionDetails details) {
        return Stream.concat(command.tags().stream().map(TagText::key), command.untag().stream())
                .filter(PromptTags.ALL::contains).findFirst()
                .filter(_ -> "true".equals(details.tags().get(PromptTags.MARK)))
                .map(key -> DecisionContext.invalid("tags", key,
                        CatalogRefusal.PROMPT_IMMUTABLE));
    }

    private static List<TagText.Recorded> recorded(List<TagText> tags) {
        return tags.stream().map(TagText::recorded).toList();
    }

    private static Optional<Outcome> unfitVersionTags(SortedMap<String, String> present,
            List<TagText> tags,
            List<String> untag) {
        var then = new TreeMap<>(present);
        tags.forEach(tag -> then.put(tag.key(), tag.value()));
        untag.forEach(then::remove);
        return unfitTags(tags, untag).or(() -> Optional.of(then)
                .filter(all -> all.size() > MOST_TAGS
                        || all.values().stream().mapToLong(Texts::length)
                                .sum() > TAG_TEXT)
                .map(all -> DecisionContext.invalid("tags", all.size() + " tags",
                        CatalogRefusal.TOO_MANY_VERSION_TAGS, MOST_TAGS, TAG_TEXT)));
    }

    /** The other registry's clock may be ahead. */
    private static Outcome backdate(DecisionContext context, CatalogCommand.Backdate command) {
        Instant now = context.at().time();
        Outcome accepted = DecisionContext.accept(Backdating.enclosing(context,
                new Event.Backdated(command.model(), command.version(),
                        Collections.min(List.of(command.createdAt(), now)),
                        Collections.min(List.of(command.updatedAt(), now)))));
        return command.version().map(version -> withVersion(context, command.model(), version, details -> accepted))
                .orElse(accepted);
    }

    private static Outcome declare(DecisionContext context, CatalogCommand.DeclareStage command) {
        List<VersionId> others = List.of();
        if (command.archiveOthers()) {
            if (!command.stage().inUse()) {
                return DecisionContext.invalid("archiveOthers", true, CatalogRefusal.ARCHIVING_UNFIT);
            }
            others = context.state()
                    .range(Table.VERSIONS_BY_STAGE, VersionDetails.ofStage(command.model(), command.stage()),
                            Optional.empty(), MOST_ARCHIVED + 2)
                    .stream().map(row -> row.value().version()).filter(other -> !other.equals(command.version()))
                    .toList();
        }
        if (others.size() > MOST_ARCHIVED) {
            return DecisionContext.invalid("archiveOthers", true,
                    CatalogRefusal.TOO_MANY_TO_ARCHIVE, MOST_ARCHIVED);
        }
        var event = new Event.StageDeclared(command.model(), command.version(), command.stage(), others);
        return Pointers.refusal(context, command.model(), command.version()).filter(_ -> command.stage().inUse())
                .or(() -> stale(context, command.model(), command.version()))
                .orElseGet(() -> DecisionContext.accept(event));
    }
}
