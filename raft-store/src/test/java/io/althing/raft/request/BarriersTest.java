package io.althing.raft.request;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class BarriersTest {
    private final List<CompletableFuture<Integer>> written = new ArrayList<>();
    private final Barriers<Integer> barriers = new Barriers<>(() -> {
        var barrier = new CompletableFuture<Integer>();
        written.add(barrier);
        return barrier;
    });

    @Test
    void reads_that_come_while_a_barrier_is_on_its_way_share_the_next() {
        CompletableFuture<Integer> first = barriers.after();
        List<CompletableFuture<Integer>> later = List.of(barriers.after(), barriers.after(), barriers.after());
        assertThat(written).hasSize(1);
        written.get(0).complete(7);
        assertThat(first).isCompletedWithValue(7);
        assertThat(written).hasSize(2);
        assertThat(later).noneMatch(CompletableFuture::isDone);
        written.get(1).complete(9);
        assertThat(later).allSatisfy(read -> assertThat(read).isCompletedWithValue(9));
    }

    @Test
    void a_barrier_that_fails_takes_only_its_own_reads_with_it() {
        CompletableFuture<Integer> first = barriers.after();
        CompletableFuture<Integer> second = barriers.after();
        written.get(0).completeExceptionally(new ProposeFailure.NoQuorum("nobody leads"));
        assertThat(first).isCompletedExceptionally();
        written.get(1).complete(2);
        assertThat(second).isCompletedWithValue(2);
        assertThat(barriers.after()).isNotDone();
        assertThat(written).hasSize(3);
    }

    @Test
    void no_read_is_given_a_barrier_from_before_it_when_one_arrives_just_as_another_read_looks() {
        var next = new CompletableFuture<Integer>();
        Iterator<CompletableFuture<Integer>> log = List
                .of(new ArrivesWhenSeen(5), next, new CompletableFuture<Integer>())
                .iterator();
        Barriers<Integer> racing = new Barriers<>(log::next);
        CompletableFuture<Integer> first = racing.after();
        CompletableFuture<Integer> second = racing.after();
        CompletableFuture<Integer> third = racing.after();
        next.complete(7);
        assertThat(first).isCompletedWithValue(5);
        assertThat(second).isCompletedWithValue(7);
        assertThat(third).isNotDone();
        assertThat(racing.after()).isNotDone();
    }

    /** On its way when somebody asks, there when he goes on. */
    private static final class ArrivesWhenSeen extends CompletableFuture<Integer> {
        private final int index;

        ArrivesWhenSeen(int index) {
            this.index = index;
        }

        @Override
        public boolean isDone() {
            boolean done = super.isDone();
            complete(index);
            return done;
        }
    }
}
