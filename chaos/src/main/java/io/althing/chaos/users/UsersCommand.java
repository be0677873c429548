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

    @Mixin
    private Output output = new Output();

    @Override
    public Integer call() {
        if (lives <= 0) {
            throw UserError.usage("--lives must be above 0");
        }
        QuietLogs.logs();
        var tally = new Tally();
        seed.ifPresentOrElse(one -> tell(one, tally), () -> many(tally));
        output.print(tally::json, tally::text);
        return tally.kept() ? ExitCode.OK : ExitCode.REFUSED;
    }

    private UserLife.Outcome live(long one, Library library) {
        return rough ? UserLife.rough(one, library) : UserLife.of(one, library);
    }

    private void many(Tally tally) {
        var library = new Library();
        long told = System.nanoTime();
        for (long one = from; one < from + lives; one++) {
            tally.add(live(one, library));
            if (System.nanoTime() - told > PROGRESS) {
                told = System.nanoTime();
                output.progress("%d of %d lives".formatted(one - from + 1, lives));
            }
        }
    }

    private void tell(long one, Tally tally) {
        UserLife.Outcome life = live(one, new Library());
        output.progress(life.plan().words());
        life.story().forEach(output::progress);
        output.progress("%s after %d s: %s; fingerprint %s".formatted(life.end(), life.seconds(), life.why(),
                life.fingerprint()));
        tally.add(life);
    }
}
