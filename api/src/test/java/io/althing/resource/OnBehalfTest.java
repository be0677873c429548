package io.althing.resource;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.Town;
import io.althing.registry.command.Command;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OnBehalfTest {
    @Test
    void an_act_on_somebody_s_behalf_names_both_and_no_address(@TempDir Path data) {
        try (TestRegion region = TestRegion.start(data)) {
            acts(region);
        }
    }

    @Test
    void one_key_for_two_people_names_two_requests_and_the_second_is_refused(@TempDir Path data) {
        try (TestRegion region = TestRegion.start(data)) {
            region.propose(Town.OPERATOR, new Command.CreateModel(Town.DIGITS, "", "olga"));
            Ask robot = region.as(TestRegion.ROBOT).with("Idempotency-Key", "one");
            for (int times = 0; times < 2; times++) {
                assertThat(tag(robot, "ada").status()).isEqualTo(200);
            }
            assertThat(tag(robot, "bob").problem()).isEqualTo("request-id-reused");
        }
    }

    private static Reply tag(Ask robot, String person) {
        return robot.with("Althing-On-Behalf-Of", person).put("/v1/models/digits/tags/for", "{\"value\": \"x\"}");
    }

    private static void acts(TestRegion region) {
        region.propose(Town.OPERATOR, new Command.CreateModel(Town.DIGITS, "", "olga"));
        Ask robot = region.as(TestRegion.ROBOT).with("Althing-On-Behalf-Of", "person-4711");
        Reply set = robot.put("/v1/models/digits/tags/for", "{\"value\": \"x\"}");
        assertThat(set.status()).as(set.body()).isEqualTo(200);
        Reply found = region.anyone().get("/v1/audit/entries?actor=person-4711");
        assertThat(found.json().getJsonArray("items")).hasSize(1);
        assertThat(found.body()).contains("\"onBehalfOf\":\"person-4711\"", "\"id\":\"robot\"");
        assertThat(region.anyone().get("/console/audit?actor=person-4711+by+robot").body())
                .contains("<td>person-4711 by robot</td>");
        assertThat(region.anyone().get("/console/audit?actor=Person-4711").body()).contains("with its capitals");
        Reply address = region.as(TestRegion.ROBOT).with("Althing-On-Behalf-Of", "o@example.com")
                .put("/v1/models/digits/tags/for", "{\"value\": \"y\"}");
        assertThat(address.status()).isEqualTo(422);
        assertThat(address.body()).contains("Althing-On-Behalf-Of", "pseudonymous");
        Reply person = region.as(Town.OPERATOR).with("Althing-On-Behalf-Of", "ada")
                .put("/v1/models/digits/tags/for", "{\"value\": \"y\"}");
        assertThat(person.status()).isEqualTo(403);
    }
}
