package io.althing.chaos.script;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.althing.chaos.cluster.Waiting;
import io.althing.chaos.fault.Faults;
import io.althing.chaos.history.History;
import io.althing.chaos.history.RolloutLine;
import io.althing.client.ApiClient;
import io.althing.client.UserError;
import io.althing.policy.PolicyFile;
import io.althing.registry.rules.policy.ActivePolicies;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TargetFitTest {
    @TempDir
    private Path directory;

    @BeforeEach
    void writeTheToken() throws IOException {
        Files.writeString(directory.resolve("admin.token"), "secret\n");
    }

    private Path config(String more) throws IOException {
        return Files.writeString(directory.resolve("cluster.yaml"), """
                nodes:
                  eu-west-1: {region: eu-west, api: "http://127.0.0.1:1"}
                tokenFile: admin.token
                """ + more);
    }

    private void run(Path file, DrillScript script, boolean dangerous) throws IOException, InterruptedException {
        TargetRun.run(file, script, dangerous, new Runner(directory, directory, 1, "any", line -> {}));
    }

    private static DrillScript drill(String fault) throws IOException {
        return DrillScript.parse("d", "d.yaml", """
                question: Does this belong on somebody's own cluster?
                duration: 10s
                timeline:
                  - {at: 1s, for: 2s, fault: %s}
                """.formatted(fault));
    }

    @Test
    void what_hurts_is_refused_unless_it_is_asked_for() throws IOException {
        Path file = config("");
        assertThatThrownBy(() -> run(file, drill("kill-leader"), false)).isInstanceOf(UserError.class)
                .hasMessageContaining("kill-leader").hasMessageContaining("--dangerous");
    }

    @Test
    void what_needs_the_drills_own_nodes_is_refused_always() throws IOException {
        Path file = config("");
        assertThatThrownBy(() -> run(file, drill("bit-rot"), true)).isInstanceOf(UserError.class)
                .hasMessageContaining("bit-rot").hasMessageContaining("itself started");
    }

    @Test
    void a_single_node_has_no_link_to_cut_and_no_follower() throws IOException {
        Path file = config("");
        for (String fault : List.of("isolate-leader", "kill-follower")) {
            assertThatThrownBy(() -> run(file, drill(fault), true))
                    .hasMessageContaining(fault + ": it needs two nodes");
        }
    }

    @Test
    void two_nodes_have_no_halves_and_no_bridge() throws IOException {
        Path file = config("");
        Files.writeString(file,
                Files.readString(file).replace("nodes:", "nodes:\n  b: {region: us-east, api: 'http://127.0.0.1:1'}"));
        for (String fault : List.of("halves", "bridge")) {
            assertThatThrownBy(() -> run(file, drill(fault), true))
                    .hasMessageContaining(fault + ": it needs three nodes");
        }
    }

    @Test
    void a_malformed_model_or_address_is_named_with_its_file() throws IOException {
        for (String slip : List.of("model: My Drill", "agents: {eu: {gateway: 'http://[::1:1'}}")) {
            assertThatThrownBy(() -> TargetConfig.read(config(slip))).isInstanceOf(UserError.class)
                    .hasMessageContaining("cluster.yaml: '");
        }
    }

    @Test
    void a_leader_is_not_awaited_for_minutes_while_a_fault_is_in_place() throws IOException {
        var arena = new TargetArena(
                TargetConfig.read(config("electionTimeout: 1s\ncommands: {pause: 'true', resume: 'true'}")),
                new ApiClient(List.of(), Optional.empty()), 0);
        arena.pause("a", true);
        assertThat(arena.quorumPatience()).hasSeconds(15);
        arena.pause("a", false);
        assertThat(arena.quorumPatience()).hasMinutes(3);
    }

    @Test
    void a_drill_that_is_stopped_has_no_node_to_write_to() throws IOException {
        var arena = new TargetArena(TargetConfig.read(config("")), new ApiClient(List.of(), Optional.empty()), 0);
        assertThat(DrillRun.targets(arena)).hasSize(1);
        assertThat(arena.undo()).isEmpty();
        assertThat(DrillRun.targets(arena)).isEmpty();
    }

    @Test
    void a_cluster_that_is_not_well_is_left_alone() throws IOException {
        Path file = config("");
        assertThatThrownBy(() -> run(file, drill("leadership-storm"), false))
                .isInstanceOf(UserError.class).hasMessageContaining("eu-west-1 does not answer");
    }

    @Test
    void a_command_nobody_knows_is_named_with_those_there_are() throws IOException {
        Path file = config("commands: {explode: 'true'}\n");
        assertThatThrownBy(() -> run(file, drill("leadership-storm"), false))
                .isInstanceOf(UserError.class).hasMessageContaining("explode").hasMessageContaining("kill");
    }

    @Test
    void a_command_that_is_no_line_of_text_is_refused() {
        for (String slip : List.of("[ssh, '{node}', heal]", "{node}", "''", "null")) {
            assertThatThrownBy(() -> TargetConfig.read(config("commands: {heal: " + slip + "}")))
                    .isInstanceOf(UserError.class).hasMessageContaining("the command 'heal' must be");
        }
    }

    @Test
    void only_a_cut_is_told_the_ends_of_a_link() throws IOException {
        assertThatThrownBy(() -> TargetConfig.read(config("commands: {heal: 'ssh {to} undrop {from}'}")))
                .isInstanceOf(UserError.class).hasMessageContainingAll("'heal'", "{node}");
        assertThat(TargetConfig.read(config("commands: {cut: 'drop {from} {to}', heal: 'undrop {node} ${from}'}"))
                .commands()).hasSize(2);
    }

    @Test
    void a_shell_variable_that_would_be_taken_for_a_node_is_refused() {
        for (String command : List.of("heal: 'node={node}; undrop ${node}'", "cut: 'drop ${from} {to}'")) {
            assertThatThrownBy(() -> TargetConfig.read(config("commands: {" + command + "}")))
                    .isInstanceOf(UserError.class).hasMessageContaining("shell variable");
        }
    }

    @Test
    void a_misspelt_field_is_refused() {
        assertThatThrownBy(() -> TargetConfig.read(config("modle: another-drill"))).isInstanceOf(UserError.class)
                .hasMessageContainingAll("'modle'", "model");
    }

    @Test
    void everything_that_is_missing_is_named_at_once() throws IOException {
        DrillScript script = DrillScript.read(Path.of("drills/bad-version-while-a-region-is-cut.yaml"));
        assertThatThrownBy(() -> run(config(""), script, false)).hasMessageContainingAll("--dangerous", "'cut'",
                "'heal'", "approverTokenFile", "operationsTokenFile", "does not answer");
    }

    @Test
    void every_fault_that_can_hurt_a_target_names_its_commands() {
        assertThat(Faults.all()).filteredOn(fault -> fault.needs().isEmpty() && !Faults.gentle(fault))
                .noneMatch(fault -> TargetFit.commands(fault).isEmpty());
    }

    @Test
    void what_is_not_healed_is_undone_at_the_end_even_if_a_command_fails() throws IOException {
        Path done = directory.resolve("done");
        var arena = new TargetArena(TargetConfig.read(config(
                "commands: {kill: 'false', start: 'false', pause: 'true', resume: 'echo {node} >> \"" + done + "\"'}")),
                new ApiClient(List.of(), Optional.empty()), 0);
        arena.pause("b", true);
        arena.pause("c", true);
        assertThatThrownBy(() -> arena.kill(List.of("a"))).isInstanceOf(IOException.class);
        assertThatThrownBy(() -> arena.pause("d", true)).hasMessageContaining("earlier fault failed");
        arena.pause("b", false);
        assertThat(arena.undo()).singleElement().asString().startsWith("start a by hand");
        assertThat(done).hasContent("b\nc");
        assertThatThrownBy(() -> arena.pause("b", true)).hasMessageContaining("stopped");
    }

    @Test
    void a_command_that_hangs_is_ended_and_fails() throws IOException {
        var arena = new TargetArena(TargetConfig.read(config("commands: {pause: 'tail -f /dev/null'}")),
                new ApiClient(List.of(), Optional.empty()), 0, Duration.ZERO);
        assertThatThrownBy(() -> arena.pause("a", true)).isInstanceOf(IOException.class)
                .hasMessageContaining("did not end");
    }

    @Test
    void neither_ctrl_c_nor_a_hang_up_breaks_a_command_off() throws IOException {
        var arena = new TargetArena(
                TargetConfig.read(config("commands: {pause: 'kill -INT $$', resume: 'kill -HUP $$'}")),
                new ApiClient(List.of(), Optional.empty()), 0);
        arena.pause("a", true);
        assertThat(arena.undo()).isEmpty();
    }

    @Test
    void a_stop_during_a_command_spares_the_other_victims() throws Exception {
        Path killed = directory.resolve("killed");
        Path end = directory.resolve("end");
        var arena = new TargetArena(TargetConfig.read(config("""
                commands: {start: 'true', kill: 'echo {node} >> "%s"; until [ -e "%s" ]; do :; done'}
                """.formatted(killed, end))), new ApiClient(List.of(), Optional.empty()), 0);
        var fault = CompletableFuture.runAsync(() -> assertThatThrownBy(() -> arena.kill(List.of("a", "b")))
                .hasMessageContaining("stopped"), task -> new Thread(task).start());
        var cleanUp = new Thread(arena::undo);
        try {
            Waiting.until("the first command runs", Duration.ofMinutes(1), () -> Files.exists(killed));
            cleanUp.start();
            Waiting.until("the clean-up waits", Duration.ofMinutes(1),
                    () -> cleanUp.getState() == Thread.State.BLOCKED);
            assertThat(arena.stopped()).isTrue();
        } finally {
            Files.createFile(end);
            cleanUp.join();
        }
        fault.join();
        assertThat(killed).hasContent("a");
    }

    @Test
    void a_command_may_leave_a_process_running() throws IOException {
        Path pid = directory.resolve("pid");
        var arena = new TargetArena(
                TargetConfig.read(config("commands: {start: 'tail -f /dev/null & echo $! > \"" + pid + "\"'}")),
                new ApiClient(List.of(), Optional.empty()), 0);
        arena.startNode("a");
        assertThat(ProcessHandle.of(Long.parseLong(Files.readString(pid).strip())).map(ProcessHandle::destroy))
                .contains(true);
    }

    private static List<String> obstacles(String file) throws IOException {
        var region = (PolicyFile.Result.ForRegion) PolicyFile.read("eu.yaml", file.getBytes(StandardCharsets.UTF_8));
        var global = (PolicyFile.Result.ForAll) PolicyFile.read(Path.of("../deploy/policies/global.yaml"));
        return new TargetPolicies(new ActivePolicies(1, global.policy(), List.of(region.policy())), "althing-drill")
                .obstacles(DrillScript.read(Path.of("drills/routine.yaml")).load().rollouts().orElseThrow());
    }

    @Test
    void a_slow_policy_is_named_with_a_snippet_that_makes_it_fit() throws IOException {
        String standard = "{apiVersion: althing.io/v1, kind: RegionPolicy, metadata: {region: eu-west}, spec: {profile: standard}}\n";
        String told = String.join("\n", obstacles(standard));
        assertThat(told).contains("eu-west's policy for althing-drill is too slow");
        assertThat(obstacles(standard + told.substring(told.indexOf("---")).replace("REGION", "eu-west"))).isEmpty();
    }

    private static List<String> obstaclesOfAccuracy(String fields) throws IOException {
        return obstacles("""
                {apiVersion: althing.io/v1, kind: RegionPolicy, metadata: {region: eu-west}, spec: {
                 strategy: {canary: {steps: [{setWeight: 25}, {pause: {duration: 2s}}, {setWeight: 100}]}},
                 rollback: {recovery: {window: 2s}},
                 analysis: {interval: 1s, minSampleSize: 20, maxDuration: 5h, metrics: [
                  {name: error_rate, kind: rate, bad: increase}, {name: accuracy, kind: rate, bad: decrease, %s}]}}}
                """.formatted(fields));
    }

    @Test
    void a_policy_that_judges_no_label_in_time_is_named() throws IOException {
        assertThat(obstaclesOfAccuracy("labelWindow: 2s")).isEmpty();
        assertThat(obstaclesOfAccuracy("labelWindow: 1h")).anyMatch(why -> why.contains("at least 3600 s"));
        assertThat(obstaclesOfAccuracy("labelWindow: 2s, dryRun: true"))
                .anyMatch(why -> why.contains("does not judge accuracy"));
    }

    @Test
    void votes_are_recounted_only_if_each_region_has_one_and_silence_has_none() {
        assertThat(List.of("votes: {eu-west: 1}", "votes: {eu-west: 2}", "onSilence: rollback")).map(rules -> {
            var global = (PolicyFile.Result.ForAll) PolicyFile.read("global.yaml", """
                    {apiVersion: althing.io/v1, kind: GlobalPolicy, metadata: {owner: platform},
                     spec: {waves: [[eu-west]], rollbackVote: {%s}}}
                    """.formatted(rules).getBytes(StandardCharsets.UTF_8));
            return new TargetPolicies(new ActivePolicies(1, global.policy(), List.of()), "m").unseen().size();
        }).containsExactly(0, 1, 1);
    }

    @Test
    void a_run_in_which_no_canary_got_traffic_is_no_pass() throws IOException {
        DrillScript routine = DrillScript.read(Path.of("drills/routine.yaml"));
        assertThat(List.of("", "v2")).map(canary -> TargetRun
                .canaries(routine, new History(List.of(new RolloutLine.Gateway("eu", 0, 0, "v1", canary, 0)))).passes())
                .containsExactly(false, true);
    }

    @Test
    void a_node_without_an_address_is_named() throws IOException {
        Path file = Files.writeString(directory.resolve("cluster.yaml"),
                "nodes:\n  a: {region: eu-west}\ntokenFile: admin.token\n");
        assertThatThrownBy(() -> run(file, drill("leadership-storm"), false))
                .isInstanceOf(UserError.class).hasMessageContaining("a.api");
    }
}
