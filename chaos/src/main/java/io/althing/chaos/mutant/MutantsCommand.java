package io.althing.chaos.mutant;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.althing.chaos.sim.QuietLogs;
import io.althing.cli.options.Output;
import io.althing.client.ExitCode;
import io.althing.client.JsonNodes;
import io.althing.client.UserError;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(name = "mutants", mixinStandardHelpOptions = true, description = "Plant bugs in the shipped code, one at a time, and see that a simulated life, a schedule for real stores or a loss of power shows each.")
public final class MutantsCommand implements Callable<Integer> {
    @Option(names = "--only", split = ",", paramLabel = "MUTANT", description = "these only (default: all)")
    private List<String> only = List.of();

    @Option(names = "--seconds", defaultValue = "60", description = "seconds of the processor each is hunted at most (default: ${DEFAULT-VALUE})")
    private long seconds = 60;

    @Option(names = "--seed", paramLabel = "S", description = "the first life (default: the one in the kept table, else 1)")
    private Optional<Long> seed = Optional.empty();

    @Option(names = "--keep", paramLabel = "FILE", description = "keep the table in a file, as Markdown; what it says was caught is not hunted again")
    private Optional<Path> keep = Optional.empty();

    @Option(names = "--again", description = "also hunt what the kept table says was caught")
    private boolean again;

    @Mixin
    private Output output = new Output();

    @Override
    public Integer call() throws IOException {
        List<String> known = Mutants.all().stream().map(Mutant::name).toList();
        only.stream().filter(name -> !known.contains(name)).findFirst().ifPresent(name -> {
            throw UserError.usage("--only: there is no mutant '" + name + "'; there are " + String.join(", ", known));
        });
        if (seconds < 1) {
            throw UserError.usage("--seconds must be at least 1");
        }
        QuietLogs.logs();
        List<Mutant> wanted = Mutants.all().stream().filter(m -> only.isEmpty() || only.contains(m.name())).toList();
        HuntTable table = HuntTable.in(keep, Mutants.all());
        var hunts = new ArrayList<Hunt>();
        for (Mutant mutant : wanted) {
            if (!again && table.caught(mutant)) {
                output.progress(mutant.name() + " was caught before");
            } else if (mutant.missing().isPresent()) {
                output.progress(mutant.name() + " is left out: " + mutant.missing().get());
            } else {
                output.progress("%s, %d of %d, is hunted for at most %d s".formatted(mutant.name(),
                        wanted.indexOf(mutant) + 1, wanted.size(), seconds));
                Hunt hunt = Hunt.of(mutant, true, seed.orElseGet(() -> table.seed(mutant)), Long.MAX_VALUE,
                        seconds * 1_000);
                hunts.add(hunt);
                table.add(hunt, Mutants.all());
                tell(hunt);
            }
        }
        long caught = table.caught(wanted);
        output.print(() -> json(hunts, caught),
                out -> out.printf("%d of %d planted bugs caught%n", caught, wanted.size()));
        return caught == wanted.size() ? ExitCode.OK : ExitCode.REFUSED;
    }

    private void tell(Hunt hunt) {
        output.text(out -> {
            out.println(hunt.caught()
                    .map(c -> String.format(Locale.ROOT, "caught  %-28s %5.1f s  %4d lives  seed %-6d %s",
                            hunt.mutant().name(), hunt.seconds(), hunt.lives(), c.seed(), c.promise()))
                    .orElseGet(() -> String.format(Locale.ROOT, "MISSED  %-28s %5.1f s  %4d lives",
                            hunt.mutant().name(), hunt.seconds(), hunt.lives())));
            out.flush();
        });
    }

    private static ObjectNode json(List<Hunt> hunts, long caught) {
        ObjectNode report = JsonNodes.object().put("planted", hunts.size()).put("caught", caught);
        ArrayNode rows = report.putArray("mutants");
        for (Hunt hunt : hunts) {
            ObjectNode row = rows.addObject().put("name", hunt.mutant().name()).put("bug", hunt.mutant().bug())
                    .put("in", hunt.mutant().type()).put("seconds", hunt.seconds()).put("lives", hunt.lives())
                    .put("caught", hunt.caught().isPresent());
            hunt.caught().ifPresent(
                    c -> row.put("seed", c.seed()).put("promise", c.promise()).put("what", c.what()));
        }
        return report;
    }
}
