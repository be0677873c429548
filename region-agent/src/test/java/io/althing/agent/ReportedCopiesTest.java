package io.althing.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.agent.plan.AnalysisState;
import io.althing.agent.plan.AnalysisState.AnalysisResult;
import org.junit.jupiter.api.Test;

/** A router of the user's own in a mirrored step. */
class ReportedCopiesTest {
    private final JudgedUsers users = new JudgedUsers("{shadow: {mirror: 50}}", UsersStory.ERRORS);

    ReportedCopiesTest() {
        users.stepOfOwnRouter(5_000, true);
    }

    @Test
    void copies_that_are_reported_after_their_answers_pass_no_step() {
        for (int request = 0; request < 200; request++) {
            boolean copyFirst = request % 4 > 0;
            users.observed("request-" + request, "user-" + request, copyFirst);
            users.observed("request-" + request, "user-" + request, !copyFirst);
        }
        AnalysisState state = users.check();
        assertThat(state.result()).isEqualTo(AnalysisResult.PARTIAL);
        assertThat(state.words()).contains("50 of 200", "report only the copy");
    }

    @Test
    void users_of_whom_only_some_requests_are_copied_hold_up_nothing() {
        for (int user = 0; user < 200; user++) {
            users.observed("user-" + user, user % 2 == 0);
            users.observed("user-" + user, user % 2 != 0);
        }
        assertThat(users.check().result()).isEqualTo(AnalysisResult.CONTINUE);
    }
}
