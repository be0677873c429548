package io.althing.chaos.users;

import io.althing.chaos.sim.Library;
import io.althing.chaos.sim.QuietLogs;
import io.althing.cli.options.Output;
import io.althing.client.ExitCode;
import io.althing.client.UserError;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(name = "users", mixinStandardHelpOptions = true, description = "Live many rollouts as their users do, and check what users were promised.")
public final class UsersCommand implements Callable<Integer> {
    private static final long PROGRESS = 10_000_000_000L;

    @Option(names = "--lives", paramLabel = "N", defaultValue = "100", description = "how many lives (default: ${DEFAULT-VALUE})")
    private long lives = 100;

    @Option(names = "--from", paramLabel = "SEED", defaultValue = "1", description = "the first of their seeds (default: ${DEFAULT-VALUE})")
    private long from = 1;

    @Option(names = "--seed", paramLabel = "S", description = "live this one life only, and tell it")
    private Optional<Long> seed = Optional.empty();

    @Option(names = "--rough", description = "add to each life a flood of users, or a time in which both versions fail most requests")
    private boolean rough;

    @Option(names = "--after-rollout", description = "live only what follows the rollouts: probation and the lasting watch")
    private boolean afterRollout;

    @Option(names = "--watched", paramLabel = "N", defaultValue = ""
            + Afterlives.USUAL_REQUESTS, description = "requests to each unchanged version under the lasting watch (default: ${DEFAULT-VALUE})")
    private long watched = Afterlives.USUAL_REQUESTS;

    @Mixin
    private Output output = new Output();

    @Override
    public Integer call() {
        if (lives <= 0 || watched <= 0) {
            throw UserError.usage("--lives and --watched must be above 0");
        }
        QuietLogs.logs();
        var tally = new Tally();
        var afterlives = new Afterlives(watched);
        var library = new Library();
        long first = seed.orElse(from);
        long all = seed.isPresent() ? 1 : lives;
        long told = System.nanoTime();
        for (long lived = 0; lived < all; lived++) {
            if (!afterRollout) {
                tally.add(live(first + lived, library));
            }
            afterlives.live(first + lived);
            if (System.nanoTime() - told > PROGRESS) {
                told = System.nanoTime();
                output.progress("%d of %d lives".formatted(lived + 1, all));
            }
        }
        output.print(() -> tally.json().set("afterRollout", afterlives.json()), out -> {
            if (!afterRollout) {
                tally.text(out);
            }
            afterlives.text(out);
        });
        return (rough ? tally.keptRoughly() : tally.kept()) && afterlives.broken().isEmpty()
                ? ExitCode.OK
                : ExitCode.REFUSED;
    }

    private UserLife.Outcome live(long one, Library library) {
        UserLife.Outcome life = rough ? UserLife.rough(one, library) : UserLife.of(one, library);
        if (seed.isPresent()) {
            output.progress(life.plan().words());
            life.story().forEach(output::progress);
            output.progress("%s after %d s: %s; fingerprint %s".formatted(life.end(), life.seconds(), life.why(),
                    life.fingerprint()));
        }
        return life;
    }
}
