package io.althing.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.command.Command;
import io.althing.registry.command.Outcome;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.values.Blob;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A copy that stalls, or that a full disk cuts, leaves a file that reads like a whole one. */
class HalfPolicyFileTest {
    private static final String ALL = "spec:\n  gates: {approvals: {count: 0}}\n";
    private static final String RISKY = "---\nspec:\n  selector: {models: [credit]}\n";
    private static final String TWO = "  profile: high-stakes\n";

    private final Town town = Town.withModel();

    HalfPolicyFileTest() {
        assertThat(takes(ALL + RISKY + TWO, file(0, 2))).isTrue();
    }

    private static RegionPolicy approvals(int count) {
        return Papers.regionPolicy(Town.AP).with(new RegionPolicy.Gates(count, 86_400_000, List.of()));
    }

    private static RegionPolicy file(int forAll, int forCredit) {
        return file(forAll, forCredit, "credit");
    }

    private static RegionPolicy file(int forAll, int forCredit, String model) {
        RegionPolicy p = approvals(forCredit);
        return approvals(forAll).with(List.of(new RegionPolicy(p.region(), p.owner(), p.strategy(), p.steps(),
                p.analysis(), p.gates(), p.rollback(), p.partition(), p.accepts(), Optional.empty(), List.of(),
                Optional.empty(), Optional.empty(), List.of(),
                new RegionPolicy.Selector(List.of(model), List.of()), List.of())));
    }

    private boolean takes(String text, RegionPolicy policy) {
        long revision = town.state().get(Table.REGION_POLICIES, Town.AP.value()).map(RegionPolicyFile::revision)
                .orElse(0L);
        return town.asks(Town.agent(Town.AP), Optional.empty(), new Command.ProposeRegionPolicy(policy,
                Blob.of(text.getBytes(StandardCharsets.UTF_8)), revision,
                Town.signed(Town.AP))) instanceof Outcome.Accepted;
    }

    @Test
    void no_beginning_of_a_file_lowers_approvals_even_if_it_was_edited() {
        assertThat(takes(ALL, approvals(0))).isFalse();
        assertThat(takes("# edited\n" + ALL + "---\n", approvals(0))).isFalse();
        assertThat(takes(ALL + RISKY, file(0, 1))).isFalse();
        assertThat(takes(ALL + RISKY + "  # profile: high-stakes\n", file(0, 1))).isFalse();
    }

    @Test
    void fewer_approvals_that_are_written_down_count() {
        assertThat(takes(ALL + RISKY + "  profile: standard\n", file(0, 1))).isTrue();
        assertThat(takes(ALL + RISKY + "  gates: {approvals: {count: 0}}\n", file(0, 0))).isTrue();
    }

    @Test
    void a_selector_may_name_other_models_but_not_break_off() {
        assertThat(takes(ALL + "---\nspec:\n" + TWO + "  selector:\n    models:\n      - cre", file(0, 2, "cre")))
                .isFalse();
        assertThat(takes(ALL + RISKY.replace("credit", "loans") + TWO, file(0, 2, "loans"))).isTrue();
    }

    @Test
    void a_file_with_the_end_marker_is_whole() {
        assertThat(takes(ALL + "...\r\n", approvals(0))).isTrue();
    }

    @Test
    void a_shorter_file_that_lowers_nothing_needs_no_marker() {
        assertThat(takes("spec:\n  profile: high-stakes\n", approvals(2))).isTrue();
    }
}
