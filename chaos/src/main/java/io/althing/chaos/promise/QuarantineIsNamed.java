package io.althing.chaos.promise;

import io.althing.registry.ModelVersion;
import io.althing.registry.Table;
import io.althing.registry.command.Command;
import io.althing.registry.command.Event;
import io.althing.registry.values.RolloutId;
import java.util.function.Consumer;

/** A quarantined version is rolled out, or promoted in full, only by a command that says "despite its quarantine". */
final class QuarantineIsNamed implements Promise {
    @Override
    public String name() {
        return "no-reason-overrides-a-quarantine";
    }

    @Override
    public void after(Moment moment, Consumer<String> wrong) {
        moment.command()
                .filter(command -> switch (command) {
                    case Command.RequestRollout c ->
                        c.despiteQuarantine().isEmpty() && quarantined(moment, c.rollout());
                    case Command.PromoteFully c -> !c.despiteQuarantine() && quarantined(moment, c.rollout());
                    default -> false;
                }).filter(_ -> !moment.has(Event.VersionQuarantined.class))
                .ifPresent(_ -> wrong.accept(moment.action() + " brings a quarantined version back without saying so"));
    }

    private static boolean quarantined(Moment moment, RolloutId id) {
        return moment.state().get(Table.ROLLOUTS, id.value())
                .flatMap(rollout -> moment.state().get(Table.VERSIONS, Table.key(rollout.model(), rollout.version())))
                .flatMap(ModelVersion::quarantine).isPresent();
    }
}
