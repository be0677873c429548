package io.althing.chaos.fuzz;

import io.althing.chaos.sim.time.Dice;
import io.althing.registry.Lineage;
import io.althing.registry.ModelVersion;
import io.althing.registry.RegistryState;
import io.althing.registry.Segment;
import io.althing.registry.ServingTarget;
import io.althing.registry.Table;
import io.althing.registry.command.CatalogCommand;
import io.althing.registry.command.Command;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.VersionId;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/** A model and its segment, whose versions of one name have the same files. Nobody overrides a quarantine. One thread. */
final class SegmentStory {
    private static final ModelName MAIN = new ModelName("model-0");
    private static final String NAME = "pro";
    private static final ModelName OWN = Segment.modelOf(MAIN, NAME);

    private final Dice dice;
    private final FuzzStory story;
    private final boolean microVersions;

    SegmentStory(Dice dice) {
        this.dice = dice;
        this.story = new FuzzStory(dice.of("story"), List.of(MAIN, OWN));
        this.microVersions = dice.chance(0.5);
    }

    Ask next(RegistryState state) {
        if (Segment.heldBy(state, OWN).isEmpty() && dice.chance(0.3)) {
            return person(new CatalogCommand.CreateSegment(MAIN, NAME, "plan", List.of(NAME)));
        }
        if (dice.chance(0.001)) {
            return person(new CatalogCommand.DeleteSegment(MAIN, NAME));
        }
        if (dice.chance(0.01)) {
            return person(new Command.RollbackModel(dice.pick(List.of(MAIN, MAIN, OWN)), Optional.of(anyVersion()),
                    Optional.of(anyVersion()).filter(to -> dice.chance(0.2)),
                    dice.chance(0.5) ? List.of() : List.of(dice.pick(Callers.REGIONS)), "it hurts"));
        }
        Ask ask = story.next(state);
        return new Ask(ask.actor(), ask.revision(), switch (ask.command()) {
            case Command.RequestRollout c ->
                new Command.RequestRollout(c.rollout(), c.model(), c.version(), c.regions(), "");
            case Command.RegisterVersion c -> registration(c);
            // most rollouts must get far, or the two would seldom serve the same files
            case Command.RollbackModel c when dice.chance(0.8) -> new Command.SetTag(c.model(), "doubt", "");
            default -> ask.command();
        });
    }

    private VersionId anyVersion() {
        return new VersionId("v" + dice.below(5));
    }

    private Ask person(Command command) {
        return Ask.of(dice.pick(Callers.PEOPLE), command);
    }

    private Command registration(Command.RegisterVersion plain) {
        boolean micro = microVersions && plain.model().equals(MAIN) && plain.version().value().compareTo("v3") >= 0;
        var lineage = new Lineage(Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(),
                Optional.empty(), new TreeMap<>(),
                Optional.empty(), Optional.empty(), Optional.empty(),
                Optional.of(new VersionId("v0")).filter(base -> micro));
        return new Command.RegisterVersion(plain.model(), plain.version(), "",
                Papers.version(MAIN, plain.version()).artifacts(), plain.ioSchema(), lineage, plain.metrics());
    }

    /** Tells which promises of docs/guides/segments.md the state after an accepted command breaks. */
    static void check(RegistryState state, Command command, BiConsumer<String, String> broken) {
        if (Segment.heldBy(state, OWN).isEmpty()) {
            return;
        }
        for (ServingTarget own : state.all(Table.TARGETS, OWN + "/")) {
            Optional<ServingTarget> main = state.get(Table.TARGETS, Table.key(MAIN, own.region()));
            if (own.stable().isPresent() && main.flatMap(ServingTarget::stable).isEmpty()) {
                broken.accept("a-segment-stops-with-its-model", "the segment is served where its model is not");
            }
            for (ModelVersion version : state.all(Table.VERSIONS, MAIN + "/")) {
                if (own.names(version.version()) && main.filter(target -> target.names(version.version())).isEmpty()
                        && (version.quarantine().isPresent() || rollsBack(command, version.version(), own.region()))) {
                    broken.accept("a-segment-follows-a-rollback", "the segment has files that its model has left");
                }
            }
        }
    }

    private static boolean rollsBack(Command command, VersionId version, Region region) {
        return command instanceof Command.RollbackModel back && back.model().equals(MAIN)
                && back.version().equals(Optional.of(version))
                && (back.regions().isEmpty() || back.regions().contains(region));
    }
}
