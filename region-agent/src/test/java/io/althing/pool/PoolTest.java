package io.althing.pool;

import static io.althing.pool.Gateways.MODEL;
import static io.althing.pool.Gateways.ROLLOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.althing.registry.values.RolloutId;
import io.althing.serving.gateway.FeedbackSink;
import io.althing.serving.gateway.FeedbackSink.Fate;
import io.althing.serving.gateway.FeedbackSink.Feedback;
import io.althing.telemetry.count.ArmWindow;
import io.althing.telemetry.count.ArmWindows;
import io.althing.telemetry.count.LabelCounts;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PoolTest {
    private final Gateways region = new Gateways(3, "salt");
    private final Gateways.One a = region.all.get(0);
    private final Gateways.One b = region.all.get(1);
    private final Gateways.One c = region.all.get(2);

    @BeforeEach
    void all_serve_the_canary() {
        region.all.forEach(gateway -> gateway.step(5_000));
        region.round();
    }

    private static ArmWindow both(Gateways.One gateway) {
        ArmWindows counted = gateway.counted();
        return counted.stable().plus(counted.canary());
    }

    /** What each agent has counted once the labels' window is over. */
    private List<ArmWindow> judged() {
        region.round();
        region.round();
        region.passes(Gateways.LABEL_WINDOW.multipliedBy(2));
        return region.all.stream().map(PoolTest::both).toList();
    }

    @Test
    void a_user_counts_once_at_every_agent_whichever_gateways_answer() {
        IntStream.range(0, 300).forEach(each -> region.all.get(each % 3).ask("user-" + each % 100));

        assertThat(judged()).extracting(ArmWindow::requests).containsExactly(100L, 100L, 100L);
    }

    @Test
    void a_label_sent_once_counts_at_every_agent_although_it_overtakes_its_request() {
        c.read(a);
        Gateways.Request request = a.ask("ann");
        assertThat(b.label(request.label("1"))).isEqualTo(Fate.JOINED);
        c.read(b);
        c.roundEnds();

        assertThat(judged()).extracting(ArmWindow::labels).containsOnly(new LabelCounts(1, 1, 1));
    }

    @Test
    void the_logs_of_proxies_and_their_labels_count_at_every_agent() {
        a.logs("ann");
        b.logs("ann");
        c.label(b.logs("bob").label("1"));

        assertThat(judged()).extracting(ArmWindow::requests, window -> window.labels().correct())
                .containsOnly(tuple(2L, 1L));
    }

    @Test
    void a_label_sent_to_every_agent_counts_once() {
        Gateways.Request request = a.ask("ann");
        region.all.forEach(gateway -> gateway.label(request.label("1")));

        assertThat(judged()).extracting(ArmWindow::labels).containsOnly(new LabelCounts(1, 1, 1));
    }

    @Test
    void a_label_that_names_the_user_stays_with_its_request_when_the_user_asks_again_at_once() {
        a.ask("ann");
        b.label(new Feedback(MODEL, new FeedbackSink.Key.ByUnit("ann"), "1"));
        c.round();
        c.begins("ann").ends(false, "2");

        assertThat(judged()).extracting(ArmWindow::labels).containsOnly(new LabelCounts(1, 1, 1));
    }

    @Test
    void a_slow_failure_elsewhere_is_not_hidden_by_the_users_next_request() {
        Gateways.Request slow = a.begins("ann");
        region.round();
        b.ask("ann");
        assertThat(b.telemetry.due(MODEL, ROLLOUT)).isFalse();
        slow.ends(true, "");

        assertThat(judged()).extracting(ArmWindow::errors).containsExactly(1L, 1L, 1L);
    }

    @Test
    void no_check_waits_for_the_requests_of_a_gateway_that_is_gone() {
        a.begins("ann");
        region.round();
        a.reachable = false;
        region.round();

        assertThat(b.telemetry.due(MODEL, ROLLOUT)).isTrue();
    }

    @Test
    void a_lost_answer_and_a_short_partition_lose_nothing_and_repeat_nothing() {
        a.ask("request-0");
        b.readsInVain(a);
        region.round();
        a.reachable = false;
        a.ask("request-1");
        region.round();
        region.passes(Duration.ofSeconds(20));
        a.reachable = true;

        assertThat(judged()).extracting(ArmWindow::requests).containsExactly(2L, 2L, 2L);
    }

    @Test
    void agents_go_on_reading_after_a_restart_or_a_long_partition() {
        a.ask("ann");
        region.round();
        a.starts();
        a.step(5_000);
        c.reachable = false;
        region.round();
        a.ask("bob");
        region.round();
        region.passes(Backlog.KEPT.multipliedBy(2));
        c.reachable = true;
        region.round();
        a.ask("eve");

        assertThat(judged()).extracting(ArmWindow::requests).containsExactly(2L, 3L, 2L);
    }

    @Test
    void requests_under_another_weight_or_rollout_are_no_evidence() {
        b.step(9_000);
        c.step(new RolloutId("01JBBBBBBBBBBBBBBBBBBBBBBB"), 5_000);
        IntStream.range(0, 100).forEach(each -> region.all.get(1 + each % 2).ask("user-" + each));
        b.begins("ann");

        assertThat(judged().getFirst()).isEqualTo(ArmWindow.EMPTY);
    }

    @Test
    void at_a_high_rate_all_agents_count_the_same_share_of_the_users_and_their_own_rate() {
        IntStream.range(0, Sampling.MOST_PER_SECOND).forEach(_ -> a.ask("ann"));
        region.passes(Duration.ofSeconds(1));
        judged();
        IntStream.range(0, 2_000).forEach(each -> region.all.get(each % 2).ask("user-" + each));

        List<Long> users = judged().stream().map(ArmWindow::requests).distinct().toList();
        assertThat(users).singleElement().satisfies(count -> assertThat(count).isBetween(420L, 580L));
        assertThat(c.telemetry.requestsPerSecond(MODEL)).isZero();
    }

    @Test
    void a_backlog_is_bounded_and_read_in_pages() {
        var backlog = new Backlog(1, () -> 0);
        Page.Place start = backlog.from(Page.Place.NONE).next();
        var entry = new byte[1 << 20];
        IntStream.range(0, 100).forEach(_ -> backlog.add(entry));

        Page.Entries page = backlog.from(start);
        assertThat(100 - page.first().entry()).isLessThanOrEqualTo(Backlog.ROOM / entry.length);
        assertThat(page.all()).hasSize(1);
        assertThat(page.more()).isTrue();
    }
}
