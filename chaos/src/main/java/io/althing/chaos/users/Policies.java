package io.althing.chaos.users;

import io.althing.chaos.sim.time.Dice;
import java.util.List;

/** Policy files as docs/reference/policy.md has them, with short times: what counts is how many users come and how often they are checked, not minutes. */
final class Policies {
    private static final String HEAD = """
            apiVersion: althing.io/v1
            kind: RegionPolicy
            metadata: {region: REGION}
            spec:
              rollback: {recovery: {window: 10s}}
              overrides: [{header: x-tester, value: "yes", arm: canary}]
            """;
    private static final String ERRORS = "{name: error_rate, kind: rate, bad: increase, "
            + "rollbackBeyond: {absolute: 0.001}, promoteWithin: {absolute: 0.01}, critical: true}";

    private Policies() {}

    /** By what a version is judged. */
    enum Metrics {
        /** What holds where a file says nothing. */
        STANDARD(""),
        /** Answers whose labels come soon. */
        ACCURACY(
                """
                            metrics:
                              - %s
                              - {name: accuracy, kind: rate, bad: decrease, promoteWithin: {absolute: 0.05}, labelWindow: 10s, critical: true}
                        """
                        .formatted(ERRORS)),
        /** What users buy. */
        REVENUE("""
                    metrics:
                      - %s
                      - {name: revenue, kind: mean, cap: 200, bad: decrease, promoteWithin: {absolute: 10}, labelWindow: 10s}
                """
                .formatted(ERRORS));

        private final String text;

        Metrics(String text) {
            this.text = text;
        }
    }

    /** How a version comes into service. */
    enum Strategy {
        CANARY(""),
        /** Some users stay on the version before, and the comparison goes on. */
        HELD_BACK("  monitoring: {holdback: 20, duration: 30s}\n"), BLUE_GREEN(
                "  strategy: {blueGreen: {keep: 30s}}\n"), SHADOW(
                        "  strategy: {shadow: {mirror: 50, duration: 20s}}\n"), AB_TEST(
                                "  strategy: {abTest: {weight: 50, duration: 40s}}\n"), BANDIT(
                                        "  strategy: {bandit: {metric: error_rate, duration: 40s}}\n");

        private final String text;

        Strategy(String text) {
            this.text = text;
        }

        static Strategy drawn(Dice dice) {
            return dice.chance(0.6) ? CANARY : dice.pick(List.of(values()));
        }
    }

    /** A region's policy file. */
    static String text(Dice dice, Strategy strategy, Metrics metrics) {
        var spec = new StringBuilder(HEAD).append(strategy.text);
        if (strategy == Strategy.CANARY || strategy == Strategy.HELD_BACK) {
            spec.append(canary(dice));
        }
        return spec.append("  analysis:\n    interval: 3s\n").append(metrics.text).toString();
    }

    /** A canary in a few steps. */
    private static String canary(Dice dice) {
        String steps = dice.pick(List.of("10,50", "20,50", "10,25,50", "5,10,20,30,50"));
        var spec = new StringBuilder("  strategy:\n    canary:\n      steps:\n");
        for (String weight : steps.split(",", -1)) {
            spec.append("        - {setWeight: ").append(weight).append("}\n        - {pause: {duration: 5s}}\n");
        }
        return spec.append("        - {setWeight: 100}\n").toString();
    }
}
