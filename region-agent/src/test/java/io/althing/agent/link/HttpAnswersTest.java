package io.althing.agent.link;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class HttpAnswersTest {
    private static boolean passing(String type) {
        var response = new NodeClient.Response(404, 0,
                ("{\"type\":\"" + type + "\"}").getBytes(StandardCharsets.UTF_8));
        return ((RegistryAnswer.Rejected<Integer>) HttpAnswers.of(response, body -> body.length)).passing();
    }

    @Test
    void what_a_proxy_refuses_with_a_problem_document_is_said_again() {
        assertThat(passing("about:blank")).isTrue();
        assertThat(passing("https://althing.io/problems/not-found")).isFalse();
    }

    @Test
    void a_nearly_full_disk_is_a_refusal_that_passes_and_no_loss_of_the_quorum() {
        assertThat(HttpAnswers.written(new NodeClient.Response(507, 0, new byte[0])))
                .isInstanceOfSatisfying(RegistryAnswer.Rejected.class, no -> assertThat(no.passing()).isTrue());
    }

    @Test
    void a_report_that_met_a_freeze_is_said_again() {
        byte[] problem = "{\"type\":\"https://althing.io/problems/not-now\",\"rule\":\"frozen\"}"
                .getBytes(StandardCharsets.UTF_8);
        assertThat(HttpAnswers.written(new NodeClient.Response(409, 0, problem)))
                .isInstanceOfSatisfying(RegistryAnswer.Rejected.class, no -> assertThat(no.passing()).isTrue());
    }

    @Test
    void a_page_of_a_proxy_is_no_accepted_write() {
        byte[] page = "<html>sign in</html>".getBytes(StandardCharsets.UTF_8);
        assertThat(HttpAnswers.written(new NodeClient.Response(200, 0, page)))
                .isInstanceOf(RegistryAnswer.Unknown.class);
        assertThat(HttpAnswers.written(new NodeClient.Response(200, 7, new byte[0])).held()).contains(7L);
    }

    @Test
    void replicas_that_differ_are_no_loss_of_the_quorum() {
        byte[] problem = "{\"type\":\"https://althing.io/problems/replicas-differ\"}".getBytes(StandardCharsets.UTF_8);
        assertThat(HttpAnswers.written(new NodeClient.Response(503, 0, problem)))
                .isInstanceOfSatisfying(RegistryAnswer.Rejected.class, no -> assertThat(no.passing()).isTrue());
    }
}
