package io.althing.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.local.ClusterHome;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Four voters of which eu-1 is down: the cluster can lose ap-1 or sa-1, but not both. */
class RemovalsAtOnceTest {
    private static final String REMOVE_AP = "DELETE /v1/cluster/members/ap-1";
    private static final String REMOVE_SA = "DELETE /v1/cluster/members/sa-1";

    private final FakeRegion us = new FakeRegion("us");
    private final FakeRegion eu = new FakeRegion("eu");
    private final FakeRegion ap = new FakeRegion("ap");
    private final FakeRegion sa = new FakeRegion("sa");
    private final List<FakeRegion> all = List.of(us, eu, ap, sa);
    private final ClusterHome home;

    RemovalsAtOnceTest(@TempDir Path town) throws IOException {
        home = new ClusterHome(town.resolve("endpoints.json"));
        run("cluster init " + town + " --cluster-id town --seed us-1.us@127.0.0.1:7700",
                line -> {});
        FakeRegion.endpoints(us).write(home.endpoints());
        voters(all);
        all.forEach(region -> region.answer("GET /v1/cluster", 200, "{\"node\": \"" + region.name + "-1\"}"));
        eu.answer("GET /v1/cluster", 502, "<html>");
        us.answer(REMOVE_AP, 200, "{}").answer(REMOVE_SA, 200, "{}");
    }

    @AfterEach
    void stop() {
        all.forEach(FakeRegion::close);
    }

    @Test
    void a_removal_that_met_another_counts_the_voters_again() {
        us.answerOnce(REMOVE_AP, 409, "{\"type\": \"problems/not-now\", \"rule\": \"membership-busy\"}");
        saLeavesAt(REMOVE_AP);

        assertThat(ask("region remove ap --reason over --timeout 1", line -> {})).contains("start or replace eu-1");
        assertThat(us.asked).map(FakeRegion.Asked::line).containsOnlyOnce(REMOVE_AP);
    }

    @ParameterizedTest
    @ValueSource(strings = {"cluster remove ap-1", "region remove ap --reason over --timeout 0"})
    void a_second_removal_counts_the_voters_that_the_first_has_left(String command) throws Exception {
        var firstCounts = new CountDownLatch(1);
        var secondIsSettled = new CountDownLatch(1);
        saLeavesAt(REMOVE_SA);
        eu.beforeAnswer = () -> {
            if (firstCounts.getCount() > 0) {
                firstCounts.countDown();
                secondIsSettled.await();
            }
        };
        var first = new FutureTask<>(() -> ask("cluster remove sa-1", line -> {}));
        new Thread(first).start();
        firstCounts.await();

        String said = ask(command, line -> secondIsSettled.countDown());
        secondIsSettled.countDown();

        assertThat(first.get()).contains("done");
        assertThat(us.asked).map(FakeRegion.Asked::line).contains(REMOVE_SA).doesNotContain(REMOVE_AP);
        assertThat(said).contains("waiting for another command", "no quorum");
    }

    @Test
    void a_directory_without_room_for_a_lock_does_not_stop_a_removal() throws IOException {
        Files.createDirectory(home.path().resolve("removal.lock"));

        assertThat(ask("cluster remove sa-1", line -> {})).contains("done");
    }

    @Test
    void a_region_stays_if_the_policy_needs_it_since_another_was_removed() {
        voters(List.of(us, eu, ap));
        eu.answer("GET /v1/cluster", 200, "{\"node\": \"eu-1\"}");
        us.answer("GET /v1/policies/global", 200, "{\"file\": \"f\"}").answer("GET /v1/blobs/f", 200, """
                apiVersion: althing.io/v1
                kind: GlobalPolicy
                metadata: {}
                spec: {waves: [[us, eu, ap, sa]], rollbackVote: {quorum: {votes: 3}}}
                """);

        String said = ask("region remove ap --reason over --timeout 0", line -> {});

        assertThat(us.asked).map(FakeRegion.Asked::line).doesNotContain(REMOVE_AP);
        assertThat(said).contains("without ap the global policy would be at fault");
    }

    private void saLeavesAt(String line) {
        us.beforeAnswer = () -> {
            if (wasAsked(us, line)) {
                voters(List.of(us, eu, ap));
            }
        };
    }

    private static boolean wasAsked(FakeRegion region, String line) {
        return region.asked.stream().anyMatch(asked -> asked.line().equals(line));
    }

    private void voters(List<FakeRegion> regions) {
        us.answer("GET /v1/regions", 200,
                "{\"items\": " + regions.stream().map(RemovalsAtOnceTest::record).toList() + "}");
        regions.forEach(region -> us.answer("GET /v1/regions/" + region.name, 200, record(region)));
    }

    private static String record(FakeRegion region) {
        return """
                {"region": "%s", "paused": true, "nodes": [{"node": "%s-1", "peer": "127.0.0.1:%d", "voter": true}]}"""
                .formatted(region.name, region.name, region.endpoint().api().getPort() - 1);
    }

    private String ask(String command, Consumer<String> reader) {
        return run(command + " --token secret --target " + home.endpoints(), reader);
    }

    private static String run(String command, Consumer<String> reader) {
        var said = new StringWriter();
        var out = new PrintWriter(said, true) {
            @Override
            public void println(String line) {
                super.println(line);
                reader.accept(line);
            }
        };
        Althing.commandLine(List.of(), command.split(" ")).setOut(out).setErr(out).execute(command.split(" "));
        return said.toString();
    }
}
