package io.althing.raft;

import static io.althing.raft.RaftTestCluster.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.althing.raft.formation.StartRefused;
import io.althing.raft.machine.FatalError;
import io.althing.raft.proto.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OldCopyTest {
    @TempDir
    Path dir;

    @Test
    void an_old_copy_elects_nobody_with_a_node_that_missed_a_write_and_the_newest_data_is_taken_again()
            throws IOException {
        try (RaftTestCluster cluster = RaftTestCluster.of(3, dir).startAll()) {
            cluster.put(cluster.awaitLeader(), "r1", "a", "1");
            cluster.stop("n2");
            copy(cluster.dir("n2"), dir.resolve("old"));
            cluster.start("n2");
            await("n3 to note the start", () -> book("n3/raft/progress").now().getOthersMap().values().stream()
                    .anyMatch(run -> run.getNumber() == 2));
            cluster.stop("n3");
            long precious = cluster.put("n1", "r2", "precious", "1").index();
            await("n1 to note that n2 has the write", () -> book("n1/raft/progress").now().getOthersMap().values()
                    .stream().anyMatch(run -> run.getIndex() >= precious));
            cluster.stop("n1");
            cluster.stop("n2");
            Files.move(cluster.dir("n2"), dir.resolve("newest"));
            Files.move(dir.resolve("old"), cluster.dir("n2"));
            cluster.forgetState("n2");

            cluster.start("n2");
            cluster.start("n3");
            await("n2 to stop itself", () -> cluster.fatal("n2").isPresent());
            assertThat(cluster.fatal("n2").orElseThrow().kind()).isEqualTo(FatalError.Kind.OLD_COPY);
            cluster.stop("n2");
            assertThatThrownBy(() -> cluster.start("n2")).hasMessageContainingAll("an old copy: n3 knows",
                    "althing cluster replace n2");

            Files.move(cluster.dir("n2"), dir.resolve("old"));
            Files.move(dir.resolve("newest"), cluster.dir("n2"));
            cluster.start("n2");
            assertThat(cluster.put("n3", "r3", "a", "2").index()).isGreaterThan(precious + 1);
        }
    }

    @Test
    void a_copy_made_while_the_node_ran_lacks_entries_or_a_term() {
        assertThat(afterRestartWith(3, 39)).contains("it had log entry 40, and the copy ends at entry 39");
        assertThat(afterRestartWith(2, 40)).contains("it had reached term 3, and the copy ends in term 2");
    }

    @Test
    void a_crash_is_no_old_copy_whether_the_uncommitted_tail_is_there_or_not() {
        assertThat(afterRestartWith(3, 40)).isEmpty();
        assertThat(afterRestartWith(4, 45)).isEmpty();
    }

    @Test
    void starting_a_copy_again_and_again_does_not_make_it_newer() {
        ProgressBook real = book("real");
        ProgressBook copy = book("copy");
        ProgressBook witness = book("witness");
        LongStream.of(1, 2).forEach(id -> real.begin(id, 1, 5));
        LongStream.of(1, 7, 8, 9).forEach(id -> copy.begin(id, 1, 5));

        assertThat(witness.note("n", real.now().getRunsList())).isTrue();
        assertThat(witness.note("n", copy.now().getRunsList())).isFalse();
        assertThat(ProgressBook.missing(copy.now().getRunsList(), witness.now().getOthersOrThrow("n"))).isPresent();
    }

    private Optional<String> afterRestartWith(long term, long lastIndex) {
        ProgressBook book = book("progress");
        book.begin(1, 0, 0);
        Run told = book.reached(3, 40);
        book.begin(2, term, lastIndex);
        return ProgressBook.missing(book.now().getRunsList(), told);
    }

    private ProgressBook book(String name) {
        try {
            return new ProgressBook(dir.resolve(name));
        } catch (IOException | StartRefused e) {
            throw new IllegalStateException(e);
        }
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> all = Files.walk(from)) {
            for (Path path : all.toList()) {
                Files.copy(path, to.resolve(from.relativize(path)));
            }
        }
    }
}
