package io.althing.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.refusal.RollbackRefusal;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Where a withdrawal leads, by what happened before it. {@link Script} reads the cells. */
class RollbackTargetTableTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # before                                                                      | cause             | regions  | serve
            # an abort or a rejection takes back only what its own rollout has earned
            live v2, rollout v1, abort, confirm                                           | rollback v2       | ap eu us | v1
            live v2, rollout v1, advance ap, abort, confirm                               | rollback v2       | ap eu us | v1
            live v2, rollout v1, promote ap, abort, confirm                               | rollback v2       | ap eu us | v1
            live v2, live v3, request v2, reject                                          | rollback v3       | ap eu us | v2
            live v2, rollout v3, promote ap, abort, confirm                               | rollback v2       | ap eu us | v1
            # a person may name a version that has served well in another region only, or before a stop
            live v2, rollout v3 us, promote us                                            | rollback v2 to v3 | ap eu us | v3
            live v2, stop, confirm, live v2                                               | rollback v2 to v1 | ap eu us | v1
            # a stop withdraws the version that it stops, and no earlier one
            live v2, stop, confirm, live v3                                               | rollback v3       | ap eu us | v1
            live v2, stop, confirm, live v2                                               | rollback v2       | ap eu us | v1
            live v2, stop, confirm, rollout v3, advance ap, confirm                       | fail ap           | ap       | v1
            live v2, live v3, stop, rollback v2 ap, confirm, live v3                      | rollback v3       | ap       | v1
            # only harm brings a version from before the stop back
            live v2, stop, confirm, rollout v3 ap, advance ap                             | abort             | ap       | nothing
            live v2, stop, confirm, rollout v3, advance ap, confirm                       | abort             | ap       | nothing
            live v2, stop, confirm, rollout v3 ap, advance ap                             | unservable v3 ap  | ap       | nothing
            live v2, stop, confirm, rollout v3, advance ap, confirm                       | unservable v3 ap  | ap       | v3
            # and never one that its callers cannot use
            live v2, stop, confirm, register-with-other-inputs v4, rollout v4, advance ap | fail ap           | ap       | nothing
            # an outage costs a region no version
            rollout v2 ap, promote ap, rollout v2, promote ap                             | unservable v2 ap  | ap       | v2
            policy all-at-once eu, unservable v1 eu, rollout v2 eu, advance eu            | unservable v2 eu  | eu       | v1
            # a version that was rolled back while the fix loaded is not kept
            policy all-at-once eu, rollout v2 eu, advance eu, rollback v1                 | unservable v2 eu  | eu       | nothing
            policy all-at-once eu, rollout v2 eu, advance eu, rollback v1 eu              | unservable v2 eu  | eu       | nothing
            """)
    void the_target(String before, String cause, String regions, String serve) {
        Town town = Script.played(before + ", " + cause);
        assertThat(Script.regions(regions)).extracting(region -> town.target(region).words()).containsOnly(serve);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # before                                              | command              | refusal        | advised rollbacks
            # the advice keeps the regions and the target that were asked for, but no version is its own target
            register v4, live v4, rollout v2, advance ap, confirm | rollback ap us to v1 | CAME_BACK_LAST | v4 ap-south,us-east v1; v2 ap-south,us-east v1
            register v4, live v4, rollout v2, advance ap, confirm | rollback ap to v4    | CAME_BACK_LAST | v4 ap-south; v2 ap-south v4
            live v2, rollback eu                                  | rollback eu          | GONE_IN        | VERSION eu-west
            live v2, rollout v3, advance ap                       | rollback eu to v1    | NOT_REACHED    | VERSION eu-west v1
            # after a stop, the refusal names the version that served well before it
            stop, confirm, live v2                                | rollback v2 ap       | SERVED_WELL    | v2 ap-south v1
            # a version whose only rollout was aborted has not served well
            live v2, rollout v3, promote ap, abort, confirm       | rollback v2 to v3    | GOAL_UNTRIED   | ''
            """)
    void a_refusal(String before, String command, RollbackRefusal refusal, String advised) {
        Cause why = Script.played(before).refused(Town.OPERATOR, Script.rollback(command)).why();
        assertThat(Causes.facts(why, refusal)).hasSize(1);
        assertThat(String.join("; ", Causes.advisedRollbacks(why))).isEqualTo(advised);
    }
}
