package io.althing.raft.formation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.althing.raft.RaftTestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RestoredSeedsTest {
    private static final Member OWN = Member.parse("us-2.us-east@127.0.0.1:7700");
    private static final Member OTHER = Member.parse("eu-2.eu-west@127.0.0.1:7710");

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
        Path data = Files.createDirectories(dir.resolve(self.node().value()));
        return new Formation(RaftNodeConfig.direct(self, new ClusterSeeds("town", List.of(OWN, OTHER)), data,
                RaftTestCluster.quick()), data.resolve("raft"), 1, restored);
    }
}
