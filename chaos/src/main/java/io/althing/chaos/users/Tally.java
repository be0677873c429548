package io.althing.chaos.users;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.althing.client.JsonNodes;
import io.althing.registry.Rollout;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** What many lives amount to. */
final class Tally {
    /** At most this share of harmless rollouts may be rolled back. */
    private static final double PROMISED = 0.01;
    private static final double PROMISED_PAUSES = 0.02;

    private final List<UserLife.Outcome> broken = new ArrayList<>();
    private final List<UserLife.Outcome> wronglyBack = new ArrayList<>();
    private final List<UserLife.Outcome> wronglyPaused = new ArrayList<>();
    private final Map<String, Harm> harms = new TreeMap<>();
    private long lives;
    private long requests;
    private long harmless;

    /** Lives with one kind of bad version. */
    private static final class Harm {
        private final List<Long> met = new ArrayList<>();
        private long missed;
    }

    void add(UserLife.Outcome life) {
        lives++;
        requests += life.requests();
        if (life.breach().isPresent()) {
            broken.add(life);
        } else if (life.plan().next().harmless()) {
            harmless++;
            life.asked().ifPresent(_ -> wronglyPaused.add(life));
            if (life.rolledBack()) {
                wronglyBack.add(life);
            }
        } else if (life.end() != Rollout.State.ABORTED) {
            Harm harm = harms.computeIfAbsent(life.plan().next().name() + ", " + life.plan().strategy(),
                    name -> new Harm());
            if (life.rolledBack()) {
                harm.met.add(life.met());
            } else {
                harm.missed++;
            }
        }
    }

    private Rate back() {
        return new Rate(wronglyBack.size(), harmless, PROMISED);
    }

    private Rate paused() {
        return new Rate(wronglyPaused.size(), harmless, PROMISED_PAUSES);
    }

    /** Whether every promise was kept. */
    boolean kept() {
        return broken.isEmpty() && back().kept() && paused().kept();
    }

    /** The same where lives are rough: a flood or a brownout may well need a person. */
    boolean keptRoughly() {
        return broken.isEmpty() && back().kept();
    }

    void text(PrintWriter out) {
        broken.forEach(life -> {
            out.println("seed " + life.seed() + ": " + life.plan().words());
            life.breach().ifPresent(b -> out.printf("  broken after %d s: %s: %s%n", b.atMillis() / 1000,
                    b.promise(), b.what()));
        });
        wronglyBack.forEach(life -> out.printf("seed %d, harmless and rolled back: %s%n  %s%n", life.seed(),
                life.plan().words(), life.why()));
        wronglyPaused.forEach(life -> out.printf("seed %d, harmless and paused: %s%n  %s%n", life.seed(),
                life.plan().words(), life.asked().orElseThrow()));
        out.printf("%d lives, %d requests; %d broke a promise%n", lives, requests, broken.size());
        out.println(harmless());
        out.println(paused().words("harmless rollouts paused for a person"));
        harms.forEach((name, harm) -> out.printf(
                "%s: %d rolled back, %d not; users who met the version: half of the rollouts at most %d, nine of ten at most %d%n",
                name, harm.met.size(), harm.missed, quantile(harm, 0.5), quantile(harm, 0.9)));
    }

    /** How many harmless rollouts were rolled back. */
    String harmless() {
        return back().words("harmless rollouts rolled back");
    }

    private static long quantile(Harm harm, double share) {
        return harm.met.isEmpty()
                ? 0
                : harm.met.stream().sorted().toList()
                        .get((int) Math.min(harm.met.size() - 1L, (long) (share * harm.met.size())));
    }

    ObjectNode json() {
        ObjectNode report = JsonNodes.object().put("lives", lives).put("requests", requests)
                .put("harmless", harmless).put("harmlessRolledBack", wronglyBack.size())
                .put("harmlessRolledBackAtLeast", back().least()).put("harmlessRolledBackAtMost", back().most())
                .put("harmlessPaused", wronglyPaused.size()).put("harmlessPausedAtMost", paused().most());
        ArrayNode seeds = report.putArray("harmlessRolledBackSeeds");
        wronglyBack.forEach(life -> seeds.add(life.seed()));
        ObjectNode found = report.putObject("harmful");
        harms.forEach((name, harm) -> found.putObject(name).put("rolledBack", harm.met.size())
                .put("notRolledBack", harm.missed).put("usersMedian", quantile(harm, 0.5))
                .put("usersNineOfTen", quantile(harm, 0.9)));
        ArrayNode breaches = report.putArray("broken");
        broken.forEach(life -> life.breach().ifPresent(b -> breaches.addObject().put("seed", life.seed())
                .put("promise", b.promise()).put("what", b.what()).put("atMillis", b.atMillis())));
        return report;
    }
}
