package io.althing.registry;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When the end of a rollout quarantines v2, and when it lifts that. {@link Script} reads the cells. */
class QuarantineTableTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # before                                            | end   | quarantined
            rollout v2, advance ap us, fail ap                  | abort | true
            rollout v2, advance ap us, fail ap, wait 31s        | abort | true
            rollout v2, advance ap us, fail ap, vote-keep us eu | abort | false
            rollout v2, advance ap us                           | abort | false
            """)
    void a_failed_analysis_stands_until_somebody_decides_otherwise(String before, String end, boolean quarantined) {
        assertThat(Script.played(before + ", " + end).stored(Town.V2).quarantineCause().isPresent())
                .isEqualTo(quarantined);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # rollouts despite the quarantine                                   | last act      | lifted
            rollout v2, promote ap us, wait 1s                                  | promote eu    | true
            rollout v2, promote ap us                                           | absent eu     | true
            absent eu, rollout v2, promote ap                                   | promote us    | true
            rollout v2, promote ap us                                           | hold eu       | false
            # no token of one region decides for the others
            rollout v2 eu, promote eu, rollout v2, promote ap us                | hold eu       | false
            rollout v2 eu, promote eu, rollout v2, hold eu                      | promote ap us | false
            rollout v2 ap, promote ap, rollout v2 us, promote us, rollout v2 eu | promote eu    | false
            """)
    void only_a_rollout_to_all_regions_lifts_it(String before, String last, boolean lifted) {
        Town town = Script.played("live v2, rollback v2, confirm, " + before + ", " + last);

        assertThat(Script.rollout(town, "v2").state().succeeded()).isTrue();
        assertThat(town.stored(Town.V2).quarantineCause().isEmpty()).isEqualTo(lifted);
    }

    @ParameterizedTest
    @CsvSource({"request v3, true", "start-by-own v3 eu, false"})
    void the_next_rollout_lifts_it_with_the_monitoring_unless_a_token_of_one_region_asks(String next, boolean lifted) {
        Town town = Script.played(
                "policy no-approvals, policy monitoring eu, rollout v2, advance ap, rollback v2, confirm, live v2, "
                        + next);

        assertThat(Script.rollout(town, "v2").state()).isEqualTo(Rollout.State.SUCCEEDED);
        assertThat(town.stored(Town.V2).quarantineCause().isEmpty()).isEqualTo(lifted);
    }
}
