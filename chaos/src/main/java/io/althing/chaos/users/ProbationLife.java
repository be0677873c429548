package io.althing.chaos.users;

import io.althing.chaos.sim.Library;
import io.althing.chaos.sim.promise.Breach;
import io.althing.chaos.sim.time.Agenda;
import io.althing.chaos.sim.time.Dice;
import io.althing.registry.Rollout;
import io.althing.registry.ServingTarget;
import io.althing.registry.Table;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.VersionId;
import io.vertx.core.MultiMap;
import io.vertx.core.buffer.Buffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A version gets all users of a region at once, 200 regulars who send 20 requests a second. The real gateway, agent and registry judge it. */
public final class ProbationLife {
    private static final ModelName MODEL = new ModelName("digits");
    private static final long SECOND = 1_000_000_000L;
    private static final String BODY = """
            {"inputs": [{"name": "input", "shape": [1, 1], "datatype": "BYTES", "data": ["1"]}]}""";
    private static final String POLICY = """
            apiVersion: althing.io/v1
            kind: RegionPolicy
            metadata: {region: REGION}
            spec: {analysis: {interval: 3s}, %s}
            """;

    private enum Plot {
        HARM, OUTAGE,
        /** Under blue/green, and with nothing but the checks to stop it. */
        HARM_WITHOUT_PROBATION
    }

    private final Agenda agenda = new Agenda();
    private final Plot plot;
    private final Dice users;
    private final Town town;
    private boolean outage;
    private long unanswered;

    private ProbationLife(long seed, Library library) {
        var dice = new Dice(seed);
        Dice luck = dice.of("outage");
        plot = Plot.values()[Math.floorMod(seed, Plot.values().length)];
        users = dice.of("users");
        town = new Town(agenda, dice, library, POLICY.formatted(plot == Plot.HARM_WITHOUT_PROBATION
                ? "strategy: {blueGreen: {keep: 30s}}, probation: {duration: 0s}"
                : "strategy: {allAtOnce: {}}"),
                new Served.World(
                        Map.of(Town.STABLE, failing(0), Town.NEXT,
                                failing(plot == Plot.OUTAGE ? 0 : dice.of("harm").between(30, 100) / 100.0)),
                        () -> outage && luck.chance(0.6), () -> false));
    }

    private static Nature failing(double errors) {
        return new Nature("fails " + errors, errors, 0, 12, 0);
    }

    /** The promise that the life of a seed breaks. */
    public static Optional<Breach> broken(long seed, Library library) {
        var life = new ProbationLife(seed, library);
        Optional<Breach> own = life.live();
        return life.town.promises().first().or(() -> own);
    }

    private Optional<Breach> live() {
        Optional<String> unfounded = town.found(List.of(MODEL));
        if (unfounded.isPresent()) {
            return breach("a-region-comes-into-service", unfounded.get());
        }
        var operator = new Operator(town, town.rollOut(MODEL, Town.NEXT), 3600 * SECOND);
        operator.begin();
        visit();
        town.until(120 * SECOND, () -> operator.rollout().filter(rollout -> rollout.state() == Rollout.State.SUCCEEDED
                || rollout.state() == Rollout.State.PAUSED).isPresent());
        return switch (plot) {
            case HARM -> harm(operator);
            case OUTAGE -> {
                outage = true;
                yield town.until(60 * SECOND, () -> !serves(Town.NEXT))
                        ? breach("an-outage-fails-no-probation", "the version was rolled back")
                        : Optional.empty();
            }
            case HARM_WITHOUT_PROBATION -> meant(Town.NEXT)
                    ? breach("a-step-passes-only-while-the-version-is-well", "it became the stable one")
                    : Optional.empty();
        };
    }

    private Optional<Breach> harm(Operator operator) {
        boolean back = town.until(120 * SECOND, () -> meant(Town.STABLE));
        if (unanswered > 0) {
            return breach("the-previous-version-answers-on-probation", unanswered + " requests had no answer");
        }
        if (!back || !serves(Town.STABLE)) {
            return breach("a-failed-probation-rolls-back-at-once",
                    back ? "the region waited for the registry" : "the version stayed");
        }
        return operator.rollout().flatMap(Rollout::rollbackVote).isEmpty()
                ? breach("a-failed-probation-opens-a-vote", "there was none")
                : Optional.empty();
    }

    private void visit() {
        town.served().ifPresent(served -> {
            Call.Asked asked = Call.post("/v2/models/" + MODEL + "/infer",
                    MultiMap.caseInsensitiveMultiMap().set("x-althing-unit", "u" + users.below(200)),
                    Buffer.buffer(BODY), answer -> unanswered += answer.good() ? 0 : 1);
            if (served.receive(asked)) {
                asked.send();
            }
        });
        agenda.after(SECOND / 20, "visit", this::visit);
    }

    private boolean serves(VersionId version) {
        return town.served().flatMap(served -> served.actual(MODEL).stable()).equals(Optional.of(version));
    }

    private boolean meant(VersionId version) {
        return town.read(state -> state.get(Table.TARGETS, Table.key(MODEL, Town.region())))
                .flatMap(ServingTarget::stable).equals(Optional.of(version));
    }

    private Optional<Breach> breach(String promise, String what) {
        return Optional.of(new Breach(promise, what, agenda.now() / 1_000_000));
    }
}
