package io.althing.telemetry.prometheus;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.Collection;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PrometheusAnswerTest {
    private static Collection<Double> counted(String... series) throws IOException {
        return read(series).values();
    }

    private static Map<JsonNode, Double> read(String... series) throws IOException {
        String answer = Stream.of(series).map(labels -> "{'metric':{" + labels + "},'value':[1,'250']}")
                .collect(Collectors.joining(",", "{'data':{'resultType':'vector','result':[", "]}}"));
        return PrometheusAnswer.counters(new ObjectMapper().readTree(answer.replace('\'', '"')));
    }

    @Test
    void an_agent_that_two_jobs_scrape_counts_once() throws IOException {
        assertThat(counted("'althing_region':'eu','instance':'a:7703','job':'pods','pod':'eu-1'",
                "'althing_region':'eu','instance':'a:7703','job':'althing','service':'agent'")).containsExactly(250.0);
    }

    @Test
    void a_targets_label_does_not_hide_the_version_that_an_agent_names() throws IOException {
        assertThat(version("'althing_region':'eu','version':'blue','exported_version':'v3'")).isEqualTo("v3");
        assertThat(version("'version':'v3','exported_version':'1.4.0'")).as("of another service").isEqualTo("v3");
    }

    private static String version(String labels) throws IOException {
        return read(labels).keySet().iterator().next().path("version").asText();
    }

    @Test
    void other_agents_and_other_services_of_one_machine_all_count() throws IOException {
        assertThat(counted("'althing_region':'eu','instance':'a:7703','job':'pods'",
                "'althing_region':'eu','instance':'b:7703','job':'althing'")).hasSize(2);
        assertThat(counted("'instance':'a','job':'web'", "'instance':'a','job':'app'")).hasSize(2);
    }
}
