package io.althing.chaos.fuzz;

import io.althing.chaos.sim.time.Dice;
import io.althing.registry.Dependency;
import io.althing.registry.Lineage;
import io.althing.registry.ModelVersion;
import io.althing.registry.RegionRecord;
import io.althing.registry.RegistryState;
import io.althing.registry.Table;
import io.althing.registry.TagText;
import io.althing.registry.artifact.IoSchema;
import io.althing.registry.artifact.Origin;
import io.althing.registry.catalog.DeclaredStage;
import io.althing.registry.command.CatalogCommand;
import io.althing.registry.command.Command;
import io.althing.registry.rules.RegionView;
import io.althing.registry.values.Actor;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.VersionId;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** People who describe, rename and delete models and versions without looking at what is served. One thread. */
final class Tidying {
    private static final Dependency CLICKS = new Dependency("clicks:1");
    private static final Actor KEEPER = Callers.person("kim", Actor.Role.ADMIN, Actor.Role.OPERATOR);

    private final Dice dice;
    private int made;

    Tidying(Dice dice) {
        this.dice = dice;
    }

    /** What one of them asks now, if anything. */
    Optional<Ask> next(RegistryState state) {
        List<ModelVersion> versions = dice.chance(0.15) ? state.all(Table.VERSIONS, "") : List.of();
        return versions.isEmpty()
                ? Optional.empty()
                : Optional.of(Ask.of(dice.chance(0.7) ? KEEPER : FuzzStory.anybody(dice), about(dice.pick(versions))));
    }

    private Command about(ModelVersion some) {
        ModelName model = some.model();
        VersionId version = some.version();
        var other = new ModelName("model-" + dice.below(4));
        List<TagText> tags = List.of(new TagText("note", "x".repeat(dice.pick(List.of(1, 2_000)))));
        return switch (dice.below(26)) {
            case 0 -> new CatalogCommand.AddModel(other, Optional.empty(), "", "kim", tags);
            case 1 -> new CatalogCommand.EditModel(model, Optional.of("tidy"), Optional.empty(), tags, List.of("tag0"));
            case 2 -> new CatalogCommand.EditVersion(model, version, Optional.of("tidy"), tags, List.of());
            case 3 -> new CatalogCommand.DeclareStage(model, version, dice.pick(List.of(DeclaredStage.values())),
                    dice.chance(0.5));
            case 4 -> new CatalogCommand.PutFile(model + "/" + version, Papers.text(version).digest(), 2);
            case 5 -> new CatalogCommand.DeleteFiles(model.value());
            case 6, 7, 8 -> new CatalogCommand.AddVersion(model, Optional.empty(), "", some.artifacts(),
                    extended(some.ioSchema()), lineage(some), some.metrics(), Origin.NONE, tags);
            case 9 -> new Command.StopServing(model, List.of(), "unused");
            case 10, 11 -> new CatalogCommand.RenameModel(model, other, Optional.empty());
            case 12, 13 -> new CatalogCommand.DeleteModel(model, "unused");
            case 14, 15 -> new CatalogCommand.RenameVersion(model, version, new VersionId("v" + dice.below(10)));
            case 16, 17 -> new CatalogCommand.ServeFeatures(CLICKS, List.of());
            case 18 -> new CatalogCommand.WithdrawFeatures(CLICKS, List.of(), dice.pick(List.of("", "lost")));
            case 19 -> new CatalogCommand.Backdate(model, Optional.of(version), Instant.EPOCH, Instant.EPOCH);
            case 20, 21 -> new CatalogCommand.AddVersion(model, Optional.empty(), "", some.artifacts(), some.ioSchema(),
                    lineage(some), some.metrics(), Origin.NONE, List.of());
            case 22 -> new CatalogCommand.TidyCatalog();
            default -> new CatalogCommand.DeleteVersion(model, version, "unused");
        };
    }

    private Lineage lineage(ModelVersion before) {
        return new Lineage(Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(),
                new TreeMap<>(), Optional.empty(),
                Optional.of(List.of(CLICKS)).filter(features -> dice.chance(0.3)), Optional.empty(),
                before.lineage().base().or(() -> Optional.of(before.version())).filter(base -> dice.chance(0.6)));
    }

    private IoSchema extended(IoSchema schema) {
        var output = new IoSchema.Tensor("output" + made++, "FP32", List.of(-1L));
        return new IoSchema(schema.inputs(), Stream.concat(schema.outputs().stream(), Stream.of(output)).toList());
    }

    /** The version to which each region would roll each model back. */
    static Map<Region, Map<ModelName, VersionId>> waysBack(RegistryState state) {
        return state.all(Table.REGIONS, "").stream().map(RegionRecord::region)
                .collect(Collectors.toMap(region -> region, region -> RegionView.of(state, region, 0).back()));
    }
}
