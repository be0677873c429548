package io.althing.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.answer.AgentPage;
import io.althing.answer.RegionStatus;
import io.althing.cli.WholeAnswers;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class IdleRegionCheckTest {
    private final IdleRegionCheck lull = new IdleRegionCheck(0);

    private Optional<String> report(int second, String serving) {
        return lull.look(WholeAnswers.of(RegionStatus.class, """
                {"region": "eu", "serving": [{"model": "m", "stable": "v1", "actual": {"stable": "v1"}}]}"""),
                List.of(WholeAnswers.of(AgentPage.class,
                        "{\"at\": \"" + Instant.ofEpochSecond(second) + "\", \"serving\": [" + serving + "]}")));
    }

    private Optional<String> report(int second, double rate) {
        return report(second, "{\"model\": \"m\", \"stable\": \"v1\", \"requestsPerSecond\": " + rate + "}");
    }

    @Test
    void an_agent_that_has_just_restarted_does_not_show_that_the_users_have_left() {
        assertThat(report(0, 5)).get().asString().contains("send the users of eu elsewhere");
        assertThat(report(40, 0)).isEmpty();
        assertThat(lull.lasts()).isFalse();
        assertThat(report(50, 5)).isPresent();
        assertThat(report(120, 0)).isEmpty();
        assertThat(lull.lasts()).isFalse();
        assertThat(report(150, 0)).isEmpty();
        assertThat(lull.lasts()).isTrue();
    }

    @Test
    void the_time_in_which_an_agent_loads_the_models_is_no_lull() {
        assertThat(report(0, "")).get().asString().contains("to load m");
        assertThat(report(60, "")).isPresent();
        assertThat(report(70, 0)).isEmpty();
        assertThat(lull.lasts()).isFalse();
    }

    @Test
    void a_region_that_is_absent_already_is_to_be_removed() {
        var region = WholeAnswers.of(RegionStatus.class, "{\"region\": \"eu\"}");
        var absent = WholeAnswers.of(RegionStatus.class, "{\"region\": \"eu\", \"absent\": true}");
        assertThat(lull.look(region, List.of())).get().asString().contains("althing region absent eu");
        assertThat(lull.look(absent, List.of())).get().asString()
                .contains("althing region remove eu");
    }
}
