package io.althing.store;

import io.althing.codec.Codecs;
import io.althing.registry.Dependency;
import io.althing.registry.Lineage;
import io.althing.registry.TagText;
import io.althing.registry.Town;
import io.althing.registry.artifact.IoSchema;
import io.althing.registry.artifact.Origin;
import io.althing.registry.catalog.DeclaredStage;
import io.althing.registry.command.CatalogCommand;
import io.althing.registry.command.Command;
import io.althing.registry.command.Proposal;
import io.althing.registry.values.Actor;
import io.althing.registry.values.AliasName;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.NodeId;
import io.althing.registry.values.Sha256;
import io.althing.registry.values.VersionId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;

/** Random commands about a few models with large versions. */
public record Catalogs(Random random, List<ModelName> models) {
    public static final Codecs CODECS = Codecs.create();

    public static LogRecord entry(long index, Actor actor, Command command) {
        return new LogRecord(index, Town.NOON.plusSeconds(index), CODECS.proposals().encode(new Proposal(
                "request-" + index, actor, new NodeId("node-a"),
                Optional.of(0L).filter(_ -> command instanceof Command.MoveAlias), command)));
    }

    public static LogRecord forming() {
        return entry(1, Town.ADMIN, new Command.FormCluster(Town.genesis()));
    }

    public static Command create(ModelName model) {
        return new CatalogCommand.AddModel(model, Optional.empty(), "", "olga", List.of(new TagText("team", "ads")));
    }

    public static Command version(ModelName model, Lineage lineage, Optional<Sha256> request, List<TagText> tags) {
        return new CatalogCommand.AddVersion(model, Optional.empty(), "",
                request.isPresent() ? List.of() : Town.version(Town.V1).artifacts(), new IoSchema(List.of(), List.of()),
                lineage, new TreeMap<>(),
                new Origin(Optional.of("s3://models/1"), Optional.empty(), Optional.empty(), Optional.empty(), request),
                tags);
    }

    static Lineage lineage(Optional<String> run, Optional<Dependency> component, Optional<VersionId> base) {
        return new Lineage(Optional.empty(), Optional.empty(), Optional.empty(), run, Optional.empty(), new TreeMap<>(),
                Optional.empty(), Optional.of(List.of(new Dependency("clicks:1"))), component.map(List::of), base);
    }

    public ModelName model() {
        return models.get(random.nextInt(models.size()));
    }

    /** @param versions the numbers that it may name */
    public Command next(int versions) {
        ModelName model = model();
        VersionId version = someVersion(versions);
        List<TagText> tags = List.of(new TagText("k" + random.nextInt(3), "v" + random.nextInt(3)));
        return switch (random.nextInt(24)) {
            case 0, 1, 2 -> create(model);
            case 3, 4, 5 -> new CatalogCommand.RenameModel(model, model(), Optional.empty());
            case 6 -> new CatalogCommand.DeleteModel(model, "");
            case 7 -> new CatalogCommand.EditModel(model, Optional.empty(), Optional.empty(), tags, List.of("team"));
            case 8, 9 -> new CatalogCommand.EditVersion(model, version, Optional.of("edited"), tags, List.of());
            case 10 -> new CatalogCommand.DeclareStage(model, version, DeclaredStage.STAGING, random.nextBoolean());
            case 11 -> new CatalogCommand.RenameVersion(model, version, new VersionId("v" + random.nextInt(9)));
            case 12 -> new CatalogCommand.DeleteVersion(model, version, "");
            case 13 -> new Command.MoveAlias(model, new AliasName("a" + random.nextInt(4)), version);
            case 14 -> new CatalogCommand.Backdate(model, Optional.of(version).filter(_ -> random.nextBoolean()),
                    Instant.ofEpochSecond(random.nextInt(1000)), Instant.ofEpochSecond(random.nextInt(1000)));
            default -> version(model,
                    lineage(sometimes(2, "run-" + random.nextInt(2)),
                            sometimes(40, Dependency.on(model(), someVersion(versions))), sometimes(4, version)),
                    sometimes(3, Sha256.of("request " + random.nextInt(3))),
                    List.of(new TagText("prompt", "x".repeat(random.nextInt(100_000)))));
        };
    }

    private VersionId someVersion(int versions) {
        return new VersionId(Integer.toString(1 + random.nextInt(versions)));
    }

    private <T> Optional<T> sometimes(int oneIn, T value) {
        return Optional.of(value).filter(_ -> random.nextInt(oneIn) == 0);
    }
}
