package io.althing.cli.view;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.althing.answer.RegionStatus;
import io.althing.cli.Althing;
import io.althing.cli.FakeRegion;
import io.althing.cli.WholeAnswers;
import io.althing.client.Answers;
import io.althing.client.Endpoints;
import io.althing.client.Tokens;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RegionsViewTest {
    private static String member(String name, boolean silent) {
        return """
                {"report": {"name": "%s", "journal": "j", "serves": [], "doubts": [], "rolledBack": [], "unused": false},
                 "call": 1, "revision": 7, "at": "2026-01-01T00:00:00.000Z", "silent": %s}"""
                .formatted(name, silent);
    }

    private static String regions() {
        return """
                {"items": [{"region": "ap-south", "serving": []},
                  {"region": "eu-west", "serving": [{"model": "digits", "stable": "v1", "index": 9, "actual": {"index": 9}}],
                   "agents": {"region": "eu-west", "term": 1, "members": [%s, %s]}}]}"""
                .formatted(member("eu-1", false), member("eu-2", true));
    }

    @Test
    void a_silent_agent_is_named_although_its_region_confirms_without_it() throws IOException {
        var out = new StringWriter();

        Views.regions(
                Answers.items(RegionStatus.class,
                        new ObjectMapper().readTree(WholeAnswers.to("GET /v1/regions", regions()))),
                new PrintWriter(out));

        assertThat(out.toString()).contains("agent eu-2 of eu-west is silent, and may still serve",
                "althing region forget-agent eu-west eu-2").doesNotContain("eu-1");
    }

    @Test
    void a_rollback_names_it_too(@TempDir Path directory) throws IOException {
        var out = new StringWriter();
        Path endpoints = directory.resolve("endpoints.json");
        try (var region = new FakeRegion("eu-west")) {
            new Endpoints("test", List.of(region.endpoint()), Optional.empty(), Optional.empty()).write(endpoints);
            new Tokens(Map.of("operator", "secret")).write(directory.resolve("tokens.json"));
            region.answer("POST /v1/models/digits/rollback", 200, "{\"version\": \"v2\", \"regions\": [\"eu-west\"]}");
            region.answer("GET /v1/models/digits/serving", 200,
                    "{\"items\": [{\"region\": \"eu-west\", \"stable\": \"v1\", \"confirmed\": true}]}");
            region.answer("GET /v1/regions?consistency=local", 200, regions());
            String[] args = {"rollback", "digits", "--reason", "harm", "--target", endpoints.toString()};

            assertThat(Althing.commandLine(List.of(), args).setOut(new PrintWriter(out, true)).execute(args)).isZero();
        }

        assertThat(out.toString()).contains("serving v1 now: eu-west", "agent eu-2 of eu-west is silent");
    }
}
