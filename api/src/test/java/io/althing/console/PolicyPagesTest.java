package io.althing.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.console.policy.PolicyCheck;
import io.althing.console.policy.PolicyLanguage.Reading;
import io.althing.console.policy.StoredPolicies;
import io.althing.registry.Papers;
import io.althing.registry.Town;
import io.althing.registry.command.Command;
import io.althing.registry.policy.GlobalPolicy;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.rules.policy.Policies;
import io.althing.registry.values.Actor;
import io.althing.registry.values.Blob;
import io.althing.registry.values.Region;
import io.althing.resource.TestRegion;
import io.althing.store.Consistency;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The history of policy sets and the editor, as docs/guides/console.md describes them. */
class PolicyPagesTest {
    private static final Blob TEXT = Blob.of("text".getBytes(StandardCharsets.UTF_8));

    @AutoClose
    private TestRegion region;

    @BeforeEach
    void agreeOnce(@TempDir Path data) {
        region = TestRegion.start(data);
        Moves.agreeOnPoliciesThatAskForApproval(region);
    }

    /** Returns the audit entry of the proposal. */
    private long agree(long set, GlobalPolicy.OnSilence silence) {
        long entry = region.propose(Town.ADMIN.actingFor("author-" + set), Papers.global(silence)).auditIndex()
                .orElseThrow();
        region.propose(Town.CONTROLLER, new Command.AssembleCandidate(set, 600_000));
        List.of(Town.AP, Town.EU).forEach(place -> region.propose(Town.agent(place), Papers.accept(place, set, set)));
        return entry;
    }

    private String page(String address) {
        return region.as(Town.OPERATOR).get(address).body();
    }

    private PolicyCheck check(Optional<Region> owner, Reading reading) {
        return region.store()
                .read(new Consistency.Local(),
                        state -> PolicyCheck.of(state, owner, TEXT, reading, new StoredPolicies()))
                .join().value();
    }

    @Test
    void the_history_names_who_proposed_each_change_even_if_it_was_proposed_again_later() {
        long first = agree(2, GlobalPolicy.OnSilence.ROLLBACK);
        agree(3, GlobalPolicy.OnSilence.KEEP);
        agree(4, GlobalPolicy.OnSilence.ROLLBACK);

        assertThat(page("/console/policies/history")).containsSubsequence(">Set 4</a>", "author-4", "<del>keep",
                "<ins>rollback", ">Set 3</a>", "author-3", ">Set 2</a>", "author-2", "/console/audit/" + first + "\"",
                ">Set 1</a>", "ap-south <small>no file in set 0", "Proposed by " + Town.agent(Town.AP).id());
        assertThat(page("/console/policies/compare?a=1&b=3")).containsSubsequence("onSilence", "<del>abstain",
                "<ins>keep").contains("may come from other proposals", "history?from=3")
                .doesNotContain("<h3>ap-south", "Proposed by");
        assertThat(page("/console/policies/compare?a=4&b=2")).contains("Its policies are those of set 4");
        assertThat(page("/console/policies/compare?a=1&b=5")).contains("to 4, the active one");
        assertThat(page("/console/policies/compare?b=0")).doesNotContain("Name two sets");
        assertThat(page("/console/policies/compare?a=0&b=3")).containsSubsequence("onSilence", "<ins>keep");
    }

    @Test
    void the_history_goes_on_to_the_first_set() {
        LongStream.rangeClosed(2, 11)
                .forEach(set -> agree(set,
                        set % 2 == 0 ? GlobalPolicy.OnSilence.KEEP : GlobalPolicy.OnSilence.ROLLBACK));

        assertThat(page("/console/policies/history")).contains(">Set 2</a>", "history?from=1\"")
                .doesNotContain(">Set 1</a>");
        assertThat(page("/console/policies/history?from=1")).contains(">Set 1</a>").doesNotContain("Older sets");
    }

    @Test
    void only_an_admin_proposes_and_only_the_global_policy() {
        assertThat(region.as(Town.ADMIN).get("/console/policies/edit").body()).contains("class=\"go\">Propose");
        assertThat(page("/console/policies/edit")).contains("needs the role admin", "disabled>Propose");
        assertThat(region.as(Town.ADMIN).get("/console/policies/edit?region=eu-west").body())
                .contains("Only the agent of eu-west can propose", ">Download<").doesNotContain(">Propose<");
    }

    @Test
    void a_global_policy_is_offered_for_proposal_only_if_it_fits_the_clusters_regions() {
        GlobalPolicy good = Papers.global(GlobalPolicy.OnSilence.KEEP).policy();
        assertThat(check(Optional.empty(), new Reading.ForAll(good)).proposal())
                .contains(new Command.ProposeGlobalPolicy(good, TEXT));

        PolicyCheck partial = check(Optional.empty(), new Reading.ForAll(Policies.builtInGlobal(List.of(Town.AP))));
        assertThat(partial.proposal()).isEmpty();
        assertThat(partial.faults().toString()).contains("eu-west");
    }

    @Test
    void a_region_that_does_not_exist_is_a_fault_of_its_line() {
        Blob text = Blob.of(
                "spec:\n  waves: # eu-wset\n  - [ap-south, eu-west]\n  - [eu-wset]".getBytes(StandardCharsets.UTF_8));
        var reading = new Reading.ForAll(Policies.builtInGlobal(List.of(Town.AP, Town.EU, new Region("eu-wset"))));

        assertThat(region.store()
                .read(new Consistency.Local(),
                        state -> PolicyCheck.of(state, Optional.empty(), text, reading, new StoredPolicies()))
                .join().value().faults())
                .anyMatch(fault -> fault.line() == 4 && fault.words().contains("eu-wset"));
    }

    @Test
    void a_region_that_no_wave_lists_is_a_fault_of_the_waves() {
        Blob text = Blob.of("spec:\n  waves:\n  - [ap-south]".getBytes(StandardCharsets.UTF_8));
        var reading = new Reading.ForAll(Policies.builtInGlobal(List.of(Town.AP)));

        assertThat(region.store()
                .read(new Consistency.Local(),
                        state -> PolicyCheck.of(state, Optional.empty(), text, reading, new StoredPolicies()))
                .join().value().faults())
                .anyMatch(fault -> fault.line() == 2 && fault.words().startsWith("spec.waves (eu-west): "));
    }

    @Test
    void a_regions_file_is_checked_against_the_other_files_and_must_be_its_own() {
        var waiting = new Reading.ForRegion(
                Papers.regionPolicy(Town.AP).with(new RegionPolicy.Gates(0, 70_000, List.of(),
                        Actor.Role.APPROVER, List.of(Town.EU), Optional.empty(), List.of())),
                List.of());

        assertThat(check(Optional.of(Town.AP), waiting).faults().toString()).contains("later wave");
        assertThat(check(Optional.of(Town.EU), waiting).faults().toString()).contains("metadata.region: eu-west");
    }

    @Test
    void the_history_names_everybody_who_proposed_the_file_for_one_set() {
        region.propose(Town.ADMIN.actingFor("first-author"), Papers.global(GlobalPolicy.OnSilence.KEEP));
        agree(2, GlobalPolicy.OnSilence.ROLLBACK);

        assertThat(page("/console/policies/history"))
                .containsSubsequence(">Set 2</a>", "author-2", "first-author", ">Set 1</a>")
                .containsOnlyOnce("It replaced proposals");
    }

    @Test
    void a_region_that_has_not_voted_is_named() {
        region.propose(Town.ADMIN, Papers.global(GlobalPolicy.OnSilence.KEEP));
        region.propose(Town.CONTROLLER, new Command.AssembleCandidate(2, 600_000));
        region.propose(Town.agent(Town.AP), Papers.accept(Town.AP, 2, 2));

        assertThat(page("/console/policies")).contains("eu-west</td><td>no vote")
                .doesNotContain("ap-south</td><td>no vote");
    }
}
