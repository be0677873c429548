package io.althing.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.codec.AuditEntryCodec;
import io.althing.registry.Actor;
import io.althing.registry.Applied;
import io.althing.registry.Command;
import io.althing.registry.RegionPolicy;
import io.althing.registry.Rollout;
import io.althing.registry.RolloutId;
import io.althing.registry.Sha256;
import io.althing.registry.Town;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator;
import org.junit.jupiter.api.Test;

@DisplayNameGeneration(DisplayNameGenerator.ReplaceUnderscores.class)
class PostmortemTest {
    private final Town town = Town.serving(p -> p.with(new RegionPolicy.Monitoring(200, 86_400_000)), g -> g);
    private final List<LogEntry> story = new ArrayList<>();

    private void recordAs(Actor actor) {
        Sha256 none = Sha256.of("");
        Town.WITNESS.set((command, events) -> story.add(new LogEntry(story.size(), new AuditEntryCodec.Entry(
                new Applied(story.size(), Town.NOON, Town.NOON), "", actor, "", events, List.of(), none, none))));
    }

    @AfterEach
    void recordNoMore() {
        Town.WITNESS.remove();
    }

    private Optional<String> decidedBy(RolloutId rollout) {
        return Postmortem.of(RolloutRows.of(town.state(), rollout).orElseThrow(), story, List.of(), List.of(),
                Town.NOON).decidedBy();
    }

    @Test
    void whoever_switches_back_during_the_monitoring_has_decided_how_the_rollout_ends() {
        recordAs(Town.CONTROLLER);
        RolloutId rollout = town.live(Town.V2);
        assertThat(town.rollout(rollout).state()).isEqualTo(Rollout.State.MONITORING);
        Optional<String> meanwhile = decidedBy(rollout);
        recordAs(Town.OPERATOR);
        town.does(Town.OPERATOR, new Command.AbortRollout(rollout, "complaints"));
        assertThat(decidedBy(rollout)).contains("olga");
        assertThat(meanwhile).isEmpty();
    }
}
