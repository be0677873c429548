package io.althing.registry.rules.catalog;

import io.althing.registry.Cause;
import io.althing.registry.ModelVersion;
import io.althing.registry.RegistryState;
import io.althing.registry.Rejection;
import io.althing.registry.Segment;
import io.althing.registry.Sentences;
import io.althing.registry.ServingTarget;
import io.althing.registry.ShortCauses;
import io.althing.registry.Table;
import io.althing.registry.artifact.InterfaceChange;
import io.althing.registry.artifact.IoSchema;
import io.althing.registry.command.CatalogCommand;
import io.althing.registry.command.Command;
import io.althing.registry.command.Event;
import io.althing.registry.command.Outcome;
import io.althing.registry.refusal.CatalogRefusal;
import io.althing.registry.region.Applied;
import io.althing.registry.rules.core.DecisionContext;
import io.althing.registry.rules.core.Draft;
import io.althing.registry.rules.core.PendingEvents;
import io.althing.registry.rules.core.Targets;
import io.althing.registry.rules.rollback.StopServing;
import io.althing.registry.rules.standing.Standings;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Creating and deleting segments, and which versions a segment may get. */
public final class Segments {
    /** Of one model: a rollback of it and of all its segments must fit into one audit entry. */
    private static final int MOST = 8;

    private Segments() {}

    static Outcome create(DecisionContext context, CatalogCommand.CreateSegment command) {
        return Segment.fault(command.model(), command.name(), command.attribute(), command.values())
                .map(DecisionContext::refuse).or(() -> refusal(context.state(), command))
                .orElseGet(() -> DecisionContext.accept(new Event.SegmentCreated(command.model(), command.name(),
                        command.attribute(), command.values())));
    }

    private static Optional<Outcome> refusal(RegistryState state, CatalogCommand.CreateSegment command) {
        ModelName own = Segment.modelOf(command.model(), command.name());
        Optional<Segment> existing = Segment.heldBy(state, own);
        if (existing.isPresent()) {
            return existing.map(segment -> DecisionContext.exists("segment", segment.name(),
                    CatalogRefusal.SEGMENT_EXISTS, segment.model(), segment.name(), deletion(segment)));
        }
        if (Segment.heldBy(state, command.model()).isPresent() || !Segment.of(state, own).isEmpty()) {
            return Optional.of(DecisionContext.notNow("nested-segment", CatalogRefusal.NESTED_SEGMENT));
        }
        if (Segment.of(state, command.model()).size() >= MOST) {
            return Optional.of(DecisionContext.notNow("too-many-segments", CatalogRefusal.TOO_MANY_SEGMENTS, MOST,
                    command.model()));
        }
        if (state.get(Table.MODELS, own.value()).isEmpty()) {
            return Optional.of(DecisionContext.refuse(new Rejection.NotFound("model", own.value(),
                    Cause.Refused.of(CatalogRefusal.NO_MODEL_FOR_SEGMENT, own))));
        }
        return Removals.service(state, own).map(why -> DecisionContext.notNow("in-use",
                CatalogRefusal.SEGMENT_MODEL_SERVED, own, command.model(), why));
    }

    /** What the model served before was not approved for these users, so no rollback returns to it. */
    public static void created(Draft draft, Event.SegmentCreated e, Applied at) {
        ModelName own = Segment.modelOf(e.model(), e.name());
        draft.put(Table.SEGMENTS, Table.key(e.model(), e.name()),
                new Segment(e.model(), e.name(), e.attribute(), e.values(), own, at.index()));
        draft.all(Table.SERVED, own + "/")
                .forEach(served -> Standings.withdraw(draft, own, served.version(), List.of(served.region())));
    }

    static Outcome delete(DecisionContext context, CatalogCommand.DeleteSegment command) {
        String key = Table.key(command.model(), command.name());
        return context.state().get(Table.SEGMENTS, key)
                .map(segment -> context.stale("segment", key, segment.revision())
                        .orElseGet(() -> deleted(context, segment)))
                .orElseGet(() -> DecisionContext.noSuch("segment", key));
    }

    private static Outcome deleted(DecisionContext context, Segment segment) {
        var story = new PendingEvents(context);
        story.add(new Event.SegmentDeleted(segment.model(), segment.name()));
        var stop = new Command.StopServing(segment.servedBy(), List.of(), "its segment is deleted");
        if (StopServing.stop(context, stop) instanceof Outcome.Accepted stopped) {
            story.addAll(stopped.events());
        }
        return story.accepted();
    }

    /** Why a segment keeps the model from being deleted or renamed. */
    static Optional<Cause> use(RegistryState state, ModelName model) {
        return Segment.heldBy(state, model).or(() -> Segment.of(state, model).stream().findFirst())
                .map(segment -> Cause.Refused.of(CatalogRefusal.SEGMENT_NEEDS_MODEL, segment.name(),
                        deletion(segment)));
    }

    private static Cause deletion(Segment segment) {
        return Cause.Refused.of(CatalogRefusal.DELETE_SEGMENT_FIRST, segment.model(), segment.name());
    }

    /** Why the version, if it is a segment's, cannot answer the main model's callers in these regions. */
    public static Optional<Outcome> unfit(RegistryState state, ModelVersion version, List<Region> scope,
            String reason) {
        return Segment.heldBy(state, version.model()).map(Segment::model).flatMap(main -> scope.stream()
                .flatMap(region -> unfitIn(state, version, main, region).stream()).findFirst()
                .or(() -> reason.isBlank() ? quarantined(state, version, main) : Optional.empty()));
    }

    /** Whether two versions give the same answers: reference profiles and examples are not compared. */
    public static boolean sameFiles(ModelVersion one, ModelVersion other) {
        return Standings.sameFiles(one, other);
    }

    /** The same in words. */
    public static Optional<String> quarantine(RegistryState state, ModelVersion version) {
        return Standings.quarantineCause(state, version).map(Sentences::of);
    }

    private static Optional<Outcome> quarantined(RegistryState state, ModelVersion copy, ModelName main) {
        return Standings.quarantinedOriginal(state, copy, main).map(original -> DecisionContext.notNow("quarantined",
                CatalogRefusal.ORIGINAL_QUARANTINED, copy.version(), main, original.version(),
                original.quarantineCause().orElseThrow()));
    }

    private static Optional<Outcome> unfitIn(RegistryState state, ModelVersion version, ModelName main, Region region) {
        Optional<ServingTarget> target = Targets.of(state, main, region);
        Optional<ModelVersion> stable = target.flatMap(ServingTarget::stable)
                .flatMap(id -> state.get(Table.VERSIONS, Table.key(main, id)));
        if (stable.isEmpty()) {
            return Optional
                    .of(DecisionContext.invalid("regions", region, CatalogRefusal.MAIN_MODEL_NOT_SERVED, region, main));
        }
        return difference(stable.get().ioSchema(), version.ioSchema(),
                target.flatMap(ServingTarget::additions).orElse(IoSchema.EMPTY))
                .map(how -> DecisionContext.invalid("ioSchema", version.version(),
                        CatalogRefusal.SEGMENT_SCHEMA_DIFFERS, main, stable.get().version(), region,
                        ShortCauses.of(how, 2000)));
    }

    /** Users move both ways between the two, so they may differ only in the main model's additions, which callers cannot rely on. */
    public static Optional<Cause> difference(IoSchema main, IoSchema own, IoSchema additions) {
        var change = new InterfaceChange(
                new IoSchema(without(main.inputs(), additions.inputs()), without(main.outputs(), additions.outputs())),
                own);
        return Cause.Refused.all(change.firstBreaks())
                .or(() -> Stream.concat(without(change.added().inputs(), additions.inputs()).stream(),
                        without(change.added().outputs(), additions.outputs()).stream()).findFirst()
                        .map(tensor -> Cause.Refused.of(CatalogRefusal.TENSOR_NOT_IN_MAIN_MODEL, tensor.name())));
    }

    private static List<IoSchema.Tensor> without(List<IoSchema.Tensor> tensors, List<IoSchema.Tensor> additions) {
        return tensors.stream()
                .filter(tensor -> additions.stream().noneMatch(added -> added.name().equals(tensor.name())
                        && added.datatype().equals(tensor.datatype()) && added.shape().equals(tensor.shape())))
                .toList();
    }
}
