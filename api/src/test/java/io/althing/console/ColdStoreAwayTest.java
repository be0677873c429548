package io.althing.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.audit.Tile;
import io.althing.history.OldEntries;
import io.althing.http.Settings;
import io.althing.registry.Town;
import io.althing.registry.command.Command;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.RolloutId;
import io.althing.resource.Reply;
import io.althing.resource.TestRegion;
import io.althing.store.AuditReader;
import io.althing.store.ForwardingStore;
import io.althing.store.RegistryStore;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ColdStoreAwayTest {
    private static final RolloutId FIRST = new RolloutId("01JDEMXAMP0000000000000000");

    private volatile boolean away;
    private volatile long firstAtHand = Long.MAX_VALUE;

    private RegistryStore cold(RegistryStore store) {
        return new ForwardingStore(store) {
            @Override
            public AuditReader audit() {
                return new OldEntries(store, from -> away && from < firstAtHand);
            }
        };
    }

    @Test
    void a_model_can_be_rolled_back_from_its_page_while_its_old_entries_cannot_be_read(@TempDir Path data) {
        try (TestRegion region = TestRegion.start(data, this::cold, Settings.on("127.0.0.1", 0))) {
            region.propose(Town.OPERATOR, new Command.CreateModel(Town.DIGITS, "", "olga"));
            Moves.register(region, Town.V1);
            region.propose(Town.OPERATOR,
                    new Command.RequestRollout(FIRST, Town.DIGITS, Town.V1, List.of(Town.AP), ""));
            Moves.moved(region, FIRST.value(), Town.AP, 0);

            away = true;
            Reply page = region.as(Town.OPERATOR).get("/console/models/digits");
            assertThat(page.status()).isEqualTo(200);
            assertThat(page.body()).containsSubsequence(">Emergency rollback<", "tile/entries/000 is not there",
                    "<b>v1</b>", ">Roll back<", ">ap-south");

            away = false;
            assertThat(region.as(Town.OPERATOR).get("/console/models/digits").body()).contains("What most users got")
                    .doesNotContain("cannot be read");
        }
    }

    @Test
    void recent_rollouts_are_listed_while_older_ones_cannot_be_read(@TempDir Path data) {
        try (TestRegion region = TestRegion.start(data, this::cold, Settings.on("127.0.0.1", 0))) {
            region.propose(Town.OPERATOR, new Command.CreateModel(Town.DIGITS, "", "olga"));
            Moves.register(region, Town.V1);
            for (int i = 0; i < Tile.FULL; i++) {
                region.propose(Town.OPERATOR, new Command.CreateModel(new ModelName("m" + i), "", "olga"));
            }
            region.propose(Town.OPERATOR,
                    new Command.RequestRollout(FIRST, Town.DIGITS, Town.V1, List.of(Town.AP), ""));

            firstAtHand = Tile.FULL;
            away = true;
            assertThat(region.as(Town.OPERATOR).get("/console/rollouts").body())
                    .containsSubsequence("/console/rollouts/" + FIRST, "Older rollouts cannot be listed");
        }
    }

    @Test
    void a_rollout_can_be_found_and_aborted_while_its_old_entries_cannot_be_read(@TempDir Path data) {
        try (TestRegion region = TestRegion.start(data, this::cold, Settings.on("127.0.0.1", 0))) {
            region.propose(Town.OPERATOR, new Command.CreateModel(Town.DIGITS, "", "olga"));
            Moves.register(region, Town.V1);
            region.propose(Town.OPERATOR,
                    new Command.RequestRollout(FIRST, Town.DIGITS, Town.V1, List.of(Town.AP), ""));

            away = true;
            assertThat(region.as(Town.OPERATOR).get("/console/rollouts/" + FIRST).body()).contains("/abort",
                    "tile/entries/000 is not there");
            assertThat(region.as(Town.OPERATOR).get("/console/rollouts").body())
                    .contains("tile/entries/000 is not there").doesNotContain("No rollout yet");
            assertThat(region.as(Town.OPERATOR).get("/console/rollouts/" + FIRST + "/postmortem").body())
                    .contains("<h1>", "tile/entries/000 is not there");
            assertThat(region.as(Town.OPERATOR).get("/").body()).contains("/console/rollouts/" + FIRST,
                    "tile/entries/000 is not there");
        }
    }
}
