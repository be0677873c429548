package io.althing.registry.rules.region;

import io.althing.registry.Index;
import io.althing.registry.ModelVersion;
import io.althing.registry.Served;
import io.althing.registry.Table;
import io.althing.registry.command.Event;
import io.althing.registry.region.Applied;
import io.althing.registry.region.Heartbeat;
import io.althing.registry.rules.core.Draft;
import io.althing.registry.rules.core.Targets;
import io.althing.registry.rules.gate.Silence;
import io.althing.registry.values.Region;
import io.althing.registry.values.Weight;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** What the events of regions that come and go change. */
public final class RegionEvolution {
    private static final int MOST_VERSIONS = 10_000;
    private static final long MOST_WEIGHT = 16 << 20;

    private RegionEvolution() {}

    public static void absent(Draft draft, Event.RegionAbsent event, Applied at) {
        draft.update(Table.REGIONS, event.region().value(), r -> r.onHold(true, event.cause(), at.index())
                .declared(r.declaration().filter(declaration -> !event.silent()), at.index()));
    }

    public static void returned(Draft draft, Event.RegionReturned event, Applied at) {
        draft.update(Table.REGIONS, event.region().value(),
                r -> r.onHold(false, event.cause(), at.index()).declared(Optional.empty(), at.index()));
        heard(draft, event.region(), at);
    }

    public static void heard(Draft draft, Region region, Applied at) {
        draft.put(Table.HEARTBEATS, region.value(), Silence.heartbeat(draft, region, at.time()));
    }

    /** The region's time until it becomes absent begins again. It has not been heard, so a step that waits for it goes on waiting. */
    public static void countsAnew(Draft draft, Region region) {
        Optional<Heartbeat> last = draft.get(Table.HEARTBEATS, region.value());
        draft.put(Table.HEARTBEATS, region.value(), new Heartbeat(region, Silence.now(draft),
                last.flatMap(Heartbeat::at), last.flatMap(Heartbeat::returned)));
    }

    /** Its parts of rollouts, its votes and its journal marks stay. */
    public static void removed(Draft draft, Region region, Applied at) {

        List<Served> served = draft.all(Table.SERVED, "").stream().filter(s -> s.region().equals(region)).toList();
        Targets.of(draft, region).forEach(t -> draft.delete(Table.TARGETS, Table.key(t.model(), region)));
        served.forEach(s -> draft.delete(Table.SERVED, Table.key(s.model(), region, s.version())));
        draft.all(Table.LEFTOVERS, "").stream().filter(left -> left.region().equals(region))
                .forEach(left -> draft.delete(Table.LEFTOVERS, Table.key(left.model(), region)));
        draft.all(Table.LAST_ROLLBACKS, "").stream().filter(last -> last.region().equals(region))
                .forEach(last -> draft.delete(Table.LAST_ROLLBACKS, Table.key(last.model(), region)));
        holdsNothing(draft, region, at);
        draft.delete(Table.REGION_POLICIES, region.value());
        draft.delete(Table.HEARTBEATS, region.value());
        draft.delete(Table.AGENTS, region.value());
        draft.delete(Table.REGIONS, region.value());
    }

    /**
     * It changes a limited number of versions, first those that the region's word could still make ready. The
     * region's next node fetches the files of the others, or reports them lost.
     */
    public static void holdsNothing(Draft draft, Region region, Applied at) {
        Predicate<ModelVersion> held = v -> v.verifiedIn().contains(region);
        Stream<ModelVersion> versions = Stream.concat(Index.Versions.HELD_BUT_NOT_READY.of(draft, ""),
                Index.Versions.WITH_FILES.of(draft, "").filter(ModelVersion::ready)).filter(held)
                .limit(MOST_VERSIONS).takeWhile(Weight.upTo(
                        MOST_WEIGHT));
        versions.toList()
                .forEach(v -> draft.put(
                        Table.VERSIONS, Table.key(v.model(), v.version()),
                        v.verified(v.verifiedIn().stream().filter(r -> !r.equals(region)).toList(), v.ready(),
                                at.index())));
    }
}
