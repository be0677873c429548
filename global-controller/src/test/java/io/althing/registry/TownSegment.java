package io.althing.registry;

import io.althing.registry.artifact.IoSchema;
import io.althing.registry.command.CatalogCommand;
import io.althing.registry.command.Command;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import java.util.List;
import java.util.stream.Stream;

/** A segment of digits, whose model has copies of v1 to v3. */
public record TownSegment(Town town, String name) {
    public static TownSegment created(Town town, String name) {
        TownSegment segment = prepared(town, name);
        town.does(Town.OPERATOR, segment.creation());
        return segment;
    }

    /** Only its model exists. */
    static TownSegment prepared(Town town, String name) {
        var segment = new TownSegment(town, name);
        town.does(Town.OPERATOR, new Command.CreateModel(segment.model(), "", "olga"));
        Stream.of(Town.V1, Town.V2, Town.V3)
                .forEach(id -> segment.register(segment.model(), id, Town.version(id).ioSchema()));
        return segment;
    }

    ModelName model() {
        return Segment.modelOf(Town.DIGITS, name);
    }

    Command creation() {
        return new CatalogCommand.CreateSegment(Town.DIGITS, name, "plan", List.of(name));
    }

    void register(ModelName model, VersionId id, IoSchema schema) {
        Command.RegisterVersion like = Town.version(id);
        town.does(Town.OPERATOR,
                new Command.RegisterVersion(model, id, "", like.artifacts(), schema, like.lineage(), like.metrics()));
        Stream.of(Town.AP, Town.EU)
                .forEach(region -> town.does(Town.node(region), new Command.ConfirmArtifacts(model, id, region)));
    }

    Command.RequestRollout request(VersionId version) {
        return new Command.RequestRollout(new RolloutId(town.ulid()), model(), version, List.of(Town.AP, Town.US), "");
    }

    RolloutId rollout(VersionId version) {
        Command.RequestRollout request = request(version);
        town.does(Town.OPERATOR, request);
        return request.rollout();
    }

    /** In ap-south and us-east. */
    public TownSegment live(VersionId version) {
        RolloutId id = rollout(version);
        for (Region region : town.rollout(id).scope()) {
            while (town.part(id, region).open()) {
                if (town.part(id, region).phase() == RegionRollout.Phase.CANARY) {
                    town.passes(2_000);
                    town.passed(id, region, true);
                }
                town.advance(id, region);
                confirm(region);
            }
        }
        return this;
    }

    private void confirm(Region region) {
        ServingTarget target = town.state().get(Table.TARGETS, Table.key(model(), region)).orElseThrow();
        var actual = new ServingTarget.Actual(target.index(), target.stable(),
                target.canary().map(CanaryShare::version),
                target.canary().map(CanaryShare::weightBasisPoints).orElse(0), Town.NOON);
        town.does(Town.agent(region), new Command.ReportActual(model(), region, actual, "", Town.signed(region)));
    }

    /** By region. */
    List<String> targets() {
        return town.state().all(Table.TARGETS, model() + "/").stream().map(ServingTarget::words).toList();
    }
}
