package io.althing.registry.rules;

import static io.althing.registry.Town.AP;
import static io.althing.registry.Town.DIGITS;
import static io.althing.registry.Town.EU;
import static io.althing.registry.Town.V1;
import static io.althing.registry.Town.V2;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.althing.registry.Cause;
import io.althing.registry.Standing;
import io.althing.registry.Town;
import io.althing.registry.region.Applied;
import io.althing.registry.rules.core.DecisionContext;
import io.althing.registry.rules.core.PendingEvents;
import io.althing.registry.rules.rollback.Withdrawal;
import io.althing.registry.rules.rollback.Withdrawals;
import io.althing.registry.rules.standing.Standings;
import io.althing.registry.values.RolloutId;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A rule that only calls {@link Withdrawals#withdraw} keeps the version away, unless its cause is known to say nothing against it. */
class WithdrawnStandingTest {
    private static final Cause WITHOUT_A_ROW = new Cause.Alarmed(List.of(AP), "personal data in answers");

    static Stream<Arguments> rows() {
        return Stream.of(arguments(WITHOUT_A_ROW, false, Standing.WITHDRAWN),
                arguments(WITHOUT_A_ROW, true, Standing.WITHDRAWN),
                arguments(new Cause.RegionGone(AP, Cause.Gone.ON_HOLD), true, Standing.GOOD),
                arguments(new Cause.WentBackAlone(AP, ""), true, Standing.GOOD));
    }

    @ParameterizedTest
    @MethodSource("rows")
    void of_a_version_that_had_served_well(Cause cause, boolean asCanary, Standing standing) {
        Town town = Town.serving();
        RolloutId id = town.live(V2);
        if (asCanary) {
            id = town.rollout(V1);
            town.advance(id, AP);
        }
        var withdrawal = new Withdrawal(town.rollout(id), AP::equals, cause);
        var story = new PendingEvents(new DecisionContext(town.state(), town.asked().getLast(),
                new Applied(1_000_000, Town.NOON, Town.NOON), (_, _, _) -> true, Evolution::apply));

        Withdrawals.withdraw(story, withdrawal);

        assertThat(Standings.of(story.state(), DIGITS, AP, withdrawal.version())).isEqualTo(standing);
        assertThat(Standings.of(story.state(), DIGITS, AP, asCanary ? V2 : V1)).isEqualTo(Standing.GOOD);
        assertThat(Standings.of(story.state(), DIGITS, EU, withdrawal.version())).isEqualTo(Standing.GOOD);
    }
}
