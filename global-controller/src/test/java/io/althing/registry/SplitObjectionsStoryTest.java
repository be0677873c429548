package io.althing.registry;

import static io.althing.registry.Town.AP;
import static io.althing.registry.Town.EU;
import static io.althing.registry.Town.US;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.command.Command;
import io.althing.registry.command.Event;
import io.althing.registry.policy.PolicySet;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.rules.policy.Policies;
import io.althing.registry.values.Region;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Two files change together, and their candidate falls before a majority has objected to either. */
class SplitObjectionsStoryTest {
    private Town town = Town.serving();

    @Test
    void a_file_that_a_majority_accepts_is_agreed_although_the_other_one_is_rejected() {
        secondRoundRejectsAsia();
        assertThat(assembled()).containsExactly(EU);
        accepts(EU);
        accepts(US);

        assertThat(Policies.region(town.state(), 2, EU).gates().approvals()).isEqualTo(2);
    }

    @Test
    void the_voting_ends_once_a_majority_has_rejected_each_file() {
        secondRoundRejectsAsia();
        assertThat(assembled()).containsExactly(EU);
        objects(AP, EU);
        objects(US, EU);

        assertThat(assembled()).isEmpty();
    }

    @Test
    void files_that_fit_only_together_are_not_voted_on_without_end() {
        town = Town.serving(p -> p.region().equals(US) ? requiring(US, AP) : p, g -> g);
        town.proposes(requiring(AP, US));
        town.proposes(Papers.regionPolicy(US));
        assertThat(assembled()).containsExactly(AP, US);
        objects(AP, US);
        objects(US, AP);

        assertThat(assembled()).isEmpty();
    }

    private void secondRoundRejectsAsia() {
        town.proposes(Papers.approvedBy(0, Papers.regionPolicy(AP)));
        town.proposes(Papers.approvedBy(2, Papers.regionPolicy(EU)));
        assertThat(assembled()).containsExactly(AP, EU);
        objects(AP, EU);
        objects(EU, AP);
        assertThat(assembled()).containsExactly(AP);
        objects(EU, AP);
        objects(US, AP);
    }

    private static RegionPolicy requiring(Region region, Region first) {
        return Papers.regionPolicy(region).with(new RegionPolicy.Gates(1, 60_000, List.of(first)));
    }

    /** The regions whose files the next candidate changes; none without a candidate. */
    private List<Region> assembled() {
        town.asks(Town.CONTROLLER, Optional.empty(), new Command.AssembleCandidate(2, 600_000));
        return town.last().stream().filter(Event.CandidateAssembled.class::isInstance)
                .flatMap(event -> ((Event.CandidateAssembled) event).changed().stream()).toList();
    }

    private void accepts(Region region) {
        town.does(Town.agent(region), Papers.accept(region, 2, attempt()));
    }

    private void objects(Region region, Region whose) {
        town.does(Town.agent(region), new Command.VoteOnCandidate(2, attempt(), region, false,
                List.of(new PolicySet.Objection(whose, "field", "value", "bound")), Town.signed(region)));
    }

    private long attempt() {
        return town.state().get(Table.POLICY_STATE, Table.ONLY).orElseThrow().attempts();
    }
}
