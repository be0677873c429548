package io.althing.chaos.promise;

import io.althing.registry.ModelVersion;
import io.althing.registry.RegionRollout;
import io.althing.registry.Rollout;
import io.althing.registry.Table;
import io.althing.registry.command.Command;
import io.althing.registry.command.Event;
import io.althing.registry.values.Region;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** The log refuses no local rollback that it lacks, names who promoted meanwhile, and quarantines a version whose harm no vote has heard of. */
final class LocalRollbacksCount implements Promise {
    private final Set<List<Object>> logged = new HashSet<>();

    @Override
    public String name() {
        return "what-a-region-did-alone-counts";
    }

    @Override
    public void after(Moment moment, Consumer<String> wrong) {
        moment.each(Event.LocalRollbackReported.class, e -> {
            logged.add(List.of(e.region(), e.rollback()));
            moment.state().get(Table.ROLLOUTS, e.rollout().value())
                    .ifPresent(rollout -> judge(moment, e, rollout, wrong));
        });
    }

    private static void judge(Moment moment, Event.LocalRollbackReported e, Rollout rollout, Consumer<String> wrong) {
        List<Region> promoted = rollout.scope().stream()
                .filter(region -> moment.past().part(rollout.id(), region).filter(RegionRollout::full).isPresent())
                .toList();
        if (!e.conflicts().equals(promoted)) {
            wrong.accept("the conflicts are " + e.conflicts() + ", though " + promoted + " promoted");
        }
        boolean unheard = e.rollback().harmful() && rollout.rollbackVote().isEmpty() && !promoted.contains(e.region());
        if (unheard && moment.state().get(Table.VERSIONS, Table.key(rollout.model(), rollout.version()))
                .flatMap(ModelVersion::quarantine).isEmpty()) {
            wrong.accept(rollout.version() + " failed in " + e.region() + " and is not quarantined");
        }
    }

    @Override
    public void refused(Refusal refusal, Consumer<String> wrong) {
        if (refusal.command() instanceof Command.ReportLocalRollback report
                && !logged.contains(List.of(report.region(), report.rollback()))) {
            wrong.accept("a local rollback of " + report.region() + " was refused: " + refusal.why().detail());
        }
    }
}
