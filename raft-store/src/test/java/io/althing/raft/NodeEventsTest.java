package io.althing.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.raft.machine.NodeView;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class NodeEventsTest {
    private final List<String> told = new ArrayList<>();
    private final NodeEvents events = new NodeEvents(new NodeView(0), Runnable::run,
            new RaftNode.Hooks(InstantSource.system(), new Random(1), new Told(), error -> {}), () -> {}, index -> {});

    @Test
    void the_end_of_leadership_is_told_once_with_the_term_that_began() {
        events.leading(7);
        events.notLeading();
        events.notLeading();
        assertThat(told).containsExactly("leading 7", "stopped 7");
    }

    @Test
    void a_node_deposed_before_it_began_to_lead_tells_nothing() {
        events.notLeading();
        assertThat(told).isEmpty();
    }

    private final class Told implements LeadershipListener {
        @Override
        public void leading(long term) {
            told.add("leading " + term);
        }

        @Override
        public void stopped(long term) {
            told.add("stopped " + term);
        }
    }
}
