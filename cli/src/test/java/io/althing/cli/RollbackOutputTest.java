package io.althing.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.client.ExitCode;
import java.io.IOException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RollbackOutputTest extends AlthingSetUp {
    /** A rollback goes to the region that first shows a quorum, and only one of the two has these answers. */
    @BeforeEach
    void one_region() throws IOException {
        FakeRegion.endpoints(us).write(target());
    }

    @Test
    void a_rollback_names_the_canary_that_users_get_beside_the_stable_version() {
        us.answer("POST /v1/models/digits/rollback", 200, "{\"version\":\"v2\",\"regions\":[\"us-east\"]}");
        us.answer("GET /v1/models/digits/serving", 200, "{\"items\":[{\"region\":\"us-east\",\"stable\":\"v1\","
                + "\"canary\":{\"version\":\"v3\",\"weightBasisPoints\":9800},\"confirmed\":true}]}");
        assertThat(run("rollback", "digits", "--reason", "wrong")).isEqualTo(ExitCode.OK);
        assertThat(out.toString()).contains("serving v1 and v3 at 98 % now: us-east");
    }

    @Test
    void a_rollback_names_the_regions_that_still_serve_the_version_and_why() {
        us.answer("POST /v1/models/digits/rollback", 200,
                "{\"version\":\"v2\",\"regions\":[\"us-east\"],\"remaining\":[\"eu-west\"],\"auditIndex\":7}");
        us.answer("GET /v1/models/digits/serving", 200,
                "{\"items\":[{\"region\":\"eu-west\",\"confirmed\":false},{\"region\":\"us-east\",\"stable\":\"v1\",\"confirmed\":true}]}");
        assertThat(run("rollback", "digits", "--reason", "wrong")).isEqualTo(ExitCode.REFUSED);
        assertThat(out.toString()).contains("digits v2 rolled back in us-east; audit entry 7",
                "eu-west still serves digits v2: it has served no other version that never failed",
                "althing model stop digits --regions eu-west --reason TEXT",
                "serving v1 now: us-east").doesNotContain("has not confirmed");
    }

    @Test
    void a_rollback_says_so_if_it_cannot_read_the_confirmations() {
        us.answer("POST /v1/models/digits/rollback", 200, "{\"version\":\"v2\",\"regions\":[\"us-east\"]}");
        us.answerOnce("GET /v1/models/digits/serving", 500, "{}").answer("GET /v1/models/digits/serving", 401, "{}");
        assertThat(run("rollback", "digits", "--reason", "wrong")).isEqualTo(ExitCode.UNCONFIRMED);
        assertThat(out.toString()).contains("confirmations could not be read, so users may still get digits v2");
        assertThat(run("rollback", "digits", "--reason", "wrong", "-o", "json")).isEqualTo(ExitCode.UNCONFIRMED);
        assertThat(err.toString()).contains("users may still get digits v2");
    }

    @Test
    void a_rollback_names_regions_whose_traffic_did_not_change_and_other_rollouts_that_it_ends() {
        us.answer("POST /v1/models/digits/rollback", 200,
                "{\"version\":\"v2\",\"regions\":[\"eu-west\",\"us-east\"],\"unchanged\":[\"eu-west\"],"
                        + "\"displaced\":[{\"rollout\":\"R\",\"version\":\"v3\",\"regions\":[\"us-east\"]}]}");
        us.answer("GET /v1/models/digits/serving", 200, "{\"items\":[]}");
        assertThat(run("rollback", "digits", "--reason", "wrong")).isEqualTo(ExitCode.OK);
        assertThat(WholeAnswers.shortIds(out.toString()))
                .contains("digits v2 rolled back in us-east, without a change of traffic in eu-west;",
                        "ends rollout R of v3 in us-east");
    }
}
