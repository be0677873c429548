package io.althing.registry.command;

import io.althing.registry.Dependency;
import io.althing.registry.Lineage;
import io.althing.registry.TagText;
import io.althing.registry.access.Subscription;
import io.althing.registry.artifact.Artifact;
import io.althing.registry.artifact.IoSchema;
import io.althing.registry.artifact.Origin;
import io.althing.registry.catalog.DeclaredStage;
import io.althing.registry.command.CommandRule.By;
import io.althing.registry.command.CommandRule.Effect;
import io.althing.registry.command.CommandScope.OnModel;
import io.althing.registry.values.Blob;
import io.althing.registry.values.MaxSize;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.Sha256;
import io.althing.registry.values.VersionId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** Commands that describe, rename and delete models and versions, and that keep uploaded files, webhooks and segments. None gives a version to users. */
public sealed interface CatalogCommand extends Command.OfCatalog {
    /** The most characters of a description, and of a model's tag. */
    int TEXT = 5000;

    /** A command about uploaded files. */
    sealed interface OfFiles extends CatalogCommand {
        /** Segments joined by {@code /}. */
        String path();
    }

    /**
     * Creates a model with its tags.
     *
     * @param title what the model is called if that is no {@link ModelName}; {@link ModelName#of} must give {@code model} for it
     */
    @CommandRule(by = By.OPERATOR, effect = Effect.GROWS)
    record AddModel(ModelName model, @MaxSize(256) Optional<String> title, @MaxSize(TEXT) String description,
            String owner, List<TagText> tags) implements CatalogCommand, OnModel {}

    /**
     * Changes what is given, and leaves the rest.
     *
     * @param untag keys of tags to delete; a missing tag is no fault
     */
    @CommandRule(by = By.OPERATOR, effect = Effect.GROWS)
    record EditModel(ModelName model, @MaxSize(TEXT) Optional<String> description, Optional<String> owner,
            List<TagText> tags, List<String> untag) implements CatalogCommand, OnModel {}

    /**
     * Moves a model that no region serves to another name, with its versions, tags and aliases. Its rollouts stay under the former name.
     *
     * @param title as in {@link AddModel}
     */
    @CommandRule(by = By.OPERATOR, effect = Effect.GROWS)
    record RenameModel(ModelName model, ModelName to, @MaxSize(256) Optional<String> title)
            implements
                CatalogCommand,
                OnModel {}

    /** Deletes a model that no region serves, with its versions, tags and aliases. Its rollouts stay. */
    @CommandRule(by = By.OPERATOR, effect = Effect.SAFE)
    record DeleteModel(ModelName model, @MaxSize(1000) String reason) implements CatalogCommand, OnModel {}

    /** Takes one step of the {@link Moves}. */
    @CommandRule(by = By.CONTROLLER, effect = Effect.GROWS)
    record TidyCatalog() implements CatalogCommand {}

    /**
     * Registers a version with its tags. It can be rolled out only if it has files, inputs and outputs. The expected revision is the number of the
     * last version of the same {@link Origin#request}, or 0.
     *
     * @param version empty for the model's next number
     * @param artifacts none if the files are only at the origin's source
     */
    @CommandRule(by = By.OPERATOR, effect = Effect.GROWS)
    record AddVersion(ModelName model, Optional<VersionId> version, @MaxSize(TEXT) String description,
            @MaxSize(400) List<Artifact> artifacts, IoSchema ioSchema, Lineage lineage,
            SortedMap<String, String> metrics, Origin origin, List<TagText> tags) implements CatalogCommand, OnModel {
        @Override
        public List<Blob> blobs() {
            return TagText.blobs(tags);
        }
    }

    /** Like {@link EditModel}. A version's files, inputs, outputs and lineage never change. */
    @CommandRule(by = By.OPERATOR, effect = Effect.GROWS)
    record EditVersion(ModelName model, VersionId version, @MaxSize(TEXT) Optional<String> description,
            List<TagText> tags, List<String> untag) implements CatalogCommand, OnModel {
        @Override
        public List<Blob> blobs() {
            return TagText.blobs(tags);
        }
    }

    /** @param archiveOthers whether the model's other versions of that stage become archived */
    @CommandRule(by = By.OPERATOR, effect = Effect.FORWARD)
    record DeclareStage(ModelName model, VersionId version, DeclaredStage stage, boolean archiveOthers)
            implements
                CatalogCommand,
                OnModel {}

    /** Renames a version that no region serves or may return to. Its aliases follow. */
    @CommandRule(by = By.OPERATOR, effect = Effect.GROWS)
    record RenameVersion(ModelName model, VersionId version, VersionId to) implements CatalogCommand, OnModel {}

    /** Deletes a version that no region serves or may return to, and its aliases. */
    @CommandRule(by = By.OPERATOR, effect = Effect.SAFE)
    record DeleteVersion(ModelName model, VersionId version, @MaxSize(1000) String reason)
            implements
                CatalogCommand,
                OnModel {}

    /** Gives an imported model, or one of its versions, the times that it had in another registry. */
    @CommandRule(by = By.ADMIN, effect = Effect.GROWS)
    record Backdate(ModelName model, Optional<VersionId> version, Instant createdAt,
            Instant updatedAt) implements CatalogCommand, OnModel {}

    /** A command about the feature sets that regions serve. */
    sealed interface OfFeatures extends CatalogCommand, CommandScope.InRegions {
        Dependency features();
    }

    @CommandRule(by = By.OPERATOR, effect = Effect.FORWARD)
    record ServeFeatures(Dependency features, List<Region> regions) implements OfFeatures {}

    /** @param reason needed if a served version or a way back needs the feature set */
    @CommandRule(by = By.OPERATOR, effect = Effect.SAFE)
    record WithdrawFeatures(Dependency features, List<Region> regions,
            @MaxSize(1000) String reason) implements OfFeatures {}

    /** Names bytes that the proposing node holds. A file of that path is replaced. */
    @CommandRule(by = By.OPERATOR, effect = Effect.GROWS)
    record PutFile(@MaxSize(1024) String path, Sha256 digest, long size) implements OfFiles {}

    /** Deletes a file, or the first {@link StoredFile#AT_ONCE} files under a folder. Versions keep the bytes that they name. */
    @CommandRule(by = By.OPERATOR, effect = Effect.SAFE)
    record DeleteFiles(@MaxSize(1024) String path) implements OfFiles {}

    /**
     * Creates or replaces a webhook.
     *
     * @param host of its address; the audit log has no more of that
     * @param from the first audit entry that it is told of, unless it is active already
     */
    @CommandRule(by = By.ADMIN, effect = Effect.GROWS)
    record PutWebhook(Subscription subscription, String host, long from) implements CatalogCommand {}

    @CommandRule(by = By.ADMIN, effect = Effect.SAFE)
    record DeleteWebhook(String id) implements CatalogCommand {}

    /** A command about a {@link Segment}; it holds for every region. */
    sealed interface OfSegment extends CatalogCommand, OnModel {
        String name();
    }

    /** The segment's model must exist and be served nowhere, so users reach it only by a later rollout. */
    @CommandRule(by = By.OPERATOR, effect = Effect.GROWS)
    record CreateSegment(ModelName model, String name, String attribute,
            @MaxSize(100) List<String> values) implements OfSegment {}

    /** Also stops the segment's model, which keeps its versions. */
    @CommandRule(by = By.OPERATOR, effect = Effect.SAFE)
    record DeleteSegment(ModelName model, String name) implements OfSegment {}
}
