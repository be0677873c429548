package io.althing.console.policy;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.console.OverviewSetUp;
import io.althing.page.Page;
import io.althing.registry.Papers;
import io.althing.registry.Table;
import io.althing.registry.Town;
import io.althing.registry.command.Command;
import io.althing.registry.policy.GlobalPolicy;
import io.althing.registry.policy.PolicySet;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.values.Actor;
import io.althing.registry.values.Blob;
import io.althing.registry.values.Region;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The overview tells of a policy file that does not count, for as long as it is the region's file. */
class RefusedPoliciesTest extends OverviewSetUp {
    @Test
    void a_rejected_file_needs_a_person_until_the_former_one_is_saved_again() {
        town.proposes(Papers.regionPolicy(Town.AP, RegionPolicy.Strategy.ALL_AT_ONCE));
        town.does(Town.CONTROLLER, new Command.AssembleCandidate(2, 600_000));
        for (Region region : List.of(Town.EU, Town.US)) {
            town.does(Town.agent(region), new Command.VoteOnCandidate(2, 2, region, false,
                    List.of(new PolicySet.Objection(Town.AP, "strategy", "allAtOnce", "forbidden")),
                    Town.signed(region)));
        }
        assertThat(needs()).contains("the regions do not agree on their policies");
        assertThat(PoliciesPage.of(town.state(), new StoredPolicies(), layout).candidate()).isPresent();

        town.proposes(Papers.regionPolicy(Town.AP));

        assertThat(needs()).isEmpty();
        town.proposes(Papers.regionPolicy(Town.EU, RegionPolicy.Strategy.ALL_AT_ONCE));
        assertThat(PoliciesPage.of(town.state(), new StoredPolicies(), layout).candidate()).isEmpty();
    }

    @Test
    void a_proposal_that_is_taken_back_is_shown_while_the_regions_vote_on_it() {
        town.proposes(Papers.regionPolicy(Town.AP, RegionPolicy.Strategy.ALL_AT_ONCE));
        town.does(Town.CONTROLLER, new Command.AssembleCandidate(2, 600_000));
        assertThat(Page.of("console/policies.jte", PoliciesPage.of(town.state(), new StoredPolicies(), layout)))
                .doesNotContain("another file");

        town.proposes(Papers.regionPolicy(Town.AP));

        assertThat(Page.of("console/policies.jte", PoliciesPage.of(town.state(), new StoredPolicies(), layout)))
                .contains("set 2 is about another file", "<ins>all-at-once</ins>");
    }

    @Test
    void a_set_that_changes_only_the_file_of_all_regions_has_no_empty_list_of_regions() {
        town.doesAt(Town.ADMIN, town.state().all(Table.GLOBAL_POLICIES, "").getFirst().revision(),
                Papers.global(GlobalPolicy.OnSilence.ROLLBACK));
        town.does(Town.CONTROLLER, new Command.AssembleCandidate(2, 600_000));

        assertThat(Page.of("console/policies.jte", PoliciesPage.of(town.state(), new StoredPolicies(), layout)))
                .contains("Set 2")
                .doesNotContain("Changes the files of");
    }

    @Test
    void the_values_that_count_are_shown_whatever_text_came_with_them() {
        town.proposes(Papers.regionPolicy(Town.AP, RegionPolicy.Strategy.ALL_AT_ONCE));

        PoliciesPage page = PoliciesPage.of(town.state(), new StoredPolicies(), layout);
        PoliciesPage.File file = page.files().stream().filter(each -> each.of().equals("ap-south")).findFirst()
                .orElseThrow();
        assertThat(file.fields().lines()).contains("region: ap-south", "strategy: all-at-once");
        assertThat(Page.of("console/policies.jte", page)).contains("strategy: all-at-once");
    }

    @Test
    void a_file_that_powershell_saved_is_shown_as_its_text() {
        town.doesAt(Town.ADMIN, town.state().all(Table.GLOBAL_POLICIES, "").getFirst().revision(),
                new Command.ProposeGlobalPolicy(Papers.global().policy(),
                        Blob.of("\uFEFF# für alle".getBytes(StandardCharsets.UTF_16LE))));

        assertThat(PoliciesPage.of(town.state(), new StoredPolicies(), layout).files().getFirst().text())
                .isEqualTo("# für alle");
    }

    @Test
    void a_file_that_does_not_fit_the_others_is_named_with_its_fault() {
        town.proposes(Papers.regionPolicy(Town.AP).with(new RegionPolicy.Gates(0, 70_000, List.of(),
                Actor.Role.APPROVER, List.of(Town.EU), Optional.empty(), List.of())));
        town.does(Town.CONTROLLER, new Command.AssembleCandidate(2, 600_000));

        assertThat(needs()).singleElement().asString().startsWith("the policy file of ap-south does not count: ")
                .contains("requires eu-west");
    }
}
