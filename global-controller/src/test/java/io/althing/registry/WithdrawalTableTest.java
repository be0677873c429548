package io.althing.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.command.Command;
import io.althing.registry.rules.standing.Standings;
import io.althing.registry.values.RollbackVoteId;
import io.althing.registry.values.RolloutId;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What each cause does to ap-south, by its state in the rollout of v2 and by its presence. */
class WithdrawalTableTest {
    enum By {
        ROLLBACK, REGIONAL_ROLLBACK, VOTE, ABORT, STOP, CANNOT_SERVE
    }

    enum Is {
        PRESENT, HELD, ABSENT
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # cause           | state    | presence            | serves  | left for   | recovery | standing of v2
            ROLLBACK          | WAITING  | PRESENT             | v1      | RolledBack | NONE     | QUARANTINED
            ROLLBACK          | CANARY   | PRESENT             | v1      | RolledBack | WATCHING | QUARANTINED
            ROLLBACK          | PROMOTED | PRESENT HELD ABSENT | v1      | RolledBack | WATCHING | QUARANTINED
            ROLLBACK          | WAITING  | HELD ABSENT         | v1      | OfRegion   | NONE     | QUARANTINED
            ROLLBACK          | CANARY   | HELD ABSENT         | v1      | OfRegion   | NONE     | QUARANTINED
            REGIONAL_ROLLBACK | WAITING  | PRESENT             | v1      | RolledBack | NONE     | UNTRIED
            REGIONAL_ROLLBACK | CANARY   | PRESENT             | v1      | RolledBack | WATCHING | UNTRIED
            REGIONAL_ROLLBACK | PROMOTED | PRESENT HELD ABSENT | v1      | RolledBack | WATCHING | WITHDRAWN
            VOTE              | WAITING  | PRESENT             | v1      | Voted      | NONE     | QUARANTINED
            VOTE              | CANARY   | PRESENT             | v1      | Voted      | WATCHING | QUARANTINED
            VOTE              | PROMOTED | PRESENT HELD ABSENT | v1      | Voted      | WATCHING | QUARANTINED
            VOTE              | CANARY   | HELD ABSENT         | v1      | OfRegion   | NONE     | QUARANTINED
            ABORT             | WAITING  | PRESENT             | v1      | Aborted    | NONE     | UNTRIED
            ABORT             | CANARY   | PRESENT             | v1      | Aborted    | NONE     | UNTRIED
            ABORT             | PROMOTED | PRESENT HELD ABSENT | v1      | Aborted    | NONE     | WITHDRAWN
            STOP              | WAITING  | PRESENT             | nothing | Stopped    | NONE     | UNTRIED
            STOP              | CANARY   | PRESENT             | nothing | Stopped    | NONE     | UNTRIED
            STOP              | CANARY   | HELD ABSENT         | nothing | OfRegion   | NONE     | UNTRIED
            STOP              | PROMOTED | PRESENT HELD ABSENT | nothing | Stopped    | NONE     | WITHDRAWN
            CANNOT_SERVE      | CANARY   | PRESENT             | v1      | CannotServe | NONE    | UNTRIED
            CANNOT_SERVE      | PROMOTED | PRESENT HELD ABSENT | v1      | CannotServe | NONE    | WITHDRAWN
            """)
    void a_withdrawal(By by, RegionRollout.Phase phase, String presences, String serves, String leftFor,
            RegionRollout.Recovery recovery, Standing standing) throws ClassNotFoundException {
        Class<?> cause = Class.forName(Cause.class.getName() + "$" + leftFor);
        for (Is presence : Stream.of(presences.split(" ")).map(Is::valueOf).toList()) {
            Town town = Town.serving();
            RolloutId id = brought(town, phase, presence);
            withdraw(town, id, by);
            assertThat(town.target(Town.AP).words()).as("%s", presence).isEqualTo(serves);
            RegionRollout part = town.part(id, Town.AP);
            assertThat(part.left()).as("%s", presence).isTrue();
            assertThat(part.cause().main()).as("%s", presence).isInstanceOf(cause);
            assertThat(part.recovery()).as("%s", presence).isEqualTo(recovery);
            assertThat(Standings.of(town.state(), Town.DIGITS, Town.AP, Town.V2)).as("%s", presence)
                    .isEqualTo(standing);
        }
    }

    private static RolloutId brought(Town town, RegionRollout.Phase phase, Is presence) {
        RolloutId id = town.rollout(Town.V2);
        town.advance(id, Town.US);
        if (phase == RegionRollout.Phase.CANARY) {
            town.advance(id, Town.AP);
        } else if (phase == RegionRollout.Phase.PROMOTED) {
            town.promote(id, Town.AP);
        }
        if (presence == Is.HELD) {
            town.does(Town.OPERATOR, new Command.HoldRegion(Town.AP, "maintenance"));
        } else if (presence == Is.ABSENT) {
            town.absent(Town.AP);
        }
        return id;
    }

    private static void withdraw(Town town, RolloutId id, By by) {
        switch (by) {
            case ROLLBACK -> town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V2)));
            case REGIONAL_ROLLBACK -> town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V2), Town.AP));
            case ABORT -> town.does(Town.OPERATOR, new Command.AbortRollout(id, "no"));
            case STOP -> town.does(Town.OPERATOR, new Command.StopServing(Town.DIGITS, List.of(), "no"));
            case CANNOT_SERVE -> town.cannotServe(Town.AP, Town.V2, "no such operator");
            case VOTE -> {
                town.does(Town.OPERATOR, new Command.CallRollbackVote(id, "looks bad"));
                RollbackVoteId vote = town.rollout(id).rollbackVote().orElseThrow();
                Stream.of(Town.US, Town.EU).filter(_ -> town.rollbackVote(vote).result() == RollbackVote.Result.OPEN)
                        .forEach(region -> town.does(Town.agent(region), new Command.CastVote(vote, region,
                                Vote.Choice.ROLLBACK, Papers.evidence(1, 0), "", Town.signed(region))));
            }
        }
    }
}
