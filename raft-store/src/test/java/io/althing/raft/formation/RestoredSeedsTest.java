package io.althing.raft.formation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.althing.raft.RaftTestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RestoredSeedsTest {
    private static final Member OWN = Member.parse("us-2.us-east@127.0.0.1:7700");
    private static final Member OTHER = Member.parse("eu-2.eu-west@127.0.0.1:7710");
    private static final Member LATE = Member.parse("ap-2.ap-south@127.0.0.1:7720");

    private final Path dir;

    RestoredSeedsTest(@TempDir Path dir) {
        this.dir = dir;
    }

    @Test
    void seeds_of_one_restore_form_a_cluster() throws Exception {
        assertThat(meet(7, 7)).isTrue();
    }

    @Test
    void a_seed_of_an_earlier_restore_is_refused_and_starts_once_it_has_the_later_data() throws Exception {
        assertThatThrownBy(() -> meet(7, 8)).isInstanceOf(StartRefused.class).hasMessageContaining("earlier run")
                .hasMessageContaining("eu-2");

        assertThat(meet(8, 8)).isTrue();
    }

    @Test
    void a_seed_of_a_later_restore_goes_on_waiting() {
        assertThatThrownBy(() -> meet(8, 7)).hasMessageContaining("stopped while it waited");
    }

    @Test
    void a_seed_that_has_restarted_with_a_log_counts() throws Exception {
        assertThat(meet(7, 0)).isTrue();
    }

    @Test
    void a_seed_that_is_copied_again_while_another_is_awaited_counts_in_its_new_life() throws Exception {
        IdentityService again = ofThree(OTHER, "again", 7).open(new SecureRandom());

        assertThat(formAfterCopy(Optional.of(again)).recorded(OTHER.node())).contains(again.identity().incarnation());
    }

    @Test
    void a_waiting_seed_is_refused_when_one_that_it_has_met_returns_with_a_later_restore() throws Exception {
        IdentityService again = ofThree(OTHER, "again", 8).open(new SecureRandom());

        assertThatThrownBy(() -> formAfterCopy(Optional.of(again))).hasMessageContaining("earlier run");
    }

    @Test
    void a_seed_that_has_answered_and_stopped_is_awaited_since_it_may_return_with_other_data() throws Exception {
        assertThatThrownBy(() -> formAfterCopy(Optional.empty())).hasMessageContaining("stopped while it waited");
    }

    /** In the first round only the other seed answers; in the second its successor, if any, and the late seed. */
    private NodeIdentity formAfterCopy(Optional<IdentityService> again) throws Exception {
        IdentityService first = ofThree(OTHER, "first", 7).open(new SecureRandom());
        IdentityService late = ofThree(LATE, "late", 7).open(new SecureRandom());
        Formation formation = ofThree(OWN, "own", 7);
        IdentityService own = formation.open(new SecureRandom());
        var round = new AtomicInteger();
        formation.complete(own, (peer, question) -> {
            Optional<IdentityService> asked = round.get() == 1
                    ? Optional.of(first).filter(only -> peer.equals(OTHER))
                    : peer.equals(OTHER) ? again : Optional.of(late);
            var answer = new FutureTask<>(() -> asked.orElseThrow().answer(question));
            answer.run();
            return answer;
        }, () -> round.incrementAndGet() > 2);
        return own.identity();
    }

    private Formation ofThree(Member self, String directory, long restored) throws IOException {
        return formation(self, List.of(OWN, OTHER, LATE), directory, restored);
    }

    /** Asks the other seed once. */
    private boolean meet(long own, long theirs) throws IOException, StartRefused, InterruptedException {
        var answers = formation(OTHER, theirs).open(new SecureRandom());
        Formation formation = formation(OWN, own);
        var asked = new AtomicBoolean();
        IdentityService identities = formation.open(new SecureRandom());
        var answer = answers.answer(identities.question());
        return formation.complete(identities, (peer, question) -> CompletableFuture.completedFuture(answer),
                () -> asked.getAndSet(true));
    }

    private Formation formation(Member self, long restored) throws IOException {
        return formation(self, List.of(OWN, OTHER), self.node().value(), restored);
    }

    private Formation formation(Member self, List<Member> seeds, String directory, long restored) throws IOException {
        Path data = Files.createDirectories(dir.resolve(directory));
        return new Formation(RaftNodeConfig.direct(self, new ClusterSeeds("town", seeds), data,
                RaftTestCluster.quick()), data.resolve("raft"), 1, restored);
    }
}
