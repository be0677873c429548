package io.althing.raft.member;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.raft.member.ClockReadings.Reading;
import io.althing.registry.values.NodeId;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ClockReadingsTest {
    private static final NodeId A = new NodeId("a");
    private static final NodeId B = new NodeId("b");
    private static final NodeId C = new NodeId("c");

    private static ClockReadings of(Reading b, Reading c) {
        return new ClockReadings(Map.of(A, Reading.OWN, B, b, C, c), Set.of(A, B, C));
    }

    @Test
    void a_clock_more_than_500_ms_from_the_majority_may_not_lead() {
        assertThat(of(new Reading(500, 502), new Reading(501, 503)).fitToLead()).containsExactly(A, B, C);
        assertThat(of(new Reading(501, 503), new Reading(501, 900)).objection(A).orElseThrow())
                .contains("502 ms behind");
        assertThat(of(new Reading(-1, 1), new Reading(600, 602)).fitToLead()).containsExactly(A, B);
    }

    @Test
    void slow_links_do_not_look_like_a_wrong_clock() {
        assertThat(of(new Reading(-1, 1900), new Reading(-1, 1900)).fitToLead()).containsExactly(A, B, C);
        assertThat(of(new Reading(-1900, 1), new Reading(-1, 1)).fitToLead()).containsExactly(A, B, C);
    }

    @Test
    void all_may_lead_if_no_clocks_agree() {
        assertThat(of(new Reading(2000, 2002), new Reading(4000, 4002)).fitToLead()).containsExactly(A, B, C);
    }

    @Test
    void learners_make_no_majority() {
        Reading far = new Reading(2000, 2002);
        assertThat(new ClockReadings(of(far, far).readings(), Set.of(A, B)).fitToLead()).containsExactly(A, B);
    }
}
