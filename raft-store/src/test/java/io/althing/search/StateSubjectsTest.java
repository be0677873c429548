package io.althing.search;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.audit.entry.RolloutSubjects.Subject;
import io.althing.codec.Codecs;
import io.althing.registry.Papers;
import io.althing.registry.Town;
import io.althing.registry.command.Proposal;
import io.althing.registry.rules.Registry;
import io.althing.registry.values.NodeId;
import io.althing.registry.values.RollbackVoteId;
import io.althing.registry.values.RolloutId;
import io.althing.store.MemoryStore;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import org.junit.jupiter.api.Test;

class StateSubjectsTest {
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    @Test
    void a_rollout_is_about_its_version_and_a_rollback_vote_about_its_rollout() {
        Town town = Town.serving();
        RolloutId rollout = town.rollout(Town.V3);
        town.advance(rollout, Town.AP);
        town.confirmAll();
        var rollbackVote = new RollbackVoteId(town.ulid());
        town.does(Town.agent(Town.AP), Papers.failedAnalysis(town, rollbackVote, rollout, Town.AP));
        try (MemoryStore store = store(town)) {
            var subjects = new StateSubjects(store);
            for (int time = 0; time < 2; time++) {
                assertThat(subjects.rolloutOf(rollbackVote.value())).contains(rollout.value());
                assertThat(subjects.of(rollout.value())).contains(new Subject("digits", "v3"));
                assertThat(subjects.rolloutOf(rollout.value())).isEmpty();
                assertThat(subjects.of(rollbackVote.value())).isEmpty();
            }
        }
    }

    private static MemoryStore store(Town town) {
        var registry = new Registry((key, statement, signature) -> signature.value().equals("signed " + key));
        var store = new MemoryStore(new NodeId("node-a"), registry, Codecs.create(),
                InstantSource.fixed(Instant.parse("2026-01-01T00:00:00Z")));
        for (Proposal proposal : town.asked()) {
            var _ = store.propose(proposal, PATIENCE).join();
        }
        return store;
    }
}
