package io.althing.registry;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A rollback for harm that is left unanswered calls people, however the rollout of v2 has ended. {@link Script} reads the cells. */
class EscalationTableTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # before                                                                      | the regions' answer   | state            | cause
            # a rollback ends the rollout
            rollout v2, advance ap, confirm, rollback v2                                  | confirm us            | ESCALATED        | RollbackUnconfirmed
            rollout v2, advance ap, confirm, rollback v2                                  | confirm               | ESCALATED        | RecoveryUnreported
            rollout v2, advance ap, confirm, rollback v2                                  | confirm, unwell ap    | ESCALATED        | NotRecovered
            rollout v2, advance ap, confirm, rollback v2                                  | confirm, recovered ap | RECOVERED        | Recovered
            # an abort changes none of that
            rollout v2, advance ap, confirm, rollback v2, abort                           | confirm us            | ESCALATED        | RollbackUnconfirmed
            rollout v2, advance ap, confirm, rollback v2, abort                           | confirm               | ESCALATED        | RecoveryUnreported
            rollout v2, advance ap, confirm, rollback v2, abort                           | confirm, unwell ap    | ESCALATED        | NotRecovered
            rollout v2, advance ap, confirm, rollback v2, abort                           | confirm, recovered ap | ABORTED          | Aborted
            rollout v2, advance ap us, confirm, fail ap, abort                            | confirm, unwell ap    | ESCALATED        | NotRecovered
            # nor does the rollout's success in other regions
            rollout v2 ap us, promote ap, rollback v2 ap, promote us                      | confirm us            | ESCALATED        | RollbackUnconfirmed
            rollout v2 ap us, promote ap, rollback v2 ap, promote us                      | confirm, unwell ap    | ESCALATED        | NotRecovered
            rollout v2 ap us, promote ap, rollback v2 ap, promote us                      | confirm, recovered ap | SUCCEEDED_PARTLY | Partly
            # after the rollout has succeeded, also behind a later one
            live v2, rollback v2                                                          | confirm ap us         | ESCALATED        | RollbackUnconfirmed
            live v2, rollback v2                                                          | confirm               | SUCCEEDED        | Confirmed
            live v2, rollback v2 ap                                                       | confirm us            | ESCALATED        | RollbackUnconfirmed
            live v2, rollback v2 ap                                                       | confirm ap            | SUCCEEDED        | Confirmed
            live v2, absent eu, rollback v2                                               | confirm ap us         | ESCALATED        | RollbackUnconfirmed
            live v2, rollout v3, abort, rollback v2                                       | confirm ap us         | ESCALATED        | RollbackUnconfirmed
            live v2, rollout v3, abort, rollback v2                                       | confirm               | SUCCEEDED        | Confirmed
            # the next rollout takes no region's debt away
            live v2, rollback v2, confirm us eu, rollout v3, advance ap, abort            | confirm us eu         | ESCALATED        | RollbackUnconfirmed
            rollout v2, advance ap us, confirm, fail ap, abort, rollout v3 us, promote us | confirm us            | ESCALATED        | RollbackUnconfirmed
            # a version that became the stable one only with the next rollout
            policy monitoring, live v2, rollout v3, abort, confirm, rollback v2           | confirm ap us         | ESCALATED        | RollbackUnconfirmed
            # an abort or a stop alone is no sign of harm
            rollout v2, advance ap, confirm, abort                                        | confirm us            | ABORTED          | Aborted
            live v2, stop                                                                 | confirm us            | SUCCEEDED        | Confirmed
            """)
    void after_a_quarter_of_an_hour(String before, String answer, Rollout.State state, String cause) {
        Town town = Script.played(before + ", " + answer);
        assertThat(town.state().all(Table.DEADLINES, "")).as("what is still awaited")
                .hasSize(cause.endsWith("Unconfirmed") || cause.endsWith("Unreported") ? 1 : 0);

        town.passes(900_000);

        Rollout rollout = Script.rollout(town, "v2");
        assertThat(rollout.state()).isEqualTo(state);
        assertThat(rollout.cause().main().getClass().getSimpleName()).isEqualTo(cause);
    }
}
