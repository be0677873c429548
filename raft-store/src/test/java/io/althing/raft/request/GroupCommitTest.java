package io.althing.raft.request;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.raft.machine.ProposalClosure.Outcome;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class GroupCommitTest {
    private final Map<String, CompletableFuture<Outcome<String>>> log = new LinkedHashMap<>();
    private final List<Runnable> later = new ArrayList<>();
    private final GroupCommit<String> groupCommit = new GroupCommit<>(payload -> {
        CompletableFuture<Outcome<String>> outcome = new CompletableFuture<>();
        log.put(new String(payload, UTF_8), outcome);
        return outcome;
    }, later::add);

    private final Map<String, CompletableFuture<Outcome<String>>> heard = new HashMap<>();

    private void append(String payload) {
        heard.put(payload, groupCommit.append(payload.getBytes(UTF_8)));
    }

    private void committed(String payload) {
        ends(payload, new Outcome.Applied<>(1, 1, payload));
    }

    private void ends(String payload, Outcome<String> outcome) {
        Optional.ofNullable(log.get(payload)).orElseThrow().complete(outcome);
    }

    @Test
    void whoComesAloneLeavesAtOnce() {
        append("a");
        assertThat(log).containsOnlyKeys("a");
        committed("a");
        append("b");
        assertThat(log).containsOnlyKeys("a", "b");
        assertThat(later).isEmpty();
    }

    @Test
    void whoComesWhileOthersAreOnTheirWayLeavesWithTheNextGroup() {
        append("a");
        append("b");
        append("c");
        assertThat(log).containsOnlyKeys("a");
        assertThat(groupCommit.gather()).isTrue();
        committed("a");
        append("d");
        assertThat(log.keySet()).containsExactly("a", "b", "c");
        committed("b");
        assertThat(log).as("c is still on its way").doesNotContainKey("d");
        committed("c");
        assertThat(log).containsKey("d");
        assertThat(groupCommit.gather()).isFalse();
    }

    @Test
    void nobodyWaitsLongerThanTheLimitForAGroupThatDoesNotArrive() {
        append("a");
        append("b");
        append("c");
        assertThat(later).as("one timer for the group").hasSize(1);
        later.getFirst().run();
        assertThat(log.keySet()).containsExactly("a", "b", "c");
        append("d");
        later.getFirst().run();
        assertThat(log).as("a group that has left takes nobody along").doesNotContainKey("d");
    }

    @Test
    void anEntryOfWhichNothingIsEverHeardHoldsUpOthersOnlyOnce() {
        append("lost");
        append("b");
        later.getFirst().run();
        committed("b");
        append("c");
        assertThat(log).containsKey("c");
    }

    @Test
    void eachHearsWhatBecameOfItsOwnEntry() {
        append("a");
        append("b");
        append("c");
        committed("a");
        var refused = new Outcome.NotAppended<String>(Outcome.Reason.BUSY, "too much");
        ends("c", refused);
        assertThat(heard.get("b")).isNotDone();
        assertThat(heard.get("c")).isCompletedWithValue(refused);
        committed("b");
        assertThat(heard.get("b")).isCompletedWithValue(new Outcome.Applied<>(1, 1, "b"));
    }
}
