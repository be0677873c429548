package io.althing.chaos.users;

import io.althing.chaos.sim.Library;
import io.althing.chaos.sim.promise.Breach;
import java.util.Optional;

/** Rough lives of users by their seeds alone, for whoever looks for broken promises. */
public final class UserLives {
    private final Library library = new Library();
    private final Tally tally = new Tally();

    /** The promise that the life of a seed breaks, alone or together with those before it. */
    public Optional<Breach> broken(long seed) {
        UserLife.Outcome life = UserLife.rough(seed, library);
        tally.add(life);
        return life.breach().or(() -> tally.keptRoughly()
                ? Optional.empty()
                : Optional.of(new Breach("harmless-rollouts-go-on", tally.harmless(), life.seconds() * 1000)));
    }
}
