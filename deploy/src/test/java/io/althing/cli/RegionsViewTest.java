package io.althing.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator;
import org.junit.jupiter.api.Test;

@DisplayNameGeneration(DisplayNameGenerator.ReplaceUnderscores.class)
class RegionsViewTest {
    private static String member(String name, boolean silent) {
        return """
                {"report": {"name": "%s", "journal": "j", "serves": [], "doubts": [], "rolledBack": [], "unused": false},
                 "call": 1, "revision": 7, "at": "2026-01-01T00:00:00.000Z", "silent": %s}"""
                .formatted(name, silent);
    }

    @Test
    void a_silent_agent_is_named_although_its_region_confirms_without_it() throws IOException {
        String regions = """
                {"items": [{"region": "ap-south", "serving": []},
                  {"region": "eu-west", "serving": [{"model": "digits", "stable": "v1", "index": 9, "actual": {"index": 9}}],
                   "agents": {"region": "eu-west", "term": 1, "members": [%s, %s]}}]}"""
                .formatted(member("eu-1", false), member("eu-2", true));
        var out = new StringWriter();

        Views.regions(new ObjectMapper().readTree(regions), new PrintWriter(out));

        assertThat(out.toString()).contains("agent eu-2 of eu-west is silent, and may still serve",
                "althing region forget-agent eu-west eu-2").doesNotContain("eu-1");
    }
}
