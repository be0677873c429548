package io.althing.chaos.users;

import io.althing.agent.port.AgentStatus;
import io.althing.canary.metric.ArmCounts;
import io.althing.chaos.sim.promise.Breaches;
import io.althing.chaos.sim.time.Agenda;
import io.althing.registry.CanaryShare;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Whether the agent's evidence, as its status shows it, has the users who came and what was told of them. An agent may be late by a check, and by the
 * label window; some users are left out for good reasons, but never most of them. Nor has it more users than the new version took requests of.
 */
final class Evidence {
    private static final long SECOND = 1_000_000_000L;
    private static final double MOST = 0.8;
    private static final long FEW = 40;

    private final Agenda agenda;
    private final Breaches breaches;
    private final Past checked = new Past(10 * SECOND);
    private final Past judged = new Past(25 * SECOND);
    private boolean forgot;
    private boolean mirrored;

    private record Moment(long at, String share, Account.Seen seen) {}

    /** What was so some time ago. */
    private static final class Past {
        private final long age;
        private final Deque<Moment> later = new ArrayDeque<>();
        private Moment then = new Moment(0, "", new Account.Seen(0, 0, 0, 0));

        Past(long age) {
            this.age = age;
        }

        Moment after(Moment now) {
            later.add(now);
            while (now.at() - later.element().at() >= age) {
                then = later.remove();
            }
            return then;
        }
    }

    Evidence(Agenda agenda, Breaches breaches) {
        this.agenda = agenda;
        this.breaches = breaches;
    }

    /** The agent started anew: what it had not written down is lost, and nobody promised that it is not. */
    void forgot() {
        forgot = true;
    }

    void compare(CanaryShare share, Account.Seen seen, AgentStatus.Analysis analysis) {
        var now = new Moment(agenda.now(), share.rollout() + " " + share.weightBasisPoints(), seen);
        Moment soon = checked.after(now);
        Moment late = judged.after(now);
        if (forgot) {
            return;
        }
        // users cannot see whose requests were copied
        mirrored |= share.mirrored();
        if (!mirrored) {
            analysis.metrics().forEach(metric -> atMost(metric, seen.tried()));
        }
        // a step is as old as the youngest of its metrics
        boolean labels = analysis.metrics().stream().anyMatch(m -> m.rule().labelWindowMillis().isPresent());
        Moment last = labels ? late : soon;
        if (last.share().equals(now.share()) && analysis.state().weightBasisPoints() == share.weightBasisPoints()) {
            require("users of this step", analysis.state().stepCanary(), last.seen().now());
        }
        for (AgentStatus.Metric metric : analysis.metrics()) {
            ArmCounts counts = metric.counts().canary();
            if (metric.rule().name().equals("accuracy")) {
                require("labels", counts.n(), late.seen().labelled());
            } else if (metric.rule().name().equals("revenue")) {
                require("buyers", buyers(counts), late.seen().bought());
            }
        }
    }

    /** All pay the same, and most buy nothing. */
    private static long buyers(ArmCounts counts) {
        return counts.n() - counts.cells().stream().mapToLong(ArmCounts.CellCount::count).max().orElse(0);
    }

    /** While weights only rise, chance puts a user on the canary once. */
    private void atMost(AgentStatus.Metric metric, long tried) {
        long counted = metric.counts().canary().n();
        if (counted > tried + FEW) {
            breaches.report("evidence-is-of-a-versions-own-users-once", metric.rule().name()
                    + " of the new version: " + counted + " counted, it took requests of " + tried + " users");
        }
    }

    private void require(String what, long counted, long came) {
        if (counted < MOST * came - FEW) {
            breaches.report("who-came-is-in-the-evidence",
                    what + " of the new version: " + counted + " counted, " + came + " came");
        }
    }
}
