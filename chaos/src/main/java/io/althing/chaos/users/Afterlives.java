package io.althing.chaos.users;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.althing.chaos.sim.promise.Breach;
import io.althing.chaos.sim.time.Dice;
import io.althing.client.JsonNodes;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What becomes of versions after their rollouts: on probation, and under the lasting watch. */
public final class Afterlives {
    /** Requests to each unchanged version, unless somebody says otherwise. */
    public static final long USUAL_REQUESTS = 200_000;

    private static final double PROMISED = 0.01;
    /** A median of fewer lives breaks no promise. */
    private static final int FEWEST = 15;
    /** So many tell a median well enough. */
    private static final int ENOUGH = 101;

    private final long requests;
    private final List<Found> harms = Harms.all().stream().map(harm -> new Found(harm, new ArrayList<>())).toList();
    private final List<String> falseAlarms = new ArrayList<>();
    private final List<String> falseRollbacks = new ArrayList<>();
    private long lives;

    private record Found(Harms.Harm harm, List<Long> delays) {
        long quantile(double share) {
            return delays.stream().sorted().toList().get((int) (share * delays.size()));
        }

        long missed() {
            return delays.stream().filter(delay -> delay == Harms.NEVER).count();
        }

        boolean kept() {
            return delays.size() < FEWEST || quantile(0.5) <= harm.promised();
        }

        String words() {
            return "%s: found after a median of %s %s (nine of ten %s; missed %d of %d), promised: at most %d"
                    .formatted(
                            harm.words(), shown(0.5), harm.unit(), shown(0.9), missed(), delays.size(),
                            (long) harm.promised());
        }

        private String shown(double share) {
            return quantile(share) == Harms.NEVER ? "∞" : Long.toString(quantile(share));
        }
    }

    /** @param requests to each unchanged version */
    public Afterlives(long requests) {
        this.requests = requests;
    }

    /** Lives the seed, and returns the promise that all lives so far break. */
    public Optional<Breach> live(long seed) {
        var dice = new Dice(seed);
        lives++;
        PairedHour.rolledBack(dice.of("probation"), 0).ifPresent(second -> falseRollbacks
                .add("seed %d, harmless and rolled back after %d s of probation".formatted(seed, second)));
        var unchanged = new WatchedLife(dice.of("watch"));
        unchanged.untilAlarm(WatchedLife.Quality.USUAL, requests).ifPresent(words -> falseAlarms
                .add("seed %d, false alarm after %d requests: %s; %s".formatted(seed, unchanged.requests(), words,
                        unchanged)));
        harms.stream().filter(found -> found.delays().size() < ENOUGH).forEach(
                found -> found.delays().add(found.harm().delay().applyAsLong(dice.of(found.harm().words()))));
        return broken();
    }

    Optional<Breach> broken() {
        return Stream.of(breach("harmless-versions-pass-probation", rollbacks().kept(), rollbackWords()),
                breach("alarms-are-true", alarms().kept(), alarmWords()),
                harms.stream().flatMap(found -> breach("later-harm-is-found", found.kept(), found.words())))
                .flatMap(each -> each).findFirst();
    }

    private static Stream<Breach> breach(String promise, boolean kept, String words) {
        return kept ? Stream.empty() : Stream.of(new Breach(promise, words, 0));
    }

    private Rate rollbacks() {
        return new Rate(falseRollbacks.size(), lives, PROMISED);
    }

    private String rollbackWords() {
        return rollbacks().words("harmless versions rolled back on probation");
    }

    private Rate alarms() {
        return new Rate(falseAlarms.size(), lives, PROMISED);
    }

    private String alarmWords() {
        return alarms().words("unchanged versions had an alarm within " + requests + " requests");
    }

    void text(PrintWriter out) {
        falseAlarms.forEach(out::println);
        falseRollbacks.forEach(out::println);
        out.println(rollbackWords());
        out.println(alarmWords());
        harms.forEach(found -> out.println(found.words()));
    }

    ObjectNode json() {
        ObjectNode report = JsonNodes.object().put("lives", lives).put("requestsEach", requests)
                .put("rolledBackOnProbation", falseRollbacks.size())
                .put("rolledBackOnProbationAtMost", rollbacks().most())
                .put("falseAlarms", falseAlarms.size()).put("falseAlarmsAtMost", alarms().most());
        ArrayNode delays = report.putArray("delays");
        harms.forEach(found -> delays.addObject().put("harm", found.harm().words()).put("unit", found.harm().unit())
                .put("median", found.quantile(0.5)).put("nineOfTen", found.quantile(0.9))
                .put("missed", found.missed()).put("promised", found.harm().promised()));
        return report;
    }
}
