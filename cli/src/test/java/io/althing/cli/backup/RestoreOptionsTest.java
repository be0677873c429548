package io.althing.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.althing.backup.Restore;
import io.althing.registry.values.VersionId;
import io.althing.serving.route.FenceStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class RestoreOptionsTest {
    @Test
    void of_two_agents_of_a_region_the_one_that_has_seen_more_counts(@TempDir Path dir) throws IOException {
        Restore.Plan plan = plan(dir, "{\"digits\": {\"highestIndex\": 90, \"stable\": \"v1\"}}",
                "{\"digits\": {\"highestIndex\": 40, \"stable\": \"v2\"}}");
        assertThat(plan.fences().values().stream().flatMap(List::stream).map(FenceStore.Fence::highestIndex))
                .containsExactly(90L);
    }

    @Test
    void a_standby_that_cannot_load_the_rollback_target_hides_no_rollback(@TempDir Path dir) throws IOException {
        Restore.Plan plan = plan(dir, "{\"digits\": {\"highestIndex\": 90, \"stable\": \"v1\"}}",
                "{\"digits\": {\"highestIndex\": 90, \"stable\": \"v2\"}}");
        assertThat(stable(plan)).containsExactly("v1", "v2");
    }

    @Test
    void an_agent_that_serves_nothing_beside_one_that_serves_shows_no_stop(@TempDir Path dir) throws IOException {
        String serves = "{\"digits\": {\"highestIndex\": 90, \"stable\": \"v1\"}}";
        assertThat(stable(plan(dir, serves, serves, "{\"digits\": {\"highestIndex\": 90}}"))).containsExactly("v1");
        assertThat(stable(plan(dir, serves, "{\"digits\": {\"highestIndex\": 91}}"))).containsExactly("nothing");
    }

    private static List<String> stable(Restore.Plan plan) {
        return plan.fences().values().stream().flatMap(List::stream)
                .map(fence -> fence.stable().map(VersionId::value).orElse("nothing")).toList();
    }

    @Test
    void the_empty_file_of_a_failed_copy_is_not_taken_for_an_agent_without_rollbacks(@TempDir Path dir) {
        assertThatThrownBy(() -> plan(dir, "")).hasMessageContaining("copy it again");
    }

    @Test
    void nobody_is_advised_to_remove_fences_whose_copy_broke_off(@TempDir Path dir) {
        assertThatThrownBy(() -> plan(dir, "{\"digits\": {\"highestIndex\": 9"))
                .hasMessageContainingAll("--fences", "copy it again").hasMessageNotContaining("remove");
    }

    @Test
    void the_second_of_two_agents_in_one_file_is_not_passed_over(@TempDir Path dir) {
        assertThatThrownBy(() -> plan(dir, """
                {"digits": {"highestIndex": 40, "stable": "v2"}}
                {"digits": {"highestIndex": 90, "stable": "v1"}}
                """)).hasMessageContaining("--fences for each agent");
    }

    private static Restore.Plan plan(Path dir, String... fences) throws IOException {
        List<String> words = new ArrayList<>(List.of("--into=" + dir.resolve("new"), "--new-secrets", "--reason=fire",
                "--seed=eu-2.eu-west@127.0.0.1:7700"));
        for (String text : fences) {
            words.add("--fences=eu-west=" + Files.writeString(dir.resolve("fences-" + words.size()), text));
        }
        return CommandLine.populateCommand(new RestoreOptions(), words.toArray(String[]::new)).plan();
    }

    @Test
    void seeds_that_share_ports_are_refused_before_the_backup_is_read(@TempDir Path dir) {
        RestoreOptions options = CommandLine.populateCommand(new RestoreOptions(), "--into=" + dir.resolve("new"),
                "--new-secrets", "--reason=fire", "--seed=eu-2.eu@127.0.0.1:7700", "--seed=us-2.us@127.0.0.1:7701");
        assertThatThrownBy(options::plan).hasMessageContaining("four ports in a row");
    }
}
