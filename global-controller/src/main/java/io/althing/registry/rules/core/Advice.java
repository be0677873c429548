package io.althing.registry.rules.core;

import io.althing.registry.Cause;
import io.althing.registry.refusal.Refusal;
import io.althing.registry.refusal.RollbackRefusal;
import io.althing.registry.refusal.RolloutRefusal;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.VersionId;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Pieces of refusals: clauses, and the commands that they advise. */
public final class Advice {
    private Advice() {}

    public static final Cause NONE = new Cause.Text("");

    /** One clause after the other. */
    public static Cause clauses(Cause... all) {
        return Stream.of(all).filter(clause -> !clause.equals(NONE))
                .reduce((one, next) -> Cause.Refused.of(RollbackRefusal.CLAUSES, one, next)).orElse(NONE);
    }

    public static Cause when(boolean holds, Refusal kind, Object... facts) {
        return holds ? Cause.Refused.of(kind, facts) : NONE;
    }

    /** @param regions empty for all */
    public static Cause rollback(ModelName model, Object version, List<Region> regions, Optional<VersionId> to) {
        return Cause.Refused.of(RollbackRefusal.ROLLBACK_COMMAND, model, version, option(regions),
                to.map(goal -> Cause.Refused.of(RollbackRefusal.TO_OPTION, goal)));
    }

    /** @param regions empty for all */
    public static Cause stop(ModelName model, List<Region> regions) {
        return Cause.Refused.of(RollbackRefusal.STOP_COMMAND, model, option(regions));
    }

    private static Cause option(List<Region> regions) {
        return when(!regions.isEmpty(), RollbackRefusal.REGIONS_OPTION, commas(regions));
    }

    /** As an option takes them. */
    public static String commas(List<Region> regions) {
        return regions.stream().map(Region::value).collect(Collectors.joining(","));
    }

    public static Cause start(ModelName model, VersionId version, List<Region> regions) {
        return Cause.Refused.of(RolloutRefusal.START_COMMAND, model, version, commas(regions));
    }
}
