package io.althing.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.client.Endpoints;
import io.althing.node.KeyFiles;
import io.althing.node.TrustChange;
import io.althing.registry.Region;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayNameGeneration(DisplayNameGenerator.ReplaceUnderscores.class)
class MembersTest {
    private static String record(FakeRegion region) {
        return """
                {"region": "%s", "nodes": [{"node": "%s-1", "peer": "127.0.0.1:%d", "voter": true}]}"""
                .formatted(region.name, region.name, region.endpoint().api().getPort() - 1);
    }

    @Test
    void a_dead_voter_whose_proxy_answers_does_not_count_for_the_quorum(@TempDir Path town) throws IOException {
        try (var us = new FakeRegion("us"); var eu = new FakeRegion("eu"); var ap = new FakeRegion("ap")) {
            List<FakeRegion> all = List.of(us, eu, ap);
            us.answer("GET /v1/regions", 200, "{\"items\": " + all.stream().map(MembersTest::record).toList() + "}");
            for (FakeRegion region : all) {
                us.answer("GET /v1/regions/" + region.name, 200, record(region));
                region.answer("GET /v1/cluster", 200, "{\"node\": \"" + region.name + "-1\"}");
            }
            ap.answer("GET /v1/cluster", 502, "<html>");
            Files.createDirectory(town.resolve("machines"));
            new Endpoints("town", List.of(us.endpoint()), Optional.empty(), Optional.empty())
                    .write(town.resolve("endpoints.json"));
            var said = new StringWriter();

            Althing.commandLine(List.of(), "cluster").setErr(new PrintWriter(said)).execute("cluster", "remove", "eu-1",
                    "--token", "secret", "--target", town.resolve("endpoints.json").toString());

            assertThat(said.toString()).contains("start or replace ap-1");
            assertThat(us.asked).noneMatch(asked -> asked.line().startsWith("DELETE"));
        }
    }

    @Test
    void who_gives_up_a_region_before_its_trust_policy_was_copied_is_asked_for_that_version_too(@TempDir Path town)
            throws Exception {
        try (var us = new FakeRegion("us")) {
            run("cluster init " + town + " --cluster-id town --seed us-1.us@127.0.0.1:7700");
            new TrustChange(town).write(new TrustChange.Step.Add(new Region("typo"), Optional.empty()));
            KeyFiles.create(town.resolve("keys/typo.key"));
            us.answer("GET /v1/regions", 200, "{\"items\": [" + record(us) + "]}");

            assertThat(ask(town, us, "region remove typo --reason mistyped --timeout 0"))
                    .contains("copy all files of " + town.resolve("trust") + " into trust/ on us-1");
        }
    }

    private static String run(String command) {
        var said = new StringWriter();
        var out = new PrintWriter(said, true);
        Althing.commandLine(List.of(), command.split(" ")).setOut(out).setErr(out).execute(command.split(" "));
        return said.toString();
    }

    private static String ask(Path town, FakeRegion listed, String command) throws IOException {
        Path file = town.resolve("endpoints.json");
        new Endpoints("town", List.of(listed.endpoint()), Optional.empty(), Optional.empty()).write(file);
        return run(command + " --token secret --target " + file);
    }
}
